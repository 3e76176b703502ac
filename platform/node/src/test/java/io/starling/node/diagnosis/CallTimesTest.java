package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.router.diagnostics.traffic.SlowCalls;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** What operators find of the time that calls take. */
@Timeout(60)
@FullTier
class CallTimesTest {

  private static final String REALM = "com.shop";

  private final Logger logger = (Logger) LoggerFactory.getLogger(SlowCalls.class);
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node =
        TestNode.start(
            directory, "realms: [{uri: com.shop, security_enabled: false}]", "log.slow-calls=10ms");
    told.start();
    logger.addAppender(told);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(told);
    node.close();
  }

  @Test
  void timesAndErrorsAreInTheMetrics() {
    WampClient client = node.join(REALM, Authentication.anonymous());
    client.register("com.shop.order", call -> call.args().size()).join();
    client
        .register(
            "com.shop.fail",
            call -> {
              throw new WampException("com.shop.sold_out", "none left");
            })
        .join();

    client.call("com.shop.order").join();
    TestNode.outcome(client, "com.shop.fail");
    TestNode.outcome(client, "com.shop.none");

    assertThat(HttpAdmin.basic(node.node().listeners(), null, "", "").get("/metrics").body())
        .contains(
            "# TYPE starling_call_seconds histogram",
            "starling_call_seconds_bucket{outcome=\"result\",part=\"callee\",realm=\"com.shop\",le=\"+Inf\"}"
                + " ",
            "starling_call_seconds_count{outcome=\"error\",part=\"router\",realm=\"com.shop\"} 1",
            "starling_call_errors_total{error=\"wamp.error.no_such_procedure\"} 1.0",
            "starling_call_errors_total{error=\"others\"} 1.0");
  }

  @Test
  void aTraceIsNeitherLatencyNorASlowCall() {
    CallRequest trace = CallRequest.to("starling.trace").withKwargs(Map.of("seconds", 1));

    node.administrator().call(trace.withProgress(part -> {})).join();

    assertThat(HttpAdmin.basic(node.node().listeners(), null, "", "").get("/metrics").body())
        .doesNotContainPattern("starling_call_seconds_count\\{.*} [1-9]");
    assertThat(told.list)
        .noneMatch(line -> line.getKeyValuePairs().toString().contains("\"starling.trace\""));
  }

  @Test
  void aSlowCallHasALineWithWhoCalledAndWhoAnswered() {
    WampClient client = node.join(REALM, Authentication.anonymous());
    client
        .register(
            "com.shop.slow",
            call -> {
              long begun = System.nanoTime();
              await().until(() -> System.nanoTime() - begun > 10_000_000);
              return "done";
            })
        .join();

    client.call("com.shop.slow").join();

    await().until(() -> !told.list.isEmpty());
    List<KeyValuePair> pairs = told.list.getFirst().getKeyValuePairs();
    assertThat(pairs)
        .extracting(pair -> pair.key)
        .containsExactly("realm", "uri", "caller", "callee", "millis", "callee_millis");
    assertThat(String.valueOf(pairs)).contains("com.shop.slow");
  }
}
