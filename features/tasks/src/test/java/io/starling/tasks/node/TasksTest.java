package io.starling.tasks.node;

import static io.starling.tasks.node.Client.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.tasks.node.Client.Job;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tasks on two nodes. Each test has its own procedure. */
@Timeout(180)
@FullTier
class TasksTest {

  /** The dynamic authorizer's answers, by procedure. */
  private static final Map<Object, Object> DECISIONS = new ConcurrentHashMap<>();

  @TempDir private static Path directory;
  private static TestNode a;
  private static TestNode b;
  private static WampClient admin;
  private static Client operator;
  private static Client alice;
  private static Client worker;
  private static Client backend;
  private static Client user;

  @BeforeAll
  static void startCluster() throws IOException {
    a =
        TestNode.start(
            Files.createDirectory(directory.resolve("a")), Client.REALMS, TestNode.clustered("a"));
    admin = a.administrator();
    admin.call("starling.policy.load", "shop", Client.POLICY).join();
    admin.call("starling.policy.load", "dynamic", Client.POLICY + "\ntasks: {attempts: 1}").join();
    admin
        .call(
            "starling.policy.load",
            "shop",
            "name: plain\n"
                + "uri: app.plain\n"
                + "durable: true\n"
                + "wait: 1m\n"
                + "idempotent: true\n"
                + "tasks: {details_arg: task, attempts: 1}")
        .join();
    b =
        TestNode.start(
            Files.createDirectory(directory.resolve("b")), Client.REALMS, TestNode.joining("b", a));
    operator = new Client(admin);
    alice = Client.of(a, "alice");
    worker = Client.of(b, "worker");
    backend = new Client(a.join("dynamic", Authentication.wampCra("worker", "secret")));
    backend
        .wamp()
        .register(
            "authorize",
            call ->
                call.args().get(2).equals("call")
                    ? DECISIONS.getOrDefault(call.args().get(1), false)
                    : false)
        .join();
    user = new Client(a.join("dynamic", Authentication.wampCra("alice", "secret")));
  }

  @AfterAll
  static void stopCluster() {
    b.close();
    a.close();
  }

  @Test
  void aTaskOutlivesItsCallerAndRunsWithItsIdentity() throws Exception {
    Client page = Client.of(b, "alice");
    String id = page.start("app.export", 7);
    page.wamp().close();
    alice.awaitReason(id, "no_worker");

    Job job = worker.serve("app.export").take();
    alice.awaitState(id, "running");
    job.result().complete("x".repeat(200_000));

    assertThat(job.call().args()).containsExactly(7L);
    assertThat(job.details()).isEqualTo(Map.of("id", id, "attempt", 1L));
    assertThat(job.call().details().toString()).contains("alice");
    for (Client reader : List.of(alice, Client.of(b, "alice"))) {
      assertThat(reader.awaitState(id, "completed"))
          .containsEntry(
              "result", Map.of("args", List.of("x".repeat(200_000)), "kwargs", Map.of()));
    }
  }

  @Test
  void followersDropTheOutputAfterTheCheckpointOfALostWorker() throws Exception {
    BlockingQueue<Job> jobs = worker.serve("app.answer");
    String id = alice.start("app.answer");
    List<Object> output = new CopyOnWriteArrayList<>();
    CompletableFuture<?> followed = alice.follow(id, output);
    Job first = jobs.take();
    first.call().progressWithCheckpoint("one", 1);
    first.call().progress("wrong");
    await().until(() -> output.size() == 2);

    first.result().completeExceptionally(new WampException("wamp.error.unavailable", "stopping"));
    Job second = jobs.take();
    second.call().progress("two");
    second.result().complete("done");
    followed.join();

    assertThat(second.details()).isEqualTo(Map.of("id", id, "attempt", 2L, "checkpoint", 1L));
    assertThat(output).containsExactly("one", "two");
  }

  @Test
  void aLongOutputArrivesInPagesAndEndsAtItsLimit() throws Exception {
    String id = alice.start("app.long");
    Job job = worker.serve("app.long").take();
    List<String> sent = IntStream.range(0, 1100).mapToObj(i -> i + "x".repeat(1000)).toList();
    sent.forEach(job.call()::progress);

    assertThat(alice.awaitState(id, "failed").toString()).contains("tasks.output-size");
    List<Object> output = new ArrayList<>();
    Client.of(b, "alice").follow(id, output).join();
    assertThat(output).hasSizeGreaterThan(900).isEqualTo(sent.subList(0, output.size()));
  }

