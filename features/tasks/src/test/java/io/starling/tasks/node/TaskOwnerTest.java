package io.starling.tasks.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@FullTier
class TaskOwnerTest {

  @Test
  void aTaskWaitsForAnUnknownUserAndFailsForADeletedOne(@TempDir Path first, @TempDir Path second)
      throws Exception {
    String ofUnknown;
    try (TestNode node = TestNode.start(first, Client.REALMS)) {
      node.administrator().call("starling.policy.load", "shop", Client.POLICY).join();
      ofUnknown = Client.of(node, "bob").start("app.x");
    }
    Files.move(
        first.resolve("data/tasks"),
        Files.createDirectory(second.resolve("data")).resolve("tasks"));

    try (TestNode node = TestNode.start(second, Client.REALMS.replace("bob", "carol"))) {
      Client operator = new Client(node.administrator());
      operator.wamp().call("starling.policy.load", "shop", Client.POLICY).join();
      String ofDeleted = Client.of(node, "carol").start("app.x");
      operator.wamp().call("starling.user.delete", "shop", "carol").join();

      await().until(() -> get(operator, ofDeleted), task -> task.contains("state=failed"));
      assertThat(get(operator, ofUnknown)).contains("state=waiting", "reason=not_authorized");
    }
  }

  /** The moved folder stands for the other side of a partition. */
  @Test
  void aRevocationEndsTasksThatArriveAfterARestart(@TempDir Path home) throws Exception {
    Map<String, ?> phone = Map.of("device_id", "phone");
    String ofReplaced;
    String ofRevoked;
    String ofAllRevoked;
    String ticket;
    try (TestNode node = TestNode.start(home, Client.REALMS)) {
      node.administrator().call("starling.policy.load", "shop", Client.POLICY).join();
      ofReplaced = start(node, "alice", issue(node, "alice", phone));
      ofAllRevoked = start(node, "bob", issue(node, "bob", phone));
      ticket = issue(node, "alice", Map.of());
      ofRevoked = start(node, "alice", ticket);
    }
    Path tasks = home.resolve("data/tasks");
    Path otherSide = Files.move(tasks, home.resolve("other-side"));

    try (TestNode node = TestNode.start(home, Client.REALMS)) {
      issue(node, "alice", phone);
      issue(node, "bob", phone);
      Client.of(node, "alice").wamp().call("starling.ticket.revoke", ticket).join();
      node.administrator().call("starling.ticket.revoke_all", "shop", "bob").join();
    }
    if (Files.exists(tasks)) {
      Files.move(tasks, home.resolve("this-side"));
    }
    Files.move(otherSide, tasks);

    try (TestNode node = TestNode.start(home, Client.REALMS)) {
      Client operator = new Client(node.administrator());
      await().until(() -> get(operator, ofRevoked), task -> task.contains("state=failed"));
      await().until(() -> get(operator, ofAllRevoked), task -> task.contains("state=failed"));
      assertThat(get(operator, ofReplaced)).contains("state=waiting");
    }
  }

  @Test
  void aLogoutEndsItsTicketButNoTask(@TempDir Path home) throws Exception {
    try (TestNode node = TestNode.start(home, Client.REALMS)) {
      Client operator = new Client(node.administrator());
      operator.wamp().call("starling.policy.load", "shop", Client.POLICY).join();
      Client alice = Client.of(node, "alice");
      String ticket = issue(node, "alice", Map.of());
      String kept = start(node, "alice", ticket);
      String stolen = issue(node, "bob", Map.of());
      String ended = start(node, "bob", stolen);

      node.join("shop", Authentication.ticket("alice", ticket)).leave("wamp.close.logout").join();
      await()
          .until(() -> alice.wamp().call("starling.ticket.list").join().value(), List.of()::equals);
      Client.of(node, "bob").call("ticket.revoke", Map.of(), stolen);

      await().until(() -> get(operator, ended), task -> task.contains("state=failed"));
      assertThat(get(operator, kept)).contains("state=waiting");
      Client.of(node, "worker").serve("app.x").take().result().complete("done");
      alice.awaitState(kept, "completed");
    }
  }

  private static String issue(TestNode node, String user, Map<String, ?> keywords) {
    return (String) Client.of(node, user).call("ticket.issue", keywords).get("ticket");
  }

  private static String start(TestNode node, String user, String ticket) {
    return new Client(node.join("shop", Authentication.ticket(user, ticket))).start("app.x");
  }

  private static String get(Client operator, String id) {
    return operator.call("realm.task.get", Map.of(), "shop", id).toString();
  }
}
