package io.starling.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;

/** Generates JSON in many spellings, with the values that parsers disagree on, and damages it. */
final class RandomJson {

  private static final List<String> STRINGS =
      List.of(
          "",
          "a",
          "tea",
          "Green tea, 250 g",
          "é",
          "日本語 and more",
          "😀",
          "\u007f",
          "\u2028",
          "\\\"",
          "\\\\",
          "a\\nb\\r\\t",
          "\\/",
          "\\u0061",
          "\\u00e9",
          "\\ud83d\\ude00",
          "]},[{",
          "\\\"],{\\\"x\\\":1}]");
  private static final List<String> RARE_STRINGS =
      List.of(
          "\\u0000AAEC",
          "\\u0000!",
          "\\ud800",
          "a\\u0000",
          "\\u001f",
          "\\b\\f",
          "\\x",
          "\t",
          "k".repeat(50_001));
  private static final List<String> SCALARS =
      List.of(
          ("true false null 0 -0 7 -12 2147483648 9007199254740993 9223372036854775807"
                  + " -9223372036854775808 0.0 -0.0 1.0 1.50 12.5 0.001 0.0005 0.000 9999999.5"
                  + " 12345678.5 1e5 1E-400 1.0E10 0.30000000000000004 0.10000000000000001"
                  + " 9.999999999999999")
              .split(" "));
  private static final List<String> RARE_SCALARS =
      List.of(
          "9223372036854775808",
          "1e999",
          "1".repeat(101),
          "0." + "1".repeat(101),
          "01",
          "1.",
          "-",
          "NaN",
          "[".repeat(70) + "]".repeat(70),
          "[".repeat(511) + "]".repeat(511),
          "[".repeat(600) + "]".repeat(600));
  private static final List<String> ENDINGS =
      List.of(",1", "],{\"x\":1}", "],[1", "]", " {}", "\0", "//");

  private final RandomGenerator random;
  private boolean isSpaced;

  RandomJson(RandomGenerator random) {
    this.random = random;
  }

  /** Returns a text that is usually valid. */
  String text() {
    isSpaced = random.nextInt(4) == 0;
    String value = space() + value(0) + " ".repeat(random.nextBoolean() ? 0 : 100);
    return switch (random.nextInt(20)) {
      case 0 -> "\uFEFF" + value;
      case 1 -> value + pick(ENDINGS);
      default -> value;
    };
  }

  /** Returns a text in UTF-8, which is sometimes cut or has a wrong byte. */
  byte[] bytes() {
    byte[] bytes = text().getBytes(UTF_8);
    int at = random.nextInt(bytes.length);
    switch (random.nextInt(12)) {
      case 0 -> bytes[at] = (byte) random.nextInt();
      case 1 -> bytes = Arrays.copyOf(bytes, at + 1);
      default -> {}
    }
    return bytes;
  }

  private String value(int depth) {
    return switch (depth == 0 && random.nextInt(10) > 0
        ? random.nextInt(2)
        : random.nextInt(depth > 2 ? 2 : 0, 8)) {
      case 0, 1 -> container(depth);
      case 2, 3 -> string("");
      case 4 ->
          BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(12))
              .toPlainString();
      default -> pick(random.nextInt(60) == 0 ? RARE_SCALARS : SCALARS);
    };
  }

  private String container(int depth) {
    boolean isObject = random.nextBoolean();
    StringJoiner entries =
        new StringJoiner(",", isObject ? "{" : "[", space() + (isObject ? "}" : "]"));
    for (int left = random.nextInt(random.nextInt(10) == 0 ? 40 : 4); left > 0; left--) {
      String key = string(random.nextInt(4) == 0 ? "" : String.valueOf(left));
      entries.add(space() + (isObject ? key + space() + ":" + space() : "") + value(depth + 1));
    }
    return entries.toString();
  }

  private String string(String suffix) {
    return '"' + pick(random.nextInt(100) == 0 ? RARE_STRINGS : STRINGS) + suffix + '"';
  }

  private String space() {
    return isSpaced ? pick(List.of("", "", " ", "\r\n\t")) : "";
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
