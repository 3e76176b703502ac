package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.simulation.SimulatedNetwork;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A realm's queue is full at one end of a link. A is on node 1, and B on node 2. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "THREE_NODES_ENCODED")
class FullLinkScenarioTest extends ScriptedTest {

  private static final String CALLEE_B =
      """
      A joins
      B joins
      B -> [64, 1, {}, 'com.proc']
      B <- [65, 1, $reg]
      """;

  private SimulatedNetwork network() {
    return scenario().cluster().network();
  }

  private void playWithLargeText(String script) {
    network().setInCallBytes(100);
    play(CALLEE_B + script.replace("text", "x".repeat(200)));
  }

  @Test
  void aResultThatDoesNotFitFailsOnlyItsCall() {
    playWithLargeText(
        """
        A -> [48, 1, {}, 'com.proc']
        B <- [68, 1, $reg, {}]
        A -> [48, 2, {}, 'com.proc']
        B <- [68, 2, $reg, {}]
        B -> [70, 1, {}, ['text']]
        A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
        B -> [70, 2, {}, ['small']]
        A <- [50, 2, {}, ['small']]
        """);
  }

  @Test
  void aProgressiveResultThatDoesNotFitInterruptsItsCallee() {
    playWithLargeText(
        """
        A -> [48, 1, {'receive_progress': true}, 'com.proc']
        B <- [68, 1, $reg, {'receive_progress': true}]
        B -> [70, 1, {'progress': true}, ['text']]
        A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
        B <- [69, 1, {'mode': 'killnowait', ...}]
        B -> [70, 1, {}, ['late']]
        A <- nothing
        """);
  }

  @Test
  void aChunkThatDoesNotFitEndsItsCall() {
    playWithLargeText(
        """
        A -> [48, 1, {'progress': true}, 'com.proc', [1]]
        B <- [68, 1, $reg, {'progress': true}, [1]]
        A -> [48, 1, {'progress': true}, 'com.proc', ['text']]
        A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
        B <- [69, 1, {'mode': 'killnowait', ...}]
        """);
  }

  @Test
  void anOverloadedNodeRejectsACall() {
    play(CALLEE_B);
    network().setOverloaded(_ -> true);
    play(
        """
        A -> [48, 1, {}, 'com.proc']
        A <- [8, 48, 1, {}, 'wamp.error.unavailable', ...]
        B <- nothing
        """);
  }

  @Test
  void anOverloadedNodeCountsItsDroppedEventsAndQueuesOneReport() {
    List<NodeMessage> queue = new ArrayList<>();
    network().setOverloaded(queue::add);
    play(
        """
        A joins
        B joins
        B -> [32, 1, {'x_gaps': true}, 'com.topic']
        B <- [33, 1, $sub]
        A -> [16, 1, {}, 'com.topic', [1]]
        A -> [16, 2, {}, 'com.topic', [2]]
        after 3000 ms
        B <- nothing
        """);
    assertThat(scenario().cluster().count(Counter.EVENTS_DROPPED_MAILBOX)).isEqualTo(2);
    assertThat(queue).singleElement().matches(LinkOrder::outlastsLink);

    network().seenFrom(0, 1).sendPaced(0, queue.getFirst());
    play(
        """
        after 1100 ms
        after 1100 ms
        B <- [36, $sub, *, {'x_gap': true}, [], {'gap': true, 'reason': 'overflow'}]
        """);
  }

  @Test
  void allMessagesOfACallHaveTheKeyOfItsRealm() {
    play(CALLEE_B);
    List<NodeMessage> sent = new ArrayList<>();
    for (int node = 0; node < 2; node++) {
      network()
          .distort(
              node,
              message -> {
                sent.add(message);
                return message;
              });
    }
    play(
        """
        A -> [48, 1, {'progress': true}, 'com.proc', [1]]
        B <- [68, 1, $reg, {'progress': true}, [1]]
        A -> [48, 1, {}, 'com.proc', [2]]
        B <- [68, 1, $reg, {}, [2]]
        B -> [70, 1, {}]
        A <- [50, 1, {}]
        """);

    assertThat(sent)
        .hasSize(4)
        .extracting(LinkOrder::keyOf)
        .containsOnly(LinkOrder.keyOf(Uri.of("realm1")));
  }
}
