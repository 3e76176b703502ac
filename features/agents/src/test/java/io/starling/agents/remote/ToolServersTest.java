package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.agents.AgentNode;
import io.starling.client.CallRequest;
import io.starling.client.PendingCall;
import io.starling.client.Registration;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Relay;
import io.starling.testing.FullTier;
import io.starling.transport.tls.TlsSettings;
import io.starling.wamp.message.CancelMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose procedures are tools, and another one where these are procedures again. */
@Timeout(120)
@FullTier
class ToolServersTest {

  private static final String FORECAST = "mcp.weather.forecast";

  private static final Map<String, ?> DESCRIPTION =
      Map.of(
          "description",
          "Tells the weather of a city.",
          "arguments",
          Map.of(
              "type",
              "object",
              "properties",
              Map.of("city", Map.of("type", "string"), "days", Map.of("type", "integer")),
              "required",
              List.of("city")),
          "hints",
          Map.of("read_only", true));

  @TempDir private Path directory;
  private SmallNode far;
  private SmallNode near;
  private Relay relay;
  private WampClient service;
  private WampClient client;

  @BeforeEach
  void start() throws IOException {
    far =
        AgentNode.start(
            """
            realms:
              - uri: com.weather
                authmethods: [password, wampcra]
                groups: [{name: staff}]
                users: [{username: shop, password: open sesame, groups: [staff]}]
                sources:
                  - {usernames: all, authmethod: password}
                  - {usernames: all, authmethod: wampcra}
                grants: [{permissions: [wamp.call, wamp.register], roles: [staff], uri: "", match: prefix}]
            """);
    far.open("https", listener -> listener.withTls(TlsSettings.development(directory)));
    relay = Relay.ofBytes(port("http"));
    service = far.join("com.weather", Authentication.wampCra("shop", "open sesame"));
    register("forecast", DESCRIPTION);
    near =
        AgentNode.start(
            """
            realms:
              - uri: com.shop
                authmethods: [password, wampcra]
                groups: [{name: staff}]
                users: [{username: ann, password: let me in, groups: [staff]}]
                sources: [{usernames: all, authmethod: wampcra}]
                grants:
                  - {permissions: [wamp.call], roles: [staff], uri: mcp., match: prefix}
                  - {permissions: [wamp.call], roles: [staff], uri: starling., match: prefix}
            agents:
              servers:
                weather:
                  url: "http://127.0.0.1:%d/mcp/com.weather"
                  realm: com.shop
                  headers: {Authorization: "%s"}
                safe:
                  url: "https://localhost:%d/mcp/com.weather"
                  realm: com.shop
                  prefix: mcp.by.tls.
                  headers: {Authorization: "%2$s"}
                  ca: "%s"
                few:
                  url: "http://127.0.0.1:%d/mcp/com.weather"
                  realm: com.shop
                  prefix: mcp.few.
                  headers: {Authorization: "%2$s"}
                  tools: 1
            """
                .formatted(
                    relay.port(),
                    HttpApi.basic("shop", "open sesame"),
                    port("https"),
                    directory.resolve("development.crt"),
                    port("http")));
    client = near.join("com.shop", Authentication.wampCra("ann", "let me in"));
    patiently().until(() -> procedures().contains(FORECAST));
  }

