package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.agents.offer.NameHolder;
import io.starling.agents.rpc.RpcException;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.api.Test;

/** What clients may watch. */
class WatchListTest {

  private static final String LONG = "shop://" + "x".repeat(50_000);

  private final AgentLimits limits = TestLimits.of(3, 1 << 20);
  private final WatchList ann = listOf("ann");

  private WatchList listOf(String user) {
    return new WatchList(
        new AgentSession.Owner(Uri.of("com.shop"), user, new NameHolder(0, 0), null), limits);
  }

  @Test
  void longUrisAreRefusedWhenTheyTakeHalfOfWhatTheOthersLeave() {
    for (int list = 0; list < 5; list++) {
      listOf("eve").add(LONG);
    }

    assertThatThrownBy(() -> listOf("eve").add(LONG))
        .isInstanceOf(RpcException.class)
        .hasMessageContaining("agents.watched-size");
    ann.add(LONG);
    assertThat(ann.resources().has(LONG)).isTrue();
    assertThat(limits.traffic().limits()).containsEntry("watched_size", 1L);
  }

  @Test
  void whoseClientIsGoneTakesNothing() {
    ann.add(LONG);
    ann.add("shop://1");
    ann.remove("shop://1");
    ann.add("shop://2");

    ann.close();
    ann.add("shop://3");

    assertThat(limits.watched().taken()).isZero();
  }

  @Test
  void aResourceCountsOnce() {
    for (int resource = 0; resource < 9; resource++) {
      ann.add("shop://" + resource % 3);
    }

    assertThatThrownBy(() -> ann.add("shop://3"))
        .isInstanceOf(RpcException.class)
        .hasMessageContaining("agents.watched)");
  }
}
