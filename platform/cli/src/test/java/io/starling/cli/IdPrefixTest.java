package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdPrefixTest {

  private static final Map<?, ?> ANN = Map.of("id", "12345678aaaa", "authid", "ann@example.com");
  private static final Map<?, ?> BOB = Map.of("id", "12345678bbbb", "authid", "12345678a");

  private static Object resolve(GeneratedId kind, Object given, Map<?, ?>... rows) {
    return kind.of(given) instanceof IdPrefix prefix
        ? prefix.among(Stream.of(rows).filter(prefix::matches).toList())
        : given;
  }

  @Test
  void aUniquePrefixBecomesTheId() {
    assertThat(resolve(GeneratedId.TASK, "12345678a", ANN, BOB)).isEqualTo("12345678aaaa");
  }

  @Test
  void anAmbiguousPrefixIsRefusedWithItsCandidates() {
    assertThatThrownBy(() -> resolve(GeneratedId.TASK, "12345678", ANN, BOB))
        .hasMessageContainingAll("start with 12345678,", "12345678aaaa", "12345678bbbb");
  }

  @Test
  void anExactIdOrNameWins() {
    assertThat(resolve(GeneratedId.BROWSER_LOGIN, "12345678a", ANN, BOB)).isEqualTo("12345678a");
    assertThat(
            resolve(
                GeneratedId.REGISTRATION,
                12345678L,
                Map.of("id", 123456789L),
                Map.of("id", 12345678L)))
        .isEqualTo(12345678L);
  }

  @Test
  void namesAndShortPrefixesAreNotCompleted() {
    assertThat(Stream.of("", "1234567", "ann@example"))
        .allMatch(given -> resolve(GeneratedId.BROWSER_LOGIN, given, ANN).equals(given));
  }
}
