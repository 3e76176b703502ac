package io.starling.events;

import java.util.HexFormat;

/**
 * Tells the copies of a history apart, and names their folders: {@code copy-SEQUENCE} for the one
 * that goes on with its original, {@code copy-SEQUENCE-FIRST} for what a {@link Repair} has
 * brought.
 *
 * @param first the number with which a repair has begun; otherwise 0
 */
record CopyName(long sequence, long first) implements Comparable<CopyName> {

  static final String PREFIX = "copy-";

  /** Returns the name of the copy that goes on with its original. */
  static CopyName of(long sequence) {
    return new CopyName(sequence, 0);
  }

  /** Reads what the name of a folder has behind the prefix. */
  static CopyName parse(String text) {
    String[] parts = text.split("-", 2);
    return new CopyName(
        HexFormat.fromHexDigitsToLong(parts[0]), parts.length == 1 ? 0 : Long.parseLong(parts[1]));
  }

  boolean isOfRepair() {
    return first > 0;
  }

  String folder() {
    return PREFIX + HexFormat.of().toHexDigits(sequence) + (isOfRepair() ? "-" + first : "");
  }

  @Override
  public int compareTo(CopyName other) {
    int order = Long.compare(sequence, other.sequence);
    return order == 0 ? Long.compare(first, other.first) : order;
  }
}
