package io.starling.settings;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds invisible and look-alike characters. Word processors and web pages put them into names and
 * passwords, which then differ from what a user types.
 */
public final class OddCharacter {

  private static final Map<Integer, String> KNOWN =
      Map.of(
          0x00A0, "a no-break space",
          0x00AD, "a soft hyphen",
          0x200B, "a zero-width space",
          0x200C, "a zero-width non-joiner",
          0x200D, "a zero-width joiner",
          0x2060, "a word joiner",
          0xFEFF, "a byte-order mark");

  private static final int LAST_ASCII = 0x7F;
  private static final String OUTER_SPACE = "begins or ends with a space";

  private OddCharacter() {}

  /** Describes only the first odd character, as in {@code has U+201C, a curly quote}. */
  public static Optional<String> in(String text) {
    return text.codePoints()
        .filter(character -> character > LAST_ASCII)
        .mapToObj(OddCharacter::noun)
        .flatMap(Optional::stream)
        .findFirst()
        .or(() -> decomposed(text))
        .map(found -> "has " + found + ", which is not a normal keyboard character")
        .or(() -> text.strip().equals(text) ? Optional.empty() : Optional.of(OUTER_SPACE));
  }

  /** Returns a suffix for an error message; empty if the string has no odd character. */
  public static String hint(String text) {
    return in(text).map(odd -> "; it " + odd).orElse("");
  }

  private static Optional<String> noun(int character) {
    String noun = KNOWN.get(character);
    if (noun == null) {
      noun =
          switch (Character.getType(character)) {
            case Character.FORMAT -> "an invisible character";
            case Character.SPACE_SEPARATOR -> "an unusual space";
            case Character.INITIAL_QUOTE_PUNCTUATION, Character.FINAL_QUOTE_PUNCTUATION ->
                "a curly quote";
            default -> character == 0x201A || character == 0x201E ? "a curly quote" : null;
          };
    }
    return Optional.ofNullable(noun).map(kind -> code(character) + ", " + kind);
  }

  /**
   * Finds a combining accent, which some systems use in file names. It looks like one character.
   */
  private static Optional<String> decomposed(String text) {
    return Normalizer.isNormalized(text, Normalizer.Form.NFC)
        ? Optional.empty()
        : text.codePoints()
            .filter(character -> Character.getType(character) == Character.NON_SPACING_MARK)
            .mapToObj(character -> code(character) + ", an accent that is separate from its letter")
            .findFirst();
  }

  /** Returns a code point in the form {@code U+200B}. */
  public static String code(int character) {
    return String.format(Locale.ROOT, "U+%04X", character);
  }
}
