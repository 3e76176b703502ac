package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFormTest {

  /** Is written with dashes, like the node's keys. */
  enum Dashed {
    DROP_OLDEST,
    REFUSE
  }

  /** Is written with underscores, like a realm's keys. */
  enum Underscored {
    DROP_OLDEST,
    REFUSE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"drop-oldest", "drop_oldest"})
  void aChoiceIsAcceptedWithDashesOrUnderscores(String text) {
    assertThat(TextForm.of(Dashed.class).parse().apply(text)).isEqualTo(Dashed.DROP_OLDEST);
    assertThat(TextForm.of(Underscored.class).parse().apply(text))
        .isEqualTo(Underscored.DROP_OLDEST);
  }

  @Test
  void anErrorSuggestsTheDocumentedSpelling() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TextForm.of(Underscored.class).parse().apply("drop_odlest"))
        .withMessageContaining("drop_oldest");
  }
}
