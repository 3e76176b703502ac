package io.starling.router.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.api.Test;

class LinkOrderTest {

  private static final Uri REALM = Uri.of("realm1");

  /** Two versions with different keys would let a chunk overtake its caller's events. */
  @Test
  void keysAreTheSameInEveryVersion() {
    assertThat(LinkOrder.keyOf(REALM)).isEqualTo(494044);
    assertThat(LinkOrder.keyOf(ClusterNames.of(REALM, 7))).isEqualTo(494044);
    assertThat(LinkOrder.keyOf(Uri.of(""))).isEqualTo(LinkOrder.NO_REALM);
  }

  @Test
  void aNumberKeepsItsKeyAndLoopWhenItsCountWrapsAround() {
    int largestKey = (1 << 20) - 1;
    long number = LinkOrder.number(largestKey, Long.MAX_VALUE, 63);

    assertThat(number).isPositive();
    assertThat(LinkOrder.keyIn(number)).isEqualTo(largestKey);
    assertThat(LinkOrder.loopOf(number)).isEqualTo(63);
  }

  @Test
  void aNumberWithoutAKeyMakesABarrierUnlessItsReplyIsIgnored() {
    assertThat(LinkOrder.keyOf(new Accepted(1L << 50))).isEqualTo(LinkOrder.BARRIER);
    assertThat(LinkOrder.keyOf(new Replied(64, null, Payload.EMPTY))).isEqualTo(LinkOrder.BARRIER);
    assertThat(LinkOrder.keyOf(new Replied(63, null, Payload.EMPTY))).isEqualTo(LinkOrder.NO_REALM);
  }

  @Test
  void aFlushWaitsOnlyForTheRealmThatItNames() {
    Uri flush = Uri.of(LinkOrder.FLUSH_REQUEST);

    assertThat(LinkOrder.keyOf(new Asked(0, REALM, flush, Payload.EMPTY)))
        .isEqualTo(LinkOrder.keyOf(REALM));
    assertThat(LinkOrder.keyOf(new Asked(0, NodeChannel.NO_REALM, flush, Payload.EMPTY)))
        .isEqualTo(LinkOrder.FLUSH);
  }
}
