package io.starling.mqtt.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.bridge.BrokerSession.Resumption;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReconnectPausesTest {

  private final ReconnectPauses pauses = new ReconnectPauses(new Random(1));

  @ParameterizedTest
  @EnumSource(names = {"LATE", "UNEXPLAINED"})
  void twoOwnersDisplaceEachOtherRarely(Resumption end) {
    List<ReconnectPauses> nodes = List.of(pauses, new ReconnectPauses(new Random(2)));
    Duration total = Duration.ZERO;
    Duration lasted = Duration.ZERO;
    int takeovers = 0;
    for (; total.toMinutes() < 10; total = total.plus(lasted)) {
      lasted = nodes.get(takeovers++ % 2).afterConnection(end, lasted, true);
    }

    assertThat(takeovers).isLessThan(30);
  }

  @Test
  void aBrokerThatRestartsIsNoRival() {
    for (int restart = 0; restart < 10; restart++) {
      assertThat(pauses.afterConnection(Resumption.UNEXPLAINED, Duration.ofSeconds(20), true))
          .isLessThan(Duration.ofSeconds(1));
      pauses.afterAttempt();
    }
  }

  @Test
  void badMessagesAreNoRival() {
    for (int message = 0; message < 10; message++) {
      assertThat(pauses.afterConnection(Resumption.UNEXPLAINED, Duration.ofSeconds(20), true))
          .isLessThan(Duration.ofSeconds(1));
      for (int strike = 0; strike < 3; strike++) {
        pauses.afterConnection(Resumption.AT_ONCE, Duration.ofSeconds(1), true);
      }
    }
  }

  @Test
  void aWholeClusterHasNoRival() {
    for (int end = 0; end < 10; end++) {
      assertThat(pauses.afterConnection(Resumption.UNEXPLAINED, Duration.ofSeconds(20), false))
          .isLessThan(Duration.ofSeconds(1));
    }
  }
}