  @Test
  void aNegativeDelayMeansNow() {
    for (Object delay : List.of(-1, -0.5, Long.MIN_VALUE)) {
      Object id = alice.call("task.start", Map.of("delay", delay), "app.overdue").get("id");
      alice.awaitReason((String) id, "no_worker");
    }
  }

  @Test
  void aKeyNamesOneTaskOfOneUserOnAllNodes() {
    Map<String, ?> key = Map.of("key", "k", "delay", "1h");
    TreeMap<String, ?> kwargs = new TreeMap<>(Map.of("a", 1, "b", 2));
    Object id = alice.call("task.start", key, "app.key", null, kwargs).get("id");

    assertThat(
            Client.of(b, "alice").call("task.start", key, "app.key", List.of(), kwargs.reversed()))
        .isEqualTo(Map.of("id", id, "created", false));
    assertThat(Client.of(b, "bob").call("task.start", key, "app.key", null, kwargs).get("id"))
        .isNotEqualTo(id);
    assertFails("key_conflict", () -> alice.call("task.start", key, "app.key"));
    alice.awaitReason((String) id, "delayed");
  }

  @Test
  void anErrorIsAnOutcomeUntilAnOperatorRetries() throws Exception {
    BlockingQueue<Job> jobs = worker.serve("app.failing");
    String id = alice.start("app.failing", "private");
    jobs.take().result().completeExceptionally(new WampException("app.error.broken", "private"));

    assertThat(alice.awaitState(id, "failed"))
        .containsEntry(
            "error",
            Map.of("uri", "app.error.broken", "args", List.of("private"), "kwargs", Map.of()));
    assertThat(operator.call("realm.task.get", Map.of(), "shop", id).toString())
        .contains("app.error.broken")
        .doesNotContain("private");
    assertThat(operator.call("realm.task.inspect", Map.of(), "shop", id))
        .containsKeys("input", "error");
    assertThat(TestNode.outcome(admin, "starling.realm.task.status", "shop"))
        .contains("app.failing, state=idle, waiting=0, running=0, failed=1");

    operator.call("realm.task.retry", Map.of(), "shop", id);
    Job again = jobs.take();
    assertThat(alice.call("task.cancel", Map.of(), id))
        .containsEntry("state", "canceled")
        .containsEntry("attempt", 2L);
    await().until(again.call()::isInterrupted);
  }

  @Test
  void aRetriedTaskShowsItsLastErrorAndTheMessageOnlyToReadersOfItsOutput() throws Exception {
    BlockingQueue<Job> jobs = worker.serve("app.mail");
    String id = alice.start("app.mail");
    Map<String, ?> filter = Map.of("procedure", "app.mail");
    String uri = "starling.error.retry";

    jobs.take()
        .result()
        .completeExceptionally(
            new WampException(uri, List.of("private" + "x".repeat(9_000)), Map.of("after", "1h")));
    alice.awaitReason(id, "retry");

    assertThat(
            List.of(
                alice.get(id),
                alice.call("task.list", filter),
                operator.call("realm.task.list", filter, "shop")))
        .allSatisfy(
            view -> assertThat(view.toString()).contains(uri, "private").hasSizeLessThan(1_000));
    assertThat(
            List.of(
                worker.call("realm.task.list", filter),
                operator.call("realm.task.get", Map.of(), "shop", id),
                operator.call("realm.task.retry", Map.of(), "shop", id)))
        .allSatisfy(view -> assertThat(view.toString()).contains(uri).doesNotContain("private"));
    jobs.take()
        .result()
        .completeExceptionally(
            new WampException(uri, List.of(Map.of("code", 550)), Map.of("after", "1h")));
    await().until(() -> alice.get(id).toString().contains("[{\"code\":550}]"));
    operator.call("realm.task.retry", Map.of(), "shop", id);
    jobs.take().result().complete("sent");
    assertThat(alice.awaitState(id, "completed")).doesNotContainKey("last_error");
  }