  /** Two nodes and a connection have to do their parts, on machines that may be busy. */
  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(60));
  }

  private int port(String listener) {
    String address = far.listeners().get(listener).getFirst();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  @AfterEach
  void stop() throws IOException {
    near.close();
    relay.close();
    far.close();
  }

  private Registration register(String procedure, Map<String, ?> description) {
    Registration registration =
        service
            .register(procedure, call -> Map.of("args", call.args(), "kwargs", call.kwargs()))
            .join();
    service.call("starling.procedure.set_description", procedure, description).join();
    return registration;
  }

  private List<String> procedures() {
    return ((List<?>) client.call("starling.procedure.list").join().args().getFirst())
        .stream().map(each -> String.valueOf(((Map<?, ?>) each).get("uri"))).toList();
  }

  private static Map<String, ?> echo(Map<String, ?> kwargs) {
    return Map.of("args", List.of(), "kwargs", kwargs);
  }

  @Test
  void toolsAreDescribedProcedures() {
    assertThat(client.call(FORECAST, "Oslo").join().kwargs())
        .isEqualTo(echo(Map.of("city", "Oslo")));
    assertThat(
            client
                .call(CallRequest.to(FORECAST).withKwargs(Map.of("city", "Rome", "days", 3)))
                .join()
                .kwargs())
        .isEqualTo(echo(Map.of("city", "Rome", "days", 3L)));
    assertThat(client.call("starling.procedure.describe", FORECAST).join().value())
        .asString()
        .contains("Tells the weather", "required=[city]", "positional=[city]", "read_only=true")
        .contains("server=weather");
  }

  @Test
  void aServerWithACertificateOfItsOwnAuthorityIsReached() {
    patiently().until(() -> procedures().contains("mcp.by.tls.forecast"));

    assertThat(client.call("mcp.by.tls.forecast", "Oslo").join().kwargs())
        .isEqualTo(echo(Map.of("city", "Oslo")));
  }

  @Test
  void errorsOfToolsAreErrorsOfCalls() {
    service
        .register(
            "fail",
            call -> {
              throw new WampException("com.weather.storm", List.of("no forecast today"), Map.of());
            })
        .join();
    service.call("starling.procedure.set_description", "fail", Map.of()).join();
    patiently().until(() -> procedures().contains("mcp.weather.fail"));

    assertThat(SmallNode.outcome(client, "mcp.weather.fail"))
        .contains("wamp.error.runtime_error", "com.weather.storm: no forecast today");
    assertThat(SmallNode.outcome(client, FORECAST, 42)).contains("the arguments are invalid");
    assertThat(SmallNode.outcome(client, FORECAST, "Oslo", 3))
        .contains("wamp.error.invalid_argument", "[city]");
  }

  @Test
  void toolsComeAndGo() {
    Registration storm = register("storm", DESCRIPTION);
    patiently().until(() -> procedures().contains("mcp.weather.storm"));

    storm.unregister().join();

    patiently().until(() -> !procedures().contains("mcp.weather.storm"));
    assertThat(procedures()).contains(FORECAST);
  }

  @Test
  void aTraceGoesAllTheWay() {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    service
        .register("traced", call -> call.details().attributes().getOrDefault("_traceparent", "?"))
        .join();
    service.call("starling.procedure.set_description", "traced", DESCRIPTION).join();
    patiently().until(() -> procedures().contains("mcp.weather.traced"));

    assertThat(
            client
                .call(
                    CallRequest.to("mcp.weather.traced")
                        .withArgs("Oslo")
                        .withAttributes(Map.of("_traceparent", trace)))
                .join()
                .value())
        .isEqualTo(trace);
  }

  @Test
  void progressAndCancellingGoAllTheWay() {
    CountDownLatch interrupted = new CountDownLatch(1);
    service
        .register(
            "slow",
            call -> {
              call.progress("half");
              call.interrupted().toCompletableFuture().join();
              interrupted.countDown();
              return null;
            })
        .join();
    service.call("starling.procedure.set_description", "slow", Map.of()).join();
    patiently().until(() -> procedures().contains("mcp.weather.slow"));
    BlockingQueue<Object> told = new LinkedBlockingQueue<>();

    PendingCall call =
        client.start(
            CallRequest.to("mcp.weather.slow").withProgress(part -> told.add(part.kwargs())));
    patiently().until(() -> !told.isEmpty());
    call.cancel(CancelMode.KILLNOWAIT);

    assertThat(told.remove()).isEqualTo(Map.of("progress", 1L, "message", "half"));
    patiently().until(() -> interrupted.getCount() == 0);
  }

  @Test
  void aServerThatIsAwayIsToldOfAndComesBack() throws IOException {
    patiently().until(() -> measured("up", "safe") == 1);
    relay.cut();

    patiently().until(() -> warnings().contains("agents.servers.weather cannot be called"));
    assertThat(SmallNode.outcome(client, FORECAST, "Oslo")).contains("wamp.error.");
    assertThat(measured("up", "weather")).isEqualTo(0);
    assertThat(measured("up", "safe")).isEqualTo(1);
    assertThat(measured("tools", "weather")).isEqualTo(1);

    relay.mend();

    patiently().until(() -> !warnings().contains("agents.servers"));
    assertThat(SmallNode.outcome(client, FORECAST, "Oslo")).startsWith("done");
  }

  @Test
  void aServerWithMoreToolsThanItMayHaveIsNotUsed() {
    patiently().until(() -> procedures().contains("mcp.few.forecast"));

    register("storm", DESCRIPTION);

    patiently().until(() -> warnings().contains("than 1 tools; raise agents.servers.few.tools"));
    assertThat(procedures()).contains("mcp.few.forecast").doesNotContain("mcp.few.storm");
  }

  private double measured(String what, String server) {
    return near.measured("starling.agents.server." + what, Map.of("server", server));
  }

  private String warnings() {
    return String.join("; ", near.feature().conditions().getFirst().wrong().get().values());
  }
}
