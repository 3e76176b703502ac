package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Security events reach the subscribers that may read the audit log, on any node, and no others.
 */
@FullTier
class OperatorEventsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String MASTER = "starling.master";

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [wampcra]
          users: [{username: ann, password: secret}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.subscribe], uri: starling., match: prefix, roles: [ann]}
            - {permissions: [wamp.call], uri: starling., match: prefix, roles: [ann]}
        - uri: starling.master
          authmethods: [wampcra]
          users:
            - {username: root, password: secret}
            - {username: auditor, password: secret}
            - {username: watcher, password: secret}
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.subscribe], uri: starling., match: prefix, roles: all}
            - {permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}
            - {permissions: [wamp.call], uri: starling.audit.read, roles: [auditor]}
            - {permissions: [wamp.call], uri: "*", roles: [watcher]}
      """;

  @TempDir private Path directory;

  @Test
  void refusalsAndLockOutsReachOnlyAuditors() throws IOException {
    try (TestNode one = start("one", TestNode.clustered("one"));
        TestNode other = start("other", TestNode.joining("other", one))) {
      WampClient ann = one.join("shop", Authentication.wampCra("ann", "secret"));
      List<Map<String, Object>> tenant = listen(ann);
      List<Map<String, Object>> watcher = listen(join(other, "watcher"));
      List<Map<String, Object>> auditor = listen(join(other, "auditor"));

      await() // The subscriptions take a moment to reach the other node.
          .atMost(PATIENCE)
          .until(
              () -> {
                TestNode.outcome(ann, "com.salaries");
                return has(auditor, "operator.action.refused");
              });
      TestNode.outcome(ann, "starling.audit.read");
      await()
          .atMost(PATIENCE)
          .until(
              () -> one.login("shop", Authentication.wampCra("bob", "guess")).contains("too many"));
      join(one, "root").call("starling.group.add", "shop", Map.of("name", "marker")).join();
      await()
          .atMost(PATIENCE)
          .until(() -> has(watcher, "group.added") && has(tenant, "group.added"));
      await().atMost(PATIENCE).until(() -> has(auditor, "operator.login.locked"));

      assertThat(first(auditor, "operator.action.refused"))
          .containsEntry("args", List.of("shop"))
          .containsEntry("authid", "ann")
          .containsEntry("action", "call")
          .containsEntry("uri", "com.salaries")
          .containsEntry("address", "127.0.0.1")
          .containsEntry("node", "one");
      assertThat(auditor).anyMatch(event -> "starling.audit.read".equals(event.get("uri")));
      assertThat(first(auditor, "operator.login.refused"))
          .containsEntry("authid", "bob")
          .containsEntry("method", "wampcra")
          .containsEntry("reason", "denied");
      assertThat(first(auditor, "operator.login.locked"))
          .containsKeys("authid", "by", "duration_ms");
      assertThat(watcher).noneMatch(OperatorEventsTest::isForOperators);
      assertThat(tenant).noneMatch(OperatorEventsTest::isForOperators);
    }
  }

  private TestNode start(String name, String... settings) throws IOException {
    return TestNode.start(Files.createDirectory(directory.resolve(name)), REALMS, settings);
  }

  private static WampClient join(TestNode node, String user) {
    return node.join(MASTER, Authentication.wampCra(user, "secret"));
  }

  private static List<Map<String, Object>> listen(WampClient client) {
    List<Map<String, Object>> events = new CopyOnWriteArrayList<>();
    client
        .subscribe(
            SubscribeRequest.to("starling.").withMatch(MatchPolicy.PREFIX),
            event -> {
              Map<String, Object> fields = new HashMap<>(event.kwargs());
              fields.put("on", event.topic().toString());
              fields.put("args", event.args());
              events.add(fields);
            })
        .join();
    return events;
  }

  private static boolean isForOperators(Map<String, Object> event) {
    return String.valueOf(event.get("on")).startsWith("starling.operator.");
  }

  private static boolean has(List<Map<String, Object>> events, String topic) {
    return !first(events, topic).isEmpty();
  }

  private static Map<String, Object> first(List<Map<String, Object>> events, String topic) {
    return events.stream()
        .filter(event -> ("starling." + topic).equals(event.get("on")))
        .findFirst()
        .orElse(Map.of());
  }
}
