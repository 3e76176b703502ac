package io.starling.kit.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.log.StubPeer;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The channel returns each message to its sender, so one instance plays both nodes. */
class PeersTest implements NodeChannel {

  private final RemoteNode other = new StubPeer(2);
  private final Queue<Runnable> inFlight = new ArrayDeque<>();
  private final Queue<Runnable> deadlines = new ArrayDeque<>();
  private final Peers peers = new Peers(this, (_, _, message, answer) -> answer.accept(message));

  @Test
  void aNodeIsMissingUnlessItListens() {
    Set<String> members = Set.of(other.name());
    peers.linked(other);
    assertThat(peers.missingOf(members)).containsExactly(other.name());

    deliver();
    assertThat(peers.all()).containsExactly(other);
    assertThat(peers.missingOf(members)).isEmpty();

    peers.lost(other);
    assertThat(peers.missingOf(members)).containsExactly(other.name());
  }

  @Test
  void eachQuestionGetsOneAnswer() {
    List<List<?>> answers = new ArrayList<>();
    peers.ask(other, Uri.of("shop"), List.of("patient"), 600_000, answers::add);
    peers.ask(other, Uri.of("shop"), List.of("late"), 0, answers::add);

    peers.expire();
    deadlines.remove().run();
    deliver();

    assertThat(answers).containsExactly(List.of(), List.of("patient"));
  }

  @Test
  void aLateAnswerCountsUntilTheChannelCallsItOverdue() {
    List<List<?>> answers = new ArrayList<>();
    peers.ask(other, Uri.of("shop"), List.of("late"), 0, answers::add);

    peers.expire();
    peers.expire();
    deliver();
    deadlines.remove().run();

    assertThat(answers).containsExactly(List.of("late"));
    assertThat(deadlines).isEmpty();
  }

  private void deliver() {
    while (!inFlight.isEmpty()) {
      inFlight.remove().run();
    }
  }

  @Override
  public void listen(Listener listener) {}

  @Override
  public void send(RemoteNode node, Uri realm, List<?> values) {
    inFlight.add(() -> peers.received(node, values));
  }

  @Override
  public void whenOverdue(RemoteNode node, Uri realm, Duration replyTime, Runnable then) {
    deadlines.add(then);
  }
}
