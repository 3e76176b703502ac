package io.starling.kit.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which parts of a document are shown. */
class HarmlessTest {

  @Test
  void aPathShowsWordsInCamelCaseButNoRandomCharacters() {
    assertThat(Harmless.path("/pet/findByStatus/{id}/addToCart/getById"))
        .isEqualTo("/pet/findByStatus/{id}/addToCart/getById");
    assertThat(Harmless.path("/hooks/xqByKzTo/By7fId")).isEqualTo("/hooks/(hidden)/(hidden)");
  }
}
