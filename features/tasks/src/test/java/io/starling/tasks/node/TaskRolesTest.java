package io.starling.tasks.node;

import static io.starling.tasks.node.Client.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A task's owner loses a role or their name after the start. */
@Timeout(180)
@FullTier
class TaskRolesTest {

  private static final String EXTERNAL_USERS =
      """
        - uri: portal
          authmethods: [wampcra, ticket]
          groups: [{name: staff}, {name: managers}]
          users: [{username: worker, password: secret}]
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: ticket}]
          dynamic_authenticator: {procedure: login, authmethods: [ticket], timeout: 1m}
          grants:
            - {permissions: [wamp.register], roles: [worker], uri: "*"}
            - {permissions: [wamp.register], roles: [worker], uri: login}
            - {permissions: [wamp.call], roles: [staff], uri: "*"}
      """;

  private static TestNode node;
  private static WampClient admin;

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    node = TestNode.start(home, Client.REALMS + EXTERNAL_USERS);
    admin = node.administrator();
    admin.call("starling.policy.load", "shop", Client.POLICY).join();
    admin.call("starling.policy.load", "portal", Client.POLICY).join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aRestoredUserGetsNothingFromALaterUserOfTheSameName() {
    admin.call("starling.user.add", "shop", sue("first secret")).join();
    admin
        .call("starling.backup.create", Map.of("filename", "sue", "realms", List.of("shop")))
        .join();
    admin.call("starling.user.delete", "shop", "sue").join();
    admin.call("starling.user.add", "shop", sue("second secret")).join();
    WampClient second = node.join("shop", Authentication.wampCra("sue", "second secret"));
    String id = new Client(second).start("app.private");

    assertThat(TestNode.outcome(admin, "starling.backup.restore", "sue"))
        .contains("invalid_argument");
    admin
        .call(
            CallRequest.to("starling.backup.restore")
                .withArgs("sue")
                .withKwargs(Map.of("force", true)))
        .join();

    WampClient first = node.join("shop", Authentication.wampCra("sue", "first secret"));
    assertThat(TestNode.outcome(first, "starling.task.get", id)).contains("no_such_task");
    String own = new Client(first).start("app.private");
    admin.call("starling.backup.restore", "sue").join();
    assertThat(TestNode.outcome(first, "starling.task.get", own)).startsWith("done");
    await().until(() -> second.closed().isDone());
  }

  private static Map<String, ?> sue(String password) {
    return Map.of("username", "sue", "password", password, "groups", List.of("staff"));
  }

  @Test
  void theWorkerSeesTheRoleThatTheOwnerHasNow() throws InterruptedException {
    Client.of(node, "alice").start("app.report");
    admin.call("starling.user.remove_group", "shop", "alice", "guests").join();

    Client.Job job = Client.of(node, "worker").serve("app.report").take();

    assertThat(job.call().details().toString()).contains("staff").doesNotContain("guests");
  }

  @Test
  void aRunningAttemptIsReviewedWithThePresentRole() throws InterruptedException {
    admin.call("starling.policy.load", "dynamic", Client.POLICY).join();
    admin.call("starling.group.add", "dynamic", Map.of("name", "managers")).join();
    admin.call("starling.user.add_group", "dynamic", "alice", "managers").join();
    WampClient worker = node.join("dynamic", Authentication.wampCra("worker", "secret"));
    worker
        .register(
            "authorize",
            call -> ((Map<?, ?>) call.args().getFirst()).get("authrole").equals("managers"))
        .join();
    new Client(node.join("dynamic", Authentication.wampCra("alice", "secret"))).start("app.long");
    Client.Job job = new Client(worker).serve("app.long").take();

    admin.call("starling.user.remove_group", "dynamic", "alice", "managers").join();

    await().until(job.call()::isInterrupted);
  }

  @Test
  void aTicketKeepsItsTasksWhenItsUserLosesAnotherRole() {
    admin.call("starling.user.add_group", "shop", "bob", "guests").join();
    Client ticket = bobWith("staff", "guests");
    String id = ticket.start("app.export");
    admin.call("starling.user.remove_group", "shop", "bob", "guests").join();

    assertThat(ticket.call("task.follow", Map.of(), id)).containsEntry("done", false);
    assertThat(bobWith("staff").call("task.cancel", Map.of(), id))
        .containsEntry("state", "canceled");
  }

  private static Client bobWith(String... roles) {
    Object ticket =
        Client.of(node, "bob").call("ticket.issue", Map.of("roles", List.of(roles))).get("ticket");
    return new Client(node.join("shop", Authentication.ticket("bob", (String) ticket)));
  }

  @Test
  void anExternalUserWithFewerRolesCancelsButReadsNoResult() {
    WampClient worker = node.join("portal", Authentication.wampCra("worker", "secret"));
    worker.register("app.salaries", _ -> "for managers").join();
    worker
        .register(
            "login",
            call -> {
              String ticket = (String) ((Map<?, ?>) call.args().get(2)).get("ticket");
              return Map.of("roles", List.of(ticket.split(" ", -1)));
            })
        .join();
    Client manager = external("ann", "staff managers");
    String waiting = manager.start("app.export");
    String completed = manager.start("app.salaries");
    manager.awaitState(completed, "completed");

    Client demoted = external("ann", "staff");

    assertFails("no_such_task", () -> external("eve", "staff managers").get(waiting));
    assertFails("no_such_task", () -> external("ann", "managers").get(waiting));
    assertThat(demoted.get(waiting)).containsEntry("state", "waiting");
    assertThat(demoted.call("task.cancel", Map.of(), waiting)).containsEntry("state", "canceled");
    assertFails("not_authorized", () -> demoted.get(completed));
    assertFails("not_authorized", () -> demoted.call("task.follow", Map.of(), completed));
  }

  private static Client external(String user, String roles) {
    return new Client(node.join("portal", Authentication.ticket(user, roles)));
  }

  @Test
  void aPasswordResetEndsTheTasksOfAReplacedTicket() {
    admin
        .call(
            "starling.user.add",
            "shop",
            Map.of("username", "tom", "password", "secret", "groups", List.of("staff")))
        .join();
    String byPassword = Client.of(node, "tom").start("app.waiting");
    String before = tomWithTicket("secret").start("app.waiting");
    tomWithTicket("secret");

    admin.call("starling.user.change_password", "shop", "tom", "new secret").join();
    String after = tomWithTicket("new secret").start("app.waiting");

    Client tom = tomWithTicket("new secret");
    assertThat(tom.awaitState(before, "failed").toString()).contains("was revoked");
    Client.of(node, "worker").wamp().register("app.waiting", _ -> "done").join();
    tom.awaitState(after, "completed");
    tom.awaitState(byPassword, "completed");
  }

  private static Client tomWithTicket(String password) {
    return new Client(
        node.join("shop", Authentication.ticket("tom", node.ticket("shop", "tom", password))));
  }
}
