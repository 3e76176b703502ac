package io.starling.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ExtensionsTest {
  private final Extensions text = Extensions.of(CharSequence.class, "supplied");

  @Test
  void anImplementationIsFoundByItsDeclaredType() {
    Extensions both = text.and(Extensions.of(Number.class, 7));

    assertThat(both.get(CharSequence.class, "fallback")).isEqualTo("supplied");
    assertThat(both.get(Number.class, 0)).isEqualTo(7);
    assertThat(both.get(String.class, "fallback")).isEqualTo("fallback");
    assertThat(text.get(Number.class, 0)).isEqualTo(0);
  }

  @Test
  void aSecondImplementationOfATypeIsRefused() {
    assertThatThrownBy(() -> text.and(Extensions.of(CharSequence.class, "other")))
        .isInstanceOf(FeatureException.class)
        .hasMessage("two features supply CharSequence; remove one of them");
  }
}
