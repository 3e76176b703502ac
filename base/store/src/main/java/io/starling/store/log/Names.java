package io.starling.store.log;

/** File names. Numbers are padded to 20 digits, so that the names sort. */
final class Names {

  /** The suffix of files that are being written. Recovery deletes them. */
  static final String UNFINISHED = ".tmp";

  private static final int DIGITS = 20;

  private Names() {}

  static String numbered(String prefix, long number) {
    String digits = Long.toString(number);
    return prefix + "0".repeat(DIGITS - digits.length()) + digits;
  }

  /** Returns the number in a name; -1 if the name does not match. */
  static long numberOf(String prefix, String name) {
    if (!name.startsWith(prefix) || name.length() != prefix.length() + DIGITS) {
      return -1;
    }
    try {
      return Long.parseLong(name, prefix.length(), name.length(), 10);
    } catch (NumberFormatException otherName) {
      return -1;
    }
  }
}
