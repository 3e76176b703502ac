package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.events.testing.RealmPerTest;
import io.starling.node.NodeInternals;
import io.starling.store.Commit;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A forced change and the count of what it discards are one commit, which no crash can split. */
@Timeout(120)
@FullTier
class ForcedChangeTest extends RealmPerTest {

  private final List<Commit> commits = new CopyOnWriteArrayList<>();

  @BeforeAll
  void recordCommits() {
    NodeInternals.store(node.node()).listen(commits::add);
  }

  /** A paused consumer and a paused bridge each have three unread events. */
  @BeforeEach
  void createBacklog() {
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
    publish(3);
    commits.clear();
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
  private List<String> countsCommittedWith(String type) {
    Commit first =
        commits.stream().filter(commit -> !ids(commit, type).isEmpty()).findFirst().orElseThrow();
    return ids(first, "losses");
  }

  private static List<String> ids(Commit commit, String type) {
    return commit.changes().stream()
        .filter(change -> change.key().type().equals(type))
        .map(change -> change.key().id())
        .toList();
  }

  private List<Object> totals(String realm) {
    return ((List<?>) admin("why.dropped", realm))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("realm").equals(realm))
            .<Object>map(row -> row.get("number"))
            .toList();
  }

  private void force(String procedure, Object... args) {
    root.call(
            CallRequest.to("starling." + procedure)
                .withArgs(args)
                .withKwargs(Map.of("force", true)))
        .join();
  }
}
