package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.host.NodeException;
import io.starling.testing.FullTier;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a cluster reports a member that has stopped, and how it removes one. */
@Timeout(120)
@FullTier
class StoppedMemberTest extends ClusterFixture {

  @Test
  void aNodeThatIsDownIsAnAlarmOfTheOthers() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    Queue<List<Object>> raised = new ConcurrentLinkedQueue<>();
    try (WampClient administrator = bootstrap(first)) {
      administrator.subscribe("starling.alarm.raised", event -> raised.add(event.args())).join();

      nodes.remove(second);
      second.drain();

      await().until(() -> raised.contains(List.of("node_down", "b")));
      assertThat(String.valueOf(administrator.call("starling.alarm.list").join().value()))
          .contains("name=node_down, subject=b, severity=critical")
          .contains("b is down: start it. If it will not return, run: starling cluster forget b");
      assertThat(String.valueOf(administrator.call("starling.alarm.list").join().kwargs()))
          .contains("node b did not answer");
    }
  }

  @Test
  void theAnswerSaysWhenAChangeIsOnOneNodeOnly() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    assertThat(durability(first, "com.example.both")).isEmpty();
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(states(first)).contains("b=down"));

    assertThat(durability(first, "com.example.one")).contains("local");

    Map<?, ?> status = administrator(first).object("GET", "/cluster", null);
    assertThat(status.toString()).containsPattern("behind=[1-9]");
  }

  @Test
  void anActionThatStoresNothingIsNotReportedAsAnUnreplicatedChange() {
    Node survivor = survivorOfTwo();
    assertThat(durability(survivor, "com.example.one")).contains("local");

    try (WampClient administrator = bootstrap(survivor);
        WampClient victim = client(survivor)) {
      long session = victim.session().orElseThrow().id();
      assertNoDurabilityNote(administrator, "session.kill", "realm1", session);
      assertNoDurabilityNote(administrator, "session.kill_by_authid", "realm1", "nobody");
      assertNoDurabilityNote(administrator, "session.kill_all", "com.example.one");
      assertNoDurabilityNote(administrator, "listener.suspend", "http");
      assertNoDurabilityNote(administrator, "listener.resume", "http");
      assertNoDurabilityNote(administrator, "retained.read", "realm1");
      assertNoDurabilityNote(administrator, "realm.export", "realm1");
      assertNoDurabilityNote(administrator, "backup.create");
    }
  }

  private static void assertNoDurabilityNote(WampClient client, String procedure, Object... args) {
    assertThat(client.call("starling." + procedure, args).join().kwargs())
        .as(procedure)
        .doesNotContainKey("durability");
  }

  @Test
  void theDiagnosticsOfAStoppedNodeAreUnavailable() {
    HttpAdmin survivor = administrator(survivorOfTwo());

    assertThat(survivor.tells("GET", "/cluster/members/b/diagnostics", null))
        .startsWith("503")
        .contains("node b did not answer");
    assertThat(survivor.tells("GET", "/cluster/members/typo/diagnostics", null))
        .startsWith("400")
        .contains("there is no cluster member");
  }

  /** Returns the node {@code a} of a cluster whose node {@code b} has stopped. */
  private Node survivorOfTwo() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"b\""));
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(members(first)).contains("\"down\""));
    return first;
  }

  /** Makes a realm, and returns what the answer says of where it is. */
  private static Optional<String> durability(Node node, String realm) {
    HttpResponse<String> answer =
        administrator(node).send("POST", "/realms", "{\"uri\": \"" + realm + "\"}");
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    return answer.headers().firstValue("Durability");
  }

  @Test
  void theStatusNamesAllNodes() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));

    await().untilAsserted(() -> assertThat(states(second)).isEqualTo("{a=up, b=up}"));
    nodes.remove(first);
    first.drain();
    await().untilAsserted(() -> assertThat(states(second)).contains("a=down", "b=up"));
  }

  @Test
  void aNodeThatWasForgottenWhileStoppedDoesNotStart() {
    Node survivor = survivorOfTwo();
    assertThat(administrator(survivor).tells("DELETE", "/cluster/members/b?force=true", null))
        .startsWith("200");
    await().untilAsserted(() -> assertThat(members(survivor)).doesNotContain("\"b\""));

    assertThatThrownBy(() -> start("b", SECRET, "cluster.join=" + address(survivor)))
        .isInstanceOf(NodeException.class)
        .hasMessageContainingAll("has left the cluster", "node.rejoin=");
  }

  @Test
  void aMemberLeavesAndCannotComeBackWithItsData() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    CompletableFuture<Void> stop = new CompletableFuture<>();
    second.whenExcluded(() -> stop.complete(null));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"a\"", "\"b\""));

    assertThat(administrator(first).tells("DELETE", "/cluster/members/b", null))
        .startsWith("400")
        .contains("starling cluster leave");
    assertThat(administrator(first).tells("POST", "/cluster/leave", Map.of("node", "b")))
        .startsWith("200");

    stop.join();
    await().untilAsserted(() -> assertThat(members(first)).doesNotContain("\"b\""));
    nodes.remove(second);
    second.drain();
    assertThatThrownBy(() -> start("b", SECRET, "cluster.join=" + address(first)))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("start with an empty data directory");
  }

  @Test
  void aMemberThatIsDownIsForgotten() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"b\""));
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(members(first)).contains("\"down\""));

    assertThat(administrator(first).tells("DELETE", "/cluster/members/b", null)).startsWith("200");

    await().untilAsserted(() -> assertThat(members(first)).doesNotContain("\"b\""));
    await().untilAsserted(() -> assertThat(states(first)).isEqualTo("{a=up}"));
  }

  private static String members(Node node) {
    return administrator(node).get("/cluster/members").body();
  }

  /** The states as the administration of a node tells them. */
  private static String states(Node node) {
    Map<?, ?> status = administrator(node).object("GET", "/cluster", null);
    List<?> members = (List<?>) status.get("nodes");
    Map<String, String> states = new TreeMap<>();
    for (Object member : members) {
      Map<?, ?> known = (Map<?, ?>) member;
      states.put(String.valueOf(known.get("name")), String.valueOf(known.get("state")));
    }
    return states.toString();
  }
}