  @Test
  void onlyTheRouterSetsTheDetailsOfATask() throws Exception {
    BlockingQueue<Job> jobs = worker.serve("app.plain");
    Map<String, Object> forged = Map.of("task", Map.of("checkpoint", 9));
    assertFails(
        "invalid_argument", () -> alice.call("task.start", Map.of(), "app.plain", null, forged));
    assertFails(
        "invalid_argument",
        () -> alice.wamp().call(CallRequest.to("app.plain").withKwargs(forged)).join());
    var ordinary =
        alice.wamp().call(CallRequest.to("app.plain").withAttributes(Map.of("x_task", forged)));
    Job call = jobs.take();
    call.result().complete("ok");
    assertThat(call.details()).isNull();
    assertThat(ordinary.join().value()).isEqualTo("ok");

    String id = alice.start("app.plain");
    Job job = jobs.take();
    job.result().completeExceptionally(new WampException("wamp.error.unavailable", "stopping"));

    assertThat(job.call().kwargs()).isEqualTo(Map.of("task", Map.of("id", id, "attempt", 1L)));
    assertThat(alice.awaitState(id, "failed").toString()).contains("attempts_exhausted");
    assertThat(jobs).as("the dealer repeats no attempt").isEmpty();
  }

  @Test
  void aPausedPolicyStillReservesItsKeyword() {
    Map<String, Object> forged = Map.of("task", Map.of("checkpoint", 9));
    for (String procedure : List.of("app.paused", "other.paused")) {
      Map<String, ?> policy =
          Map.of(
              "name",
              "paused",
              "uri",
              procedure,
              "durable",
              true,
              "tasks",
              Map.of("details_arg", "task"));
      admin.call("starling.policy.load", "shop", policy).join();
      admin.call("starling.policy.pause", "shop", "paused").join();
      Client.of(a, "worker").wamp().register(procedure, _ -> "ok").join();

      assertFails(
          "invalid_argument",
          () -> alice.wamp().call(CallRequest.to(procedure).withKwargs(forged)).join());
      assertFails(
          procedure.startsWith("app.") ? "invalid_argument" : "not_durable",
          () -> alice.call("task.start", Map.of(), procedure, null, forged));
      assertThat(alice.wamp().call(procedure).join().value()).isEqualTo("ok");
    }
  }

  @Test
  void busyWorkersUseUpNoAttempt() throws Exception {
    BlockingQueue<Job> jobs = worker.serve(RegisterRequest.of("app.busy").withConcurrency(1));
    alice.start("app.busy");
    Job first = jobs.take();
    String id = alice.start("app.busy");
    alice.awaitReason(id, "workers_busy");
    first.result().complete("done");

    assertThat(jobs.take().details()).isEqualTo(Map.of("id", id, "attempt", 1L));
  }

  @Test
  void onlyTheOwnerAndReadersSeeATask() {
    String id = alice.start("app.public");
    Client support = Client.of(b, "support");

    for (Client stranger :
        List.of(Client.of(b, "bob"), withTicket(Map.of("roles", List.of("guests"))), anonymous())) {
      for (String verb : List.of("get", "follow", "cancel")) {
        assertFails("no_such_task", () -> stranger.call("task." + verb, Map.of(), id));
      }
      assertFails("not_authorized", () -> stranger.call("realm.task.get", Map.of(), id));
      assertThat(stranger.call("task.list", Map.of()).toString()).doesNotContain(id);
    }
    assertThat(support.get(id)).containsEntry("owner", "alice");
    assertFails("not_authorized", () -> support.call("task.cancel", Map.of(), id));
    assertFails("not_authorized", () -> support.start("app.public"));
  }

  @Test
  void anAnonymousTaskIsFoundOnlyByItsId() {
    String id = anonymous().start("app.public");

    assertThat(anonymous().get(id)).containsEntry("state", "waiting");
    assertThat(anonymous().call("task.list", Map.of())).containsEntry("tasks", List.of());
    String named = alice.start("app.public");
    assertThat(worker.call("realm.task.list", Map.of()).toString())
        .contains(named)
        .doesNotContain(id);
    assertThat(operator.call("realm.task.list", Map.of(), "shop").toString()).contains(id);
  }

