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

  /** Collects what a node sends from now on. */
  private List<NodeMessage> sentBy(int node) {
    List<NodeMessage> sent = new ArrayList<>();
    network()
        .distort(
            node,
            message -> {
              sent.add(message);
              return message;
            });
    return sent;
  }

  private void playWithLargeText(String script) {
    network().setInCallBytes(100);
    play(CALLEE_B + script.replace("text", "x".repeat(600)));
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
  void aParkedChunkThatDoesNotFitEndsItsCall() {
    play(CALLEE_B);
    network().setInCallBytes(100);
    network().hold(1, 0);
    play(
        """
        A -> [48, 1, {'progress': true}, 'com.proc', [1]]
        B <- [68, 1, $reg, {'progress': true}, [1]]
        A -> [48, 1, {'progress': true}, 'com.proc', ['%s']]
        A -> [48, 1, {}, 'com.proc', [3]]
        A <- nothing
        """
            .formatted("x".repeat(600)));
    network().release(1, 0);
    play(
        """
        A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
        B <- [69, 1, {'mode': 'killnowait', ...}]
        B <- nothing
        """);
  }

  @Test
  void aRejectionWhoseArgumentsDoNotFitFailsItsCall() {
    network().setOverloaded(_ -> true);
    playWithLargeText(
        """
        A -> [48, 1, {}, 'com.proc', ['text']]
        A <- [8, 48, 1, {}, 'wamp.error.no_available_callee', ...]
        B <- nothing
        """);
  }

  @Test
  void shortProgressiveResultsCannotFillTheMemory() {
    network().setMemoryBytes(0);
    play(
        CALLEE_B
            + """
            A -> [48, 1, {'receive_progress': true}, 'com.proc']
            B <- [68, 1, $reg, {'receive_progress': true}]
            B -> [70, 1, {'progress': true}, [1]]
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            B <- [69, 1, {'mode': 'killnowait', ...}]
            """);
  }

  @Test
  void shortChunksCannotFillTheMemory() {
    network().setMemoryBytes(0);
    play(
        CALLEE_B
            + """
            A -> [48, 1, {'progress': true}, 'com.proc', [1]]
            B <- [68, 1, $reg, {'progress': true}, [1]]
            A -> [48, 1, {'progress': true}, 'com.proc', [2]]
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            B <- [69, 1, {'mode': 'killnowait', ...}]
            """);
  }

  @Test
  void theIdsOfAFastPublisherCannotFillTheMemory() {
    play("A joins realm1 as ann/user");
    List<NodeMessage> sent = sentBy(0);
    network().setMemoryBytes(1_000);
    network().hold(0, 1);

    for (int id = 1; id <= 100; id++) {
      play(
          """
          A -> [16, %1$d, {'acknowledge': true, 'x_id': %1$d}, 'com.topic']
          A <- [17, %1$d, *]
          """
              .formatted(id));
    }

    assertThat(sent).as("all for node 3, and a few for node 2").hasSizeBetween(101, 150);
    network().release(0, 1);
  }

  @Test
  void anIdStillPassesAQueueThatDropsEventsAndResults() {
    play(
        """
        A joins realm1 as ann/user
        B joins realm1 as ann/user
        """);
    List<NodeMessage> replies = sentBy(1);
    network().setLaneBytes(0);
    network().setInCallBytes(0);
    play(
        """
        A -> [16, 1, {'acknowledge': true, 'x_id': 7}, 'com.topic']
        A <- [17, 1, $first]
        """);
    assertThat(replies).isEmpty();
    play(
        """
        B -> [16, 1, {'acknowledge': true, 'x_id': 7}, 'com.topic']
        B <- [17, 1, $first]
        """);
  }

  @Test
  void aRemovalThatDoesNotFitArrivesWithTheNextComparison() {
    play(
        """
        A joins
        B joins
        A -> [16, 1, {'retain': true}, 'com.a', [1]]
        """);
    List<NodeMessage> sent = sentBy(0);
    network().setMemoryBytes(0);
    play("A -> [16, 2, {'retain': true, 'x_retained_remove': true}, 'com.a']");
    assertThat(sent).isEmpty();

    network().setMemoryBytes(Long.MAX_VALUE);
    play("after 10 ms");
    network().compare();
    play(
        """
        after 10 ms
        B -> [32, 1, {'get_retained': true}, 'com.a']
        B <- [33, 1, *]
        B <- nothing
        """);
  }

  @Test
  void aQuestionThatDoesNotFitDoesNotMeanThatASessionIsAbsent() {
    play(CALLEE_B);
    network().setMemoryBytes(0);
    play(
        """
        A -> [48, 1, {}, 'wamp.session.get', [$B]]
        after 2100 ms
        A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
        """);
  }

  @Test
  void aReplyThatDoesNotFitBecomesATemporaryError() {
    play("A joins\nB joins realm1 as %s/user".formatted("b".repeat(200)));
    network().setMemoryBytes(200);
    play(
        """
        A -> [48, 1, {}, 'wamp.session.get', [$B]]
        A <- [8, 48, 1, {}, 'wamp.error.unavailable', ...]
        """);
  }

  @Test
  void aTestamentThatDoesNotFitReachesAGuardianLater() {
    play(
        """
        A joins
        B joins
        A -> [32, 1, {}, 'com.will']
        A <- [33, 1, $will]
        """);
    network().setMemoryBytes(0);
    play(
        """
        B -> [48, 1, {}, 'wamp.session.add_testament', ['com.will', ['%s'], {}]]
        B <- [50, 1, {}]
        """
            .formatted("x".repeat(600)));
    network().setMemoryBytes(Long.MAX_VALUE);
    play(
        """
        after 2100 ms
        node 2 dies
        node 2 is dead
        A <- [36, $will, *, {}, [*]]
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
