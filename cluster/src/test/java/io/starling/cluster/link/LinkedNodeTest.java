package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.Counts;
import org.junit.jupiter.api.Test;

class LinkedNodeTest {

  private final LinkedNode node = new LinkedNode(Hellos.of("b", 1), "", false, new Counts(1, null));

  @Test
  void aNodeTakesCallsWhenItSaysSo() {
    node.setReachable(true);
    assertThat(node.takesCalls()).isFalse();

    node.setSilent(false);

    assertThat(node.takesCalls()).isTrue();
  }

  @Test
  void noCallGoesToANodeThatCannotBeReachedWhateverIsSaidOfItLater() {
    node.setReachable(true);
    node.setSilent(false);

    node.setReachable(false);
    assertThat(node.takesCalls()).isFalse();

    node.setSilent(false);
    assertThat(node.takesCalls()).isFalse();
  }
}
