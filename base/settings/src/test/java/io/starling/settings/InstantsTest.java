package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstantsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-20T10:30:00Z",
        "2026-11-20t10:30z",
        "2026-11-20T10:30:00.000000000Z",
        "2026-11-20T16:00:00+05:30",
        "2026-11-20T16:00:00+0530",
        " 2026-11-20 05:30:00-05 "
      })
  void theFormsOfCommonToolsAreRead(String text) {
    assertThat(Instants.parse(text)).contains(Instant.parse("2026-11-20T10:30:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1795170600",
        "2026-11-20",
        "2026-11-20T10:30:00",
        "2026-11-20T10:30:00 01:00",
        "2026-02-30T10:30:00Z"
      })
  void ambiguousAndImpossibleTimesAreRefused(String text) {
    assertThat(Instants.parse(text)).isEmpty();
  }
}