  @Test
  void aRevokedTicketEndsItsTasks() {
    String id = withTicket(Map.of()).start("app.revoked");
    String other = alice.start("app.revoked");
    admin.call("starling.ticket.revoke_all", "shop", "alice").join();

    assertThat(alice.awaitState(id, "failed").toString()).contains("was revoked");
    assertThat(alice.get(other)).containsEntry("state", "waiting");
  }

  @Test
  void aTaskFollowsItsUsersPermissionsAndNoNamesakeInheritsIt() throws Exception {
    Map<String, ?> carol =
        Map.of("username", "carol", "password", "secret", "groups", List.of("staff"));
    admin.call("starling.user.add", "shop", carol).join();
    BlockingQueue<Job> jobs = worker.serve("app.carol");
    Client owner = Client.of(a, "carol");
    String id = owner.start("app.carol");
    Job first = jobs.take();

    admin.call("starling.user.update", "shop", "carol", Map.of("groups", List.of())).join();
    await().until(first.call()::isInterrupted);
    assertFails("no_such_task", () -> owner.get(id));
    admin.call("starling.user.update", "shop", "carol", Map.of("groups", List.of("staff"))).join();
    Job second = jobs.take();

    admin.call("starling.user.delete", "shop", "carol").join();
    admin.call("starling.user.add", "shop", carol).join();
    await().until(second.call()::isInterrupted);
    assertFails("no_such_task", () -> Client.of(a, "carol").get(id));
  }

  @Test
  void aDynamicAuthorizerDecidesOnStartsAttemptsAndReads() {
    DECISIONS.put("app.allowed", true);
    backend.wamp().register("app.allowed", _ -> "done").join();

    user.awaitState(user.start("app.allowed", "x".repeat(100_000)), "completed");
    assertFails("not_authorized", () -> user.start("app.refused"));
    assertFails("no_such_task", () -> user.get(alice.start("app.allowed")));

    String id = (String) user.call("task.start", Map.of("delay", "1h"), "app.allowed").get("id");
    CompletableFuture<?> followed = user.follow(id, new ArrayList<>());
    DECISIONS.put("app.allowed", false);
    operator.call("realm.task.retry", Map.of(), "dynamic", id);
    await()
        .until(
            () ->
                operator
                    .call("realm.task.get", Map.of(), "dynamic", id)
                    .toString()
                    .contains("reason=not_authorized"));
    assertFails("no_such_task", () -> user.get(id));
    assertFails("no_such_task", followed::join);
    DECISIONS.put("app.allowed", true);
    assertThat(user.awaitState(id, "completed")).containsEntry("attempt", 1L);
  }

  @Test
  void aDynamicRefusalInterruptsARunningAttemptButAFailedCheckDoesNot() throws Exception {
    DECISIONS.put("app.member", true);
    BlockingQueue<Job> jobs = backend.serve("app.member");
    String id = user.start("app.member");
    Job first = jobs.take();
    Supplier<List<?>> unconfirmed =
        () ->
            (List<?>)
                backend
                    .call("session.reauthorize", Map.of("authid", "alice", "uri", "app.member"))
                    .get("unconfirmed");

    DECISIONS.put("app.member", "no decision");
    assertThat(unconfirmed.get()).hasSize(1);
    first.call().progressWithCheckpoint("one", 1);
    await()
        .until(
            () -> operator.call("realm.task.get", Map.of(), "dynamic", id),
            task -> task.get("output_count").equals(1L));

    DECISIONS.put("app.member", false);
    assertThat(unconfirmed.get()).isEmpty();
    await().until(first.call()::isInterrupted);

    DECISIONS.put("app.member", true);
    Job second = jobs.take();
    assertThat(second.details()).isEqualTo(Map.of("id", id, "attempt", 2L, "checkpoint", 1L));

    DECISIONS.put("app.member", false);
    admin.call("starling.group.add", "dynamic", Map.of("name", "changed")).join();
    await().until(second.call()::isInterrupted);
  }

