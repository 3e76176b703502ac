package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.store.Commit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A forced change and the count of what it discards are one commit, which no crash can split. */
@Timeout(120)
class ForcedChangeTest {

  private static final String TOPIC = "com.shop.sold";
  private static final List<Commit> COMMITS = new CopyOnWriteArrayList<>();

  private static TestNode node;
  private static WampClient root;
  private static int realms;

  private String realm;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, "");
    node.node().administration().store().listen(COMMITS::add);
    root =
        node.join(
            "starling.master", Authentication.wampCra("bootstrap", node.node().bootstrapToken()));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** A paused consumer and a paused bridge each have three unread events. */
  @BeforeEach
  void createBacklog() {
    realm = "shop" + realms++;
    admin("realm.create", Map.of("uri", realm, "security_enabled", false));
    admin("history.set", realm, Map.of("uri", TOPIC, "durable", true));
    admin(
        "consumer.create",
        realm,
        Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "paused", true));
    admin(
        "bridge.load",
        "{name: "
            + realm
            + ", paused: true, urls: ['ws://127.0.0.1:1/ws'], realms: [{uri: "
            + realm
            + ", topics: [{uri: com.shop.sold, durable: true}]}]}");
    WampClient client = node.join(realm, Authentication.anonymous());
    for (int i = 0; i < 3; i++) {
      client.publish(PublishRequest.to(TOPIC).withAcknowledge()).join();
    }
    COMMITS.clear();
  }

  @Test
  void seekingAConsumer() {
    force("consumer.seek", realm, "billing", "now");

    assertThat(countsCommittedWith("consumer")).singleElement().asString().contains("discarded");
    assertThat(totals(realm)).containsExactly(3L);
  }

  @Test
  void deletingAConsumer() {
    force("consumer.delete", realm, "billing");

    assertThat(countsCommittedWith("consumer")).singleElement().asString().contains("discarded");
    assertThat(totals(realm)).containsExactly(3L);
  }

  @Test
  void deletingABridge() {
    force("bridge.delete", realm);

    assertThat(countsCommittedWith("bridge")).singleElement().asString().contains("discarded");
    assertThat(totals(realm)).containsExactly(3L);
  }

  @Test
  void deletingAHistory() {
    force("history.delete", realm, TOPIC);

    assertThat(countsCommittedWith("history_generation")).hasSize(2);
    assertThat(totals(realm)).containsExactly(3L, 3L);
  }

  @Test
  void deletingARealm() {
    force("realm.delete", realm);

    assertThat(countsCommittedWith("consumer"))
        .singleElement()
        .asString()
        .contains("realm_deleted");
    assertThat(totals("starling.master")).containsExactly(3L);
  }

  /** Returns the ids of the counts in the first commit that changes an entry of a type. */
  private static List<String> countsCommittedWith(String type) {
    Commit first =
        COMMITS.stream().filter(commit -> !ids(commit, type).isEmpty()).findFirst().orElseThrow();
    return ids(first, "losses");
  }

  private static List<String> ids(Commit commit, String type) {
    return commit.changes().stream()
        .filter(change -> change.key().type().equals(type))
        .map(change -> change.key().id())
        .toList();
  }

  private static List<Object> totals(String realm) {
    return ((List<?>) admin("why.dropped", realm))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("realm").equals(realm))
            .<Object>map(row -> row.get("number"))
            .toList();
  }

  private static void force(String procedure, Object... args) {
    root.call(
            CallRequest.to("starling." + procedure)
                .withArgs(args)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private static Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }
}
