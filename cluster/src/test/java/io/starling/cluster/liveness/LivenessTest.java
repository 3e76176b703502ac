package io.starling.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LivenessTest {

  private static final long MS = 1_000_000;

  private final Liveness liveness = new Liveness(Duration.ofSeconds(2), 0);

  @Test
  void aNodeIsSilentAfterATimeAndDeadAfterTwice() {
    liveness.heard(1000 * MS);

    assertThat(liveness.isSilent(3000 * MS)).isFalse();
    assertThat(liveness.isSilent(3001 * MS)).isTrue();
    assertThat(liveness.isDead(5000 * MS)).isFalse();
    assertThat(liveness.isDead(5001 * MS)).isTrue();
  }

  @Test
  void aNodeThatStoodStillDoesNotBlameOthers() {
    liveness.heard(1000 * MS);

    liveness.stoodStill(60_000 * MS);

    assertThat(liveness.isSilent(62_000 * MS)).isFalse();
    assertThat(liveness.isSilent(63_001 * MS)).isTrue();
  }

  @Test
  void aQuietLinkCountsSilenceFromItsProbe() {
    liveness.tick(false, 0);
    liveness.heard(MS);
    assertThat(liveness.isSilent(60_000 * MS)).isFalse();

    assertThat(liveness.probe(60_000 * MS)).isTrue();
    assertThat(liveness.probe(61_000 * MS)).as("one probe at a time").isFalse();

    assertThat(liveness.isDead(64_000 * MS)).isFalse();
    assertThat(liveness.isDead(64_001 * MS)).isTrue();
  }

  @Test
  void aLinkThatTurnsQuietStillWaitsForItsLastReply() {
    liveness.tick(false, 1000 * MS);

    assertThat(liveness.isDead(4001 * MS)).isTrue();
  }
}