  @Test
  void aDynamicAuthorizerDecidesOnListsAndCancellations() {
    DECISIONS.putAll(Map.of("app.shown", true, "app.hidden", true));
    String shown = user.start("app.shown");
    String hidden = user.start("app.hidden");

    DECISIONS.put("app.hidden", "no decision");
    assertFails("unavailable", () -> user.wamp().call("starling.task.list").join());
    DECISIONS.put("app.hidden", false);

    assertThat(user.call("task.list", Map.of()).toString()).contains(shown).doesNotContain(hidden);
    assertFails("no_such_task", () -> user.call("task.cancel", Map.of(), hidden));
    assertThat(operator.call("realm.task.get", Map.of(), "dynamic", hidden))
        .containsEntry("state", "waiting");
    assertThat(user.call("task.cancel", Map.of(), shown)).containsEntry("state", "canceled");
  }

  @Test
  void contractsApplyToEverythingExceptCheckpoints() throws Exception {
    admin
        .call(
            "starling.contract.load",
            "shop",
            """
            name: typed
            version: 1.0.0
            procedures:
              app.typed:
                arguments: {properties: {n: {type: integer}}, required: [n]}
                positional: [n]
                progress: {type: string}
            """)
        .join();
    admin
        .call("starling.validation.load", "shop", Map.of("uri", "app.typed", "mode", "enforce"))
        .join();
    assertFails("invalid_argument", () -> alice.start("app.typed", "one"));
    String id = alice.start("app.typed", 1);
    Job job = Client.of(a, "worker").serve("app.typed").take();

    job.call().progressWithCheckpoint("word", 1);
    job.call().progress(Payload.of(List.of(), Map.of("x_checkpoint", 2)));
    job.call().progress("word");
    job.call().progressWithCheckpoint(3, 3);

    assertThat(alice.awaitState(id, "failed")).containsEntry("output_count", 2L);
  }

  @Test
  void listsComeInPagesNewestFirst() {
    List<String> ids = Stream.generate(() -> alice.start("app.listed")).limit(3).toList();

    Map<String, Object> first =
        alice.call("task.list", Map.of("procedure", "app.listed", "limit", 2));
    Map<String, Object> last =
        Client.of(b, "alice")
            .call("task.list", Map.of("procedure", "app.listed", "after", first.get("next")));

    assertThat((List<?>) first.get("tasks"))
        .extracting("id")
        .containsExactly(ids.get(2), ids.get(1));
    assertThat((List<?>) last.get("tasks")).extracting("id").containsExactly(ids.get(0));
    assertThat(last).containsEntry("next", null);
  }

  @Test
  void badInputGetsAClearError() {
    assertFails("not_durable", () -> alice.start("other.procedure"));
    assertFails("invalid_uri", () -> alice.start("app..x"));
    assertFails("payload_size_exceeded", () -> alice.start("app.x", "x".repeat(1 << 20)));
    assertFails("no_such_task", () -> alice.get("nonsense"));
    assertFails("invalid_argument", () -> alice.call("task.start", Map.of(), "app.x", "no list"));
    assertFails(
        "invalid_argument",
        () -> alice.call("task.follow", Map.of("after", "x"), alice.start("app.x")));
    for (Map<String, ?> keywords :
        List.of(
            Map.of("dealy", 1),
            Map.of("delay", "366d"),
            Map.of("delay", "soon"),
            Map.of("key", ""))) {
      assertFails("invalid_argument", () -> alice.call("task.start", keywords, "app.x"));
    }
  }

  @Test
  void aRecreatedRealmHasNoTasks() {
    Supplier<Client> create =
        () -> {
          admin
              .call("starling.realm.create", Map.of("uri", "brief", "security_enabled", false))
              .join();
          admin.call("starling.policy.load", "brief", Client.POLICY).join();
          return new Client(a.join("brief", Authentication.anonymous()));
        };
    String id = create.get().start("app.x");
    admin
        .call(
            CallRequest.to("starling.realm.delete")
                .withArgs("brief")
                .withKwargs(Map.of("force", true)))
        .join();
    Client successor = create.get();

    assertFails("no_such_task", () -> successor.get(id));
    successor.awaitReason(successor.start("app.x"), "no_worker");
  }

  private static Client anonymous() {
    return new Client(b.join("shop", Authentication.anonymous()));
  }

  private static Client withTicket(Map<String, ?> keywords) {
    String ticket = (String) alice.call("ticket.issue", keywords).get("ticket");
    return new Client(a.join("shop", Authentication.ticket("alice", ticket)));
  }
}
