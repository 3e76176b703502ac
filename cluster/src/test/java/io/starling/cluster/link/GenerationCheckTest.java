package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.Generation;
import io.starling.cluster.port.Generation.Kind;
import io.starling.cluster.port.OwnGeneration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GenerationCheckTest {

  private static final long DAY = Duration.ofDays(1).toMillis();

  private final long now = System.currentTimeMillis();
  private final Generation empty = new Generation(Kind.EMPTY, 0, now);
  private final Generation restored = new Generation(Kind.RESTORED, 7, now - 2 * DAY);
  private final Hello self = Hellos.of("a".repeat(64), 1);
  private final Hello peer = Hellos.of("b".repeat(64), 2);
  private final List<Object> effects = new ArrayList<>();

  private GenerationCheck check(Generation own) {
    return new GenerationCheck(
        new OwnGeneration(own, effects::add), () -> effects.add("links ended"));
  }

  @Test
  void aRestoredNodeRefusesTheOriginalClusterInAGreetingThatFitsTheLongestNames() {
    Greeting.Refused refused = new Greeting.Refused(check(restored).admit(self, peer));

    assertThat(refused.refusal().reason()).isEqualTo(Reason.GENERATION);
    assertThat(GreetingCodec.read(GreetingCodec.write(refused))).isEqualTo(refused);
  }

  @Test
  void anEmptyNodeThatHasJoinedTheOriginalClusterRefusesARestoredNode() {
    GenerationCheck check = check(empty);

    assertThat(check.confirm(check.introduce(self), peer)).isTrue();

    assertThat(effects).containsExactly(Generation.ORIGINAL);
    assertThat(check.admit(self, peer.with(restored))).isNotNull();
  }

  @Test
  void joiningARestoredClusterEndsEarlierLinksAndHandshakes() {
    GenerationCheck check = check(empty);
    Hello introduced = check.introduce(self);

    assertThat(check.confirm(introduced, peer.with(restored))).isTrue();

    assertThat(effects).containsExactly(restored, "links ended");
    assertThat(check.confirm(introduced, peer.with(empty))).isFalse();
    assertThat(check.confirm(check.introduce(self), peer.with(empty))).isTrue();
  }

  @Test
  void aNodeThatCannotSaveTheGenerationDoesNotLink() {
    OwnGeneration own =
        new OwnGeneration(
            empty,
            _ -> {
              throw new IOException("the disk is full");
            });
    GenerationCheck check = new GenerationCheck(own, () -> {});

    assertThat(check.confirm(check.introduce(self), peer.with(restored))).isFalse();
    assertThat(own.get()).isEqualTo(empty);
  }

  @Test
  void aClusterThatWasFoundedAfterARestoreCanJoinItOnlyAtFirst() {
    Generation founded = new Generation(Kind.ORIGINAL, 0, now);

    assertThat(founded.join(restored, now + 1)).isEqualTo(restored);
    assertThat(founded.join(restored, now + DAY)).isNull();
    assertThat(founded.join(Generation.ORIGINAL, now).join(restored, now)).isNull();
  }
}
