package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What administrators see of the messages of a cluster. */
@Timeout(60)
@FullTier
class TraceTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          users:
            - {username: ann, password: open sesame, groups: [keepers]}
            - {username: bob, password: open sesame}
          groups: [{name: keepers}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {roles: all, permissions: [wamp.call, wamp.publish, wamp.subscribe], uri: "*"}
            - {roles: keepers, permissions: [wamp.call], uri: "starling.", match: prefix}
        - {uri: com.home, security_enabled: false}
      """;

  @TempDir private Path first;
  @TempDir private Path second;
  private TestNode one;
  private TestNode other;

  @BeforeEach
  void start() throws IOException {
    one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    other = TestNode.start(second, REALMS, TestNode.joining("b", one));
  }

  @AfterEach
  void stop() {
    other.close();
    one.close();
  }

  private WampClient ann() {
    return one.join("com.shop", Authentication.wampCra("ann", "open sesame"));
  }

  private WampClient bob() {
    return other.join("com.shop", Authentication.wampCra("bob", "open sesame"));
  }

  /** Begins a trace, and returns what it has seen so far. */
  private static Queue<Map<?, ?>> trace(WampClient client, Map<String, ?> kwargs) {
    Queue<Map<?, ?>> seen = new ConcurrentLinkedQueue<>();
    Queue<CallResult> results = new ConcurrentLinkedQueue<>();
    var _ =
        client.call(
            CallRequest.to("starling.trace")
                .withKwargs(kwargs)
                .withProgress(
                    result -> {
                      results.add(result);
                      result.args().forEach(line -> seen.add((Map<?, ?>) line));
                    }));
    await().until(() -> !results.isEmpty()); // All nodes look by then.
    return seen;
  }

  private static boolean has(Queue<Map<?, ?>> seen, String type, String from, String to) {
    return seen.stream()
        .anyMatch(
            line ->
                type.equals(line.get("type"))
                    && String.valueOf(line.get("from")).contains(from)
                    && String.valueOf(line.get("to")).contains(to));
  }

  @Test
  void aTraceNamesPublisherAndSubscriberWhereverTheyAre() {
    WampClient bob = bob();
    bob.subscribe("com.shop.sold", event -> {}).join();
    WampClient ann = ann();
    Queue<Map<?, ?>> seen = trace(one.administrator(), Map.of("user", "ann", "uri", "com.shop.*"));

    await()
        .until(
            () -> {
              ann.publish(PublishRequest.to("com.shop.sold").withAcknowledge()).join();
              return has(seen, "EVENT", "(ann)", "(bob)");
            });

    assertThat(seen)
        .anySatisfy(
            line ->
                assertThat(line.toString())
                    .contains("node=b", "type=EVENT", "uri=com.shop.sold", "outcome=delivered"));
    assertThat(seen).noneMatch(line -> line.containsKey("args"));
  }

  @Test
  void administratorsOfARealmSeeThatRealmOnlyAndUsersNothing() {
    WampClient ann = ann();
    Queue<Map<?, ?>> seen = trace(ann, Map.of("payload", true));
    WampClient home = one.join("com.home", Authentication.anonymous());

    home.publish(PublishRequest.to("com.home.x").withAcknowledge()).join();
    ann.publish(PublishRequest.to("com.shop.x").withArgs("hello").withAcknowledge()).join();
    await().until(() -> has(seen, "PUBLISH", "(ann)", ""));

    assertThat(seen).allMatch(line -> line.get("realm").equals("com.shop"));
    assertThat(seen).anyMatch(line -> List.of("hello").equals(line.get("args")));
    for (String procedure :
        List.of("starling.trace", "starling.why.dropped", "starling.why.login")) {
      assertThat(TestNode.outcome(bob(), procedure)).startsWith("wamp.error.not_authorized");
    }
  }

  @Test
  void whoSeesPayloadsSeesNoPasswords() {
    WampClient ann = ann();
    Queue<Map<?, ?>> seen = trace(ann, Map.of("payload", true));

    ann.call("starling.user.update", "bob", Map.of("password", "brand new")).join();
    ann.publish(PublishRequest.to("com.shop.x").withArgs("hello").withAcknowledge()).join();
    await().until(() -> has(seen, "PUBLISH", "(ann)", ""));

    assertThat(seen.toString())
        .contains("starling.user.update", "hello")
        .doesNotContain("brand new");
  }

  @Test
  void observersSeeNoPayloads() {
    one.administrator()
        .call(
            "starling.user.add",
            Map.of("username", "olga", "password", "looks on", "groups", List.of("observers")))
        .join();
    WampClient olga = one.join("starling.master", Authentication.wampCra("olga", "looks on"));

    assertThat(trace(olga, Map.of("seconds", 1))).isEmpty();
    assertThat(
            olga.call(CallRequest.to("starling.trace").withKwargs(Map.of("payload", true)))
                .handle((_, refusal) -> String.valueOf(refusal))
                .join())
        .contains("starling.trace.payload");
  }

  @Test
  void whatWasLostOnAnyNodeIsRememberedWithItsRemedy() {
    TestNode.outcome(bob(), "com.shop.none");

    assertThat(one.administrator().call("starling.why.dropped").join().args().toString())
        .contains("node=b", "cause=no_such_procedure", "uri=com.shop.none", "(bob)")
        .contains("start the service");
  }

  @Test
  void refusedLoginsOfAnyNodeAreToldToTheAdministratorsOfTheirRealm() {
    for (String realm : List.of("com.shop", "starling.master")) {
      assertThatThrownBy(() -> other.join(realm, Authentication.wampCra("eve", "guess")))
          .hasMessageContaining("denied");
    }

    assertThat(one.administrator().call("starling.why.login").join().args().toString())
        .contains("realm=com.shop", "realm=starling.master");
    assertThat(ann().call("starling.why.login").join().args().toString())
        .contains("node=b", "authid=eve", "reason=denied", "text=no such user")
        .doesNotContain("starling.master");
  }

  @Test
  void aBusyNodeTellsHowManyMessagesItLeavesOut() {
    WampClient ann = ann();
    Queue<Map<?, ?>> seen = trace(one.administrator(), Map.of("uri", "com.shop."));

    await()
        .until(
            () -> {
              for (int i = 0; i < 200; i++) {
                ann.publish("com.shop.x");
              }
              return seen.stream().anyMatch(line -> line.containsKey("left_out"));
            });
  }

  @Test
  void aRetainedEventIsTracedWhenItIsReplayed() {
    PublishRequest price = PublishRequest.to("com.shop.price").withArgs(3).withRetain();
    ann().publish(price.withAcknowledge()).join();
    Queue<Map<?, ?>> seen = trace(one.administrator(), Map.of("user", "bob"));

    one.join("com.shop", Authentication.wampCra("bob", "open sesame"))
        .subscribe(SubscribeRequest.to("com.shop.price").withRetained(), event -> {})
        .join();

    await().until(() -> has(seen, "EVENT", "", "(bob)"));
  }

  @Test
  void aRunningTraceSaysThatANodeStopsAndResumesAnswering() throws IOException {
    Queue<Map<?, ?>> seen = trace(one.administrator(), Map.of("uri", "com.shop.*"));

    other.close();

    await().until(() -> !seen.isEmpty());
    assertThat(seen.remove().toString())
        .contains("node=b", "unreachable=true", "b does not answer");

    other = TestNode.start(second, REALMS, TestNode.joining("b", one));

    await().until(() -> !seen.isEmpty());
    assertThat(seen.remove().toString()).contains("node=b", "unreachable=false");
  }

  @Test
  void aTraceOverHttpIsAStreamOfEvents() throws Exception {
    String login = "bootstrap:" + one.node().bootstrapToken();
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://"
                        + one.node().listeners().get("admin-http").getFirst()
                        + "/trace?uri=com.home.*"))
            .header("Accept", "text/event-stream")
            .header(
                "Authorization",
                "Basic "
                    + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
            .build();
    WampClient home = one.join("com.home", Authentication.anonymous());
    try (HttpClient http = HttpClient.newHttpClient()) {
      var answer = http.send(request, BodyHandlers.ofInputStream());
      assertThat(answer.headers().firstValue("content-type")).hasValue("text/event-stream");
      home.publish(PublishRequest.to("com.home.x").withAcknowledge()).join();
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
        assertThat(lines.lines().filter(line -> line.startsWith("data:")).findFirst().orElseThrow())
            .contains("\"type\":\"PUBLISH\"", "\"cause\":\"no_subscription\"");
      }
    }
  }

  @Test
  void whoFollowsACallOverHttpGetsItsResultToo() throws Exception {
    String login = "bootstrap:" + one.node().bootstrapToken();
    String address = one.node().listeners().get("admin-http").getFirst();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/services/call"))
            .header("Accept", "text/event-stream")
            .header("Content-Type", "application/json")
            .header(
                "Authorization",
                "Basic "
                    + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
            .POST(
                BodyPublishers.ofString(
                    "{\"procedure\": \"starling.trace\", \"kwargs\": {\"seconds\": 1}}"))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(http.send(request, BodyHandlers.ofString()).body())
          .contains("data: {\"args\":[[]]");
    }
  }
}
