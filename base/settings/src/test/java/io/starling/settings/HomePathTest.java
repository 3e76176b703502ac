package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HomePathTest {

  @Test
  void aTildeIsTheHomeFolder() {
    assertThat(HomePath.of("~/data")).isEqualTo(HomePath.home().resolve("data"));
    assertThat(TextForm.of(Path.class).parse().apply("~/data"))
        .as("in a configuration")
        .isEqualTo(HomePath.home().resolve("data"));
  }

  @Test
  void elsewhereItIsALetter() {
    assertThat(HomePath.of("a/~/data")).isEqualTo(Path.of("a/~/data"));
    assertThat(HomePath.of("~data")).isEqualTo(Path.of("~data"));
  }

  @Test
  void aFolderOfThatNameStaysInUse() {
    assertThat(HomePath.of("~/data", Path.of("~/data")::equals)).isEqualTo(Path.of("~/data"));
  }
}
