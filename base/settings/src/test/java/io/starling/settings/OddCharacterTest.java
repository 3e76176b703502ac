package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OddCharacterTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          \u201copen sesame\u201d | U+201C, a curly quote
          O\u2019Brien            | U+2019, a curly quote
          ann\u200b               | U+200B, a zero-width space
          ann\u00a0lee            | U+00A0, a no-break space
          '\ufeffann'             | U+FEFF, a byte-order mark
          a\u202enn               | U+202E, an invisible character
          Zoe\u0308               | U+0308, an accent that is separate from its letter
          """)
  void tellsOfTheFirstCharacterThatIsNotWhatItLooksLike(String text, String found) {
    assertThat(OddCharacter.in(text))
        .contains("has " + found + ", which is not a normal keyboard character");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ann", "ann ", "open sesame\n"})
  void tellsOfSpacesAtTheEnds(String text) {
    assertThat(OddCharacter.in(text)).contains("begins or ends with a space");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ann lee",
        "O'Brien",
        "Zo\u00eb",
        "\u5c0f\u660e",
        "p\"a'ss`w\u00f6rd!",
        "\u0639\u0644\u064a"
      })
  void whatPeopleTypeIsAsItShouldBe(String text) {
    assertThat(OddCharacter.in(text)).isEmpty();
  }
}
