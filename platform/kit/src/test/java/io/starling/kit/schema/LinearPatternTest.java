package io.starling.kit.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Regular expressions of schemas. */
@Timeout(60)
class LinearPatternTest {

  private static final int EXPRESSIONS = 2_000;
  private static final List<String> TEXTS =
      List.of("", "a", "ab", "ba-", "aab-b", "b--aba", "-abab");

  private final RandomGenerator random = new Random(Long.getLong("seed", 1));

  private static boolean isIn(String pattern, String text) {
    return isIn(pattern, text, 64 << 20);
  }

  private static boolean isIn(String pattern, String text, int budget) {
    return CheckBudget.of(budget, "agents.check-size", () -> {})
        .run(() -> LinearPattern.of(pattern).isIn(text));
  }

  /** Returns the {@link #TEXTS} that contain a pattern. */
  private static List<String> textsWith(String pattern) {
    return CheckBudget.of(64 << 20, "agents.check-size", () -> {})
        .run(() -> TEXTS.stream().filter(LinearPattern.of(pattern)::isIn).toList());
  }

  private String one(String... of) {
    return of[random.nextInt(of.length)];
  }

  private String expression(int depth) {
    StringBuilder all = new StringBuilder();
    for (int part = random.nextInt(4); part >= 0; part--) {
      String character = one("a", "b", "-", "[ab]", "[^a]", ".", "\\w", "\\W");
      String inside = depth == 0 ? character : expression(depth - 1);
      all.append(
          switch (random.nextInt(10)) {
            case 0, 1 -> "(" + inside + "|-a)" + one("", "", "*", "+", "?");
            case 2 -> "(?:" + inside + "|" + character + ")";
            case 3 -> one("(?=", "(?!") + inside + ")";
            case 4 -> one("(?<=", "(?<!") + character + one("", "a", "|ab", "$") + ")";
            case 5 -> one("^", "$", "\\b", "\\B");
            default -> character + one("", "", "*", "+?", "?", "{0,2}");
          });
    }
    return all.toString();
  }

  /** Java finds the same in short texts, where it is quick. */
  @Test
  void itIsFoundWhereJavaFindsIt() {
    for (int number = 0; number < EXPRESSIONS; number++) {
      String pattern = expression(2);
      assertThat(textsWith(pattern))
          .as("texts with %s", pattern)
          .isEqualTo(TEXTS.stream().filter(Pattern.compile(pattern).asPredicate()).toList());
    }
  }

  /** Where Java errs when a group may be empty. */
  @Test
  @LongTier
  void whatIsRepeatedIsThereSoOften() {
    for (int number = 0; number < EXPRESSIONS; number++) {
      String group = "(" + expression(1) + ")";
      String end = expression(0);
      assertThat(textsWith(group + "{2,3}" + end))
          .as("texts with %s{2,3}%s", group, end)
          .isEqualTo(textsWith(group + group + group + "?" + end));
      assertThat(textsWith(group + "{2,}" + end))
          .as("texts with %s{2,}%s", group, end)
          .isEqualTo(textsWith(group + group + group + "*" + end));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " ~ ",
      value = {
        "^[a-z0-9-]{1,63}(?<!-)$ ~ my-shop ~ true",
        "^[a-z0-9-]{1,63}(?<!-)$ ~ my- ~ false",
        "^(?=.*[A-Z])(?=.*\\d).{8,}$ ~ Password1 ~ true",
        "^(?=.*[A-Z])(?=.*\\d).{8,}$ ~ password1 ~ false",
        "^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$ ~ 01234567-0123-0123-0123-0123456789ab ~ true",
        "^\\u0041\\x42\\.$ ~ AB. ~ true",
        "^\\\\u0041$ ~ A ~ false",
        "^[[&&a]+$ ~ &[a ~ true",
        "^[[&&a]+$ ~ b ~ false",
        "^[\\[\\]]$ ~ ] ~ true",
        "^{a}$ ~ {a} ~ true",
        "^\\p{Lu}..$ ~ Ärö ~ true",
        "^\\p{Letter}\\P{Letter}$ ~ ä1 ~ true",
        "^[\\p{Extended_Pictographic}\\p{Regional_Indicator}]+$ ~ 😀🇩🇪 ~ true",
        "^[\\p{Extended_Pictographic}\\p{Regional_Indicator}]+$ ~ a ~ false",
        "^.$ ~ 😀 ~ true",
        "^\\ud83d\\ude00$ ~ 😀 ~ true",
        "^[😀]$ ~ 😀 ~ true",
        "(?i)^ab$ ~ aB ~ true",
        "^(?<year>\\d{4})$ ~ 2026 ~ true",
        "^(a|b|cd|)$ ~ cd ~ true",
      })
  void itMeansWhatItMeansInJavaScript(String pattern, String text, boolean isThere) {
    assertThat(isIn(pattern, text)).isEqualTo(isThere);
  }

  @ParameterizedTest
  @ValueSource(ints = {' ', '\t', 0xA0, 0x2003, 0x2028, 0x3000, 0xFEFF})
  void whitespaceIncludesUnicodeSpaces(int space) {
    String text = Character.toString(space);

    assertThat(List.of("\\s", "[a\\s]", "[^\\S]", "[\\s-a]")).allMatch(it -> isIn(it, text));
    assertThat(List.of("\\S", "[a\\S]", "[^a\\s]", "\\\\s")).noneMatch(it -> isIn(it, text));
  }

  @Test
  void aLineThatEndsIsNoEndOfTheText() {
    assertThat(isIn("^[a-z]+$", "abc\n")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a)\\1",
        "(?<a>b)\\k<a>",
        "(",
        ")",
        "a)",
        "[a",
        "*a",
        "a**",
        "a++",
        "(?>a)",
        "\\",
        "\\q",
        "a{2,1}",
        "a{999999999}",
        "((((a{100}){100}){100}){100})",
        "(){999999999}",
        "[z-a]"
      })
  void whatIsNotSupportedIsNamed(String pattern) {
    assertThatThrownBy(() -> isIn(pattern, ""))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not supported: " + pattern);
  }

  @Test
  void manyGroupsInEachOtherAreNotSupported() {
    assertThatThrownBy(() -> isIn("(".repeat(50_000) + ")".repeat(50_000), ""))
        .hasMessageContaining("100 nested groups");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"^(a+)+$", "^(a|a?)+$", "^(?!b)(a*)*$", "(|a|aa){30}b", "^((?!b).)*$", "(a|b)*!b"})
  @FullTier
  void aLongTextTakesAsLongAsItIs(String pattern) {
    String text = "a".repeat(100_000) + "!";

    assertThat(isIn(pattern, text)).isEqualTo(pattern.contains("."));
  }

  @Test
  void aLongClassIsRead() {
    assertThat(isIn("^[" + "ab".repeat(100_000) + "]$", "b")).isTrue();
  }

  @Test
  @FullTier
  void whatWouldTakeLongerIsRefused() {
    String text = "a".repeat(10_000);
    assertThat(isIn("a*b", text, 1 << 20)).isFalse();
    assertThatThrownBy(() -> isIn("(?=.*b)", text, 1 << 20))
        .hasMessageContaining("agents.check-size");
  }
}
