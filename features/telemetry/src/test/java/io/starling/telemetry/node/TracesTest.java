package io.starling.telemetry.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.telemetry.TestCollector;
import io.starling.telemetry.TestCollector.Received;
import io.starling.testing.LongTier;
import io.starling.wamp.message.TraceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The way of a request through nodes and services, as a collector gets to see it. */
@Timeout(180)
@LongTier
class TracesTest {

  private static final String REALMS =
      """
      realms: [{uri: shop, security_enabled: false}]
      """;

  private static final String API =
      """
      {"id": "shop", "realm_uri": "shop", "versions": {"1": {"base_path": "/", "paths": {
        "/price/:product": {"get": {
          "action": {"type": "wamp_call", "procedure": "com.shop.price",
                     "args": ["{{request.bindings.product}}"]},
          "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}}}}}}
      """;

  /** Answers with the place of the call in the trace, as services pass it on. */
  private static final String SERVICE =
      """
      import sys
      from autobahn.twisted.component import Component, run
      from autobahn.wamp.types import RegisterOptions
      component = Component(transports=sys.argv[1], realm='shop')
      @component.register('com.shop.price', options=RegisterOptions(details=True))
      async def price(product, details):
          return details.transaction_hash
      run([component])
      """;

  @Test
  void aRequestIsFollowedFromTheGatewayToTheService(
      @TempDir Path first, @TempDir Path second, @TempDir Path scripts) throws Exception {
    Path python = Path.of("/usr/bin/python3");
    Assumptions.assumeTrue(
        knows(python, "autobahn.twisted.component"), "needs python3-autobahn and python3-twisted");
    Path specification = Files.writeString(scripts.resolve("api.json"), API);
    try (TestCollector collector = new TestCollector();
        TestNode one =
            TestNode.start(
                first,
                REALMS,
                TestNode.clustered(
                    "a",
                    "telemetry.otlp=" + collector.url(),
                    "gateway.specifications=" + specification));
        TestNode other =
            TestNode.start(
                second,
                REALMS + "telemetry: {otlp: \"" + collector.url() + "\"}\n",
                TestNode.joining("b", one))) {
      Process service =
          new ProcessBuilder(
                  python.toString(),
                  Files.writeString(scripts.resolve("service.py"), SERVICE).toString(),
                  "ws://" + other.node().listeners().get("http").getFirst() + "/ws")
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        HttpApi browser = new HttpApi(one.node().listeners());
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> browser.send("GET", "/price/tea", "").statusCode() == 200);
        TraceContext click =
            TraceContext.of("0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331", true, null);

        String answer =
            browser.told("GET", "/price/tea", "", "traceparent", click.parent()).substring(5, 60);

        TraceContext atService =
            Optional.ofNullable(TraceContext.of(Map.of("_traceparent", answer))).orElseThrow();
        assertThat(atService.traceId()).isEqualTo(click.traceId());
        await().until(() -> way(collector, atService.spanId()).size() == 4);
        assertThat(way(collector, atService.spanId()))
            .containsExactly(
                "b CLIENT com.shop.price",
                "a CLIENT com.shop.price",
                "a SERVER com.shop.price",
                "a SERVER GET /price/:product");
      } finally {
        service.destroy();
      }
    }
  }

  private static boolean knows(Path python, String module)
      throws IOException, InterruptedException {
    return Files.isExecutable(python)
        && new ProcessBuilder(python.toString(), "-c", "import " + module).start().waitFor() == 0;
  }

  /** What a piece of work belongs to, from the inside out. */
  private static List<String> way(TestCollector collector, String id) {
    List<String> way = new ArrayList<>();
    Optional<Received> next = find(collector, id);
    while (next.isPresent()) {
      Received work = next.get();
      way.add(work.node() + " " + work.kind() + " " + work.name());
      next = find(collector, work.parent());
    }
    return way;
  }

  private static Optional<Received> find(TestCollector collector, String id) {
    return collector.received().stream().filter(work -> work.id().equals(id)).findFirst();
  }
}
