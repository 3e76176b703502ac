package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.message.TraceContext;
import org.junit.jupiter.api.Test;

/** The place in a trace, which goes from a message to those that follow from it. */
class TraceScenarioTest extends ScenarioTest {

  private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  private void playTraced(String script) {
    play(script.replace("PARENT", "'" + PARENT + "'"));
  }

  @Test
  void aCalleeIsToldTheTraceOfTheCall() {
    playTraced(
        """
        A joins
        B joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {'_traceparent': PARENT, '_tracestate': 'a=1', '_other': 1}, 'com.proc']
        A <- [68, 1, $reg, {'_traceparent': PARENT, '_tracestate': 'a=1', 'transaction_hash': PARENT}]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        B -> [48, 2, {'x_traceparent': 'none of the kind'}, 'com.proc']
        A <- [68, 2, $reg, {}]
        A -> [70, 2, {}]
        B <- [50, 2, {}]
        """);
  }

  @Test
  void aBuiltInCalleeContinuesATraceThatTheNodeHasStarted() {
    TraceContext started = new TraceContext(PARENT, null);
    scenario().tracer().sample(started);
    play(
        """
        A joins
        A -> [48, 1, {}, 'starling.test.later']
        """);

    assertThat(scenario().services().next().trace()).isEqualTo(started);
  }

  @Test
  void workEndsWithTheCallHoweverThatEnds() {
    playTraced(
        """
        A joins
        B joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {'_traceparent': PARENT}, 'com.proc']
        A <- [68, 1, $reg, {...}]
        A -> [8, 68, 1, {}, 'com.error.mine']
        B <- [8, 48, 1, {}, 'com.error.mine']
        """);
    assertThat(scenario().tracer().open()).isZero();
    assertThat(scenario().tracer().takeEnded())
        .contains("CLIENT com.proc com.error.mine", "SERVER com.proc com.error.mine");

    playTraced(
        """
        B -> [48, 2, {'_traceparent': PARENT}, 'com.proc']
        A <- [68, 2, $reg, {...}]
        B -> [49, 2, {'mode': 'killnowait'}]
        B <- [8, 48, 2, {}, 'wamp.error.canceled', ...]
        A <- [69, 2, {'mode': 'killnowait'}]
        B -> [48, 3, {'_traceparent': PARENT}, 'com.proc']
        A <- [68, 3, $reg, {...}]
        A is lost
        B <- [8, 48, 3, {}, 'wamp.error.canceled', ...]
        """);
    assertThat(scenario().tracer().open()).isZero();
    assertThat(scenario().tracer().takeEnded()).contains("SERVER com.proc wamp.error.canceled");
  }

  @Test
  void aRefusedCallHasASpan() {
    playTraced(
        """
        A joins
        A -> [48, 1, {'_traceparent': PARENT}, 'com.missing']
        A <- [8, 48, 1, {}, 'wamp.error.no_such_procedure', ...]
        """);
    assertThat(scenario().tracer().takeEnded())
        .contains("SERVER com.missing wamp.error.no_such_procedure");
  }

  @Test
  void subscribersAreToldTheTraceOfAnEvent() {
    playTraced(
        """
        A joins
        B joins
        C joins
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $sub]
        B -> [32, 1, {'match': 'prefix'}, 'com.']
        B <- [33, 1, $pre]
        C -> [16, 1, {'x_traceparent': PARENT, 'x_tracestate': 'a=1'}, 'com.topic']
        A <- [36, $sub, $P1, {'_traceparent': PARENT, '_tracestate': 'a=1', 'transaction_hash': PARENT}]
        B <- [36, $pre, $P1, {'topic': 'com.topic', '_traceparent': PARENT, '_tracestate': 'a=1', 'transaction_hash': PARENT}]
        C -> [16, 2, {'transaction_hash': PARENT}, 'com.topic']
        A <- [36, $sub, $P2, {'_traceparent': PARENT, 'transaction_hash': PARENT}]
        B <- [36, $pre, $P2, {'topic': 'com.topic', '_traceparent': PARENT, 'transaction_hash': PARENT}]
        """);
  }

  @Test
  void whatARealmRelaysIsToldBesidesTheTrace() {
    playTraced(
        """
        A joins relay
        B joins relay
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {'x_trace': 'mine', 'x_traceparent': PARENT}, 'com.proc']
        A <- [68, 1, $reg, {'x_trace': 'mine', '_traceparent': PARENT, 'transaction_hash': PARENT}]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);
  }
}
