package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.Subject;
import io.starling.router.policy.TaskPolicy;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedFolder;
import io.starling.tasks.run.SimulatedApplication.Call;
import io.starling.tasks.state.Caller;
import io.starling.testing.FullTier;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules that depend on time, order or room, in virtual time. */
class RealmTasksTest {

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;

  @Test
  void usersTakeTurnsAtABusyWorker() {
    cluster.startNodes(1);
    application.capacity = 0;
    List<UUID> ids = Stream.of("a", "a", "a", "a", "b", "b", "c").map(this::start).toList();
    application.worker = call -> cluster.time.after(450, () -> call.complete(""));
    application.capacity = 1;
    cluster.time.advance(10_000);

    assertThat(application.calls)
        .extracting(call -> ids.indexOf(call.assignment.task().id()))
        .containsExactly(0, 4, 6, 1, 5, 2, 3);
    assertThat(application.calls).allMatch(call -> call.assignment.task().attempt() == 1);
  }

  @Test
  void concurrencyHoldsForTheWholeCluster() {
    cluster.startNodes(3);
    List<UUID> ids = Stream.generate(() -> start("a")).limit(9).toList();
    cluster.time.advance(2_000);

    assertThat(application.open()).hasSize(4);
    assertThat(get(ids.getLast())).contains("reason=concurrency");
  }

  @Test
  void requestsThatTimeOutDoNotPileUpOnASlowLink() {
    cluster.startNodes(2);
    SimulatedNode other = cluster.nodes.get(1 - cluster.nodes.indexOf(cluster.runner()));
    cluster.ask(other, new Request.Summary());
    List<Runnable> backlog = new ArrayList<>();
    other.linkBacklog = backlog;
    for (int second = 0; second < 40; second++) {
      other.tasks().submit(cluster.newTask(KEPT, "a", 0, 10), _ -> {});
      cluster.time.advance(1_000);
    }
    assertThat(backlog).hasSizeBetween(10, 12);

    other.linkBacklog = null;
    backlog.forEach(Runnable::run);

    assertThat(cluster.ask(other, cluster.newTask(KEPT, "a", 0, 10)).error()).isNull();
  }

  @Test
  void aSilentWorkerLosesItsAttemptAndTheDeadlineEndsTheTask() {
    application.policies.put(
        KEPT, new TaskPolicy(99, Duration.ofSeconds(15), Duration.ofSeconds(10), 1, DAY, null));
    cluster.startNodes(1);
    UUID id = start("a");
    cluster.time.advance(17_000);

    assertThat(application.calls).hasSize(2).allMatch(call -> call.isOver);
    assertThat(get(id)).contains("deadline_exceeded");
    assertThat(application.losses).isEqualTo(Map.of("deadline_exceeded", 1L));
  }

  @Test
  @FullTier
  void aDelayedTaskSurvivesCompactionsAndRestartsAndBlocksNoEviction() {
    cluster.startNodes(2);
    application.worker = call -> call.complete("");
    Request.Start delayed = cluster.newTask(KEPT, "a", 200_000, 10);
    ask(delayed);
    for (int i = 0; i < 150; i++) {
      assertThat(ask(cluster.newTask(BRIEF, "user" + i, 0, 60_000)).error()).isNull();
      cluster.time.advance(1_000);
    }
    cluster.nodes.forEach(SimulatedNode::cutPower);
    cluster.heal();
    assertThat(get(delayed.id())).contains("reason=delayed");
    cluster.time.advance(70_000);

    assertThat(get(delayed.id())).contains("state=completed");
    assertThat(application.calls).as("no finished task runs again").hasSize(151);
    for (SimulatedNode node : cluster.nodes) {
      assertThat(node.tasks().log().table().all()).hasSize(1);
      assertThat(node.folder.disks().stream().mapToLong(SimulatedDisk::used).sum())
          .isLessThan(5 << 20);
      assertThat(node.budget().used()).isLessThan(2_000);
    }
  }

  @Test
  void anExpiredKeyStartsANewTask() {
    cluster.startNodes(2);
    application.worker = call -> call.complete("");
    Request.Start keyed = cluster.newTask(BRIEF, "a", 0, 10);
    for (int pause : new int[] {2_000, 20_000, 2_000}) {
      assertThat(ask(keyed).toString()).contains("created=true");
      cluster.time.advance(pause);
      assertThat(get(keyed.id())).contains("no_such_task");
    }
    assertThat(application.calls).hasSize(3);
  }

  @Test
  void aUserWhoFillsTheMemoryLeavesRoomForOthersAndLosesNothing() {
    cluster.memory = 256 << 10;
    cluster.startNodes(1);
    application.capacity = 0;
    long accepted = fill(10);
    start("other");
    application.capacity = 4;
    application.worker = call -> call.complete("");
    cluster.time.advance(30_000);

    assertThat(application.calls).hasSize((int) accepted + 1);
    assertThat(cluster.anyNode().tasks().reachedLimit()).hasValue("limits.memory-budget");
  }

  @Test
  void outputCannotTakeTheRoomOfOutcomes() {
    cluster.startNodes(1);
    fill(50_000);
    Call talkative = application.calls.get(0);
    Call quiet = application.calls.get(1);
    IntStream.range(0, 15)
        .forEach(_ -> talkative.signals.accept(new Signal.Progress(new byte[33_000], null)));
    quiet.complete("x".repeat(50_000));
    cluster.time.advance(2_000);

    assertThat(get(talkative.assignment.task().id())).contains("reason=no_room");
    assertThat(get(quiet.assignment.task().id())).contains("state=completed");
  }

  @Test
  void aLongStreamOfWordsEndsAsOnePart() {
    cluster.startNodes(1);
    UUID id = start("a");
    cluster.time.advance(1_000);
    for (int i = 0; i < 600; i++) {
      application.calls.getFirst().signals.accept(new Signal.Progress(new byte[12], new byte[4]));
      cluster.time.advance(20);
    }
    application.calls.getFirst().complete("");

    assertThat(get(id)).contains("output_count=600");
    assertThat(cluster.anyNode().tasks().log().table().find(id).parts())
        .as("input, output and outcome")
        .hasSize(3);
  }

  @Test
  void oneWrongClockEndsAndDeletesNothing() {
    cluster.startNodes(3);
    UUID id = start("a");
    for (SimulatedNode node : cluster.nodes) {
      node.clockOffset = DAY.multipliedBy(30).toMillis();
      cluster.time.advance(20_000);
      node.clockOffset = 0;
    }
    assertThat(get(id)).contains("state=running");
  }

  @Test
  void anIsolatedNodeFailsNoTaskThatTheOthersStillRun() {
    cluster.startNodes(3);
    UUID id = start("a");
    for (SimulatedNode node : cluster.nodes) {
      cluster.nodes.forEach(node::disconnect);
      node.clockOffset = DAY.multipliedBy(30).toMillis();
      cluster.time.advance(20_000);
      node.clockOffset = 0;
      cluster.heal();
      cluster.time.advance(10_000);
    }
    assertThat(get(id)).contains("state=running");
  }

  @Test
  void tasksWaitWhileTheirPolicyIsMissing() {
    cluster.startNodes(1);
    Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
    TaskPolicy policy = application.policies.remove(KEPT);
    ask(task);
    cluster.time.advance(2_000);
    assertThat(get(task.id())).contains("reason=no_policy");

    application.policies.put(KEPT, policy);
    cluster.time.advance(2_000);
    assertThat(get(task.id())).contains("state=running");
  }

  @Test
  void aFullDiskAcknowledgesNothingAndRecovers() {
    cluster.startNodes(1);
    start("a");
    Request.Start task = cluster.newTask(KEPT, "a", 0, 300_000);
    cluster.anyNode().folder.disks().forEach(disk -> disk.limit(disk.used()));
    assertThat(ask(task).error()).isEqualTo(WampUris.UNAVAILABLE);

    cluster.anyNode().folder.disks().forEach(disk -> disk.limit(Long.MAX_VALUE));
    assertThat(ask(task).error()).isNull();
    cluster.time.advance(2_000);
    assertThat(application.open()).hasSize(2);
  }

  @Test
  void aNewDiskIsNotReadyBeforeItHasHeardFromItsPeers() {
    cluster.startNodes(2);
    UUID id = start("a");
    SimulatedNode node = cluster.anyNode();
    node.cutPower();
    node.folder = new SimulatedFolder(cluster.random);
    node.expectsPeer = true;
    node.start();
    cluster.time.advance(5_000);
    assertThat(node.tasks().hasCaughtUp()).isFalse();

    cluster.heal();
    assertThat(node.tasks().log().table().find(id)).isNotNull();
  }

  @Test
  void aRunnerThatHasAcknowledgedATaskCanBackItUp() {
    SimulatedNode node = new SimulatedNode(cluster, 0);
    cluster.nodes.add(node);
    node.start();
    CompletableFuture<Boolean> wasLagging = new CompletableFuture<>();

    node.tasks()
        .submit(
            cluster.newTask(KEPT, "a", 0, 10), _ -> wasLagging.complete(node.tasks().isLagging()));
    cluster.runUntil("a reply", wasLagging::isDone);

    assertThat(wasLagging).isCompletedWithValue(false);
  }

  @Test
  void aDamagedEntryIsReplacedFromAnotherNode() throws IOException {
    assertThat(tasksAfterDamage(2)).isEqualTo(5);
    assertThat(application.losses).isEmpty();
  }

  /** Damages the middle of the runner's log while all nodes are down. */
  private int tasksAfterDamage(int nodes) throws IOException {
    cluster.startNodes(nodes);
    application.capacity = 0;
    IntStream.range(0, 5).forEach(_ -> ask(cluster.newTask(KEPT, "a", 0, 10_000)));
    cluster.nodes.forEach(SimulatedNode::stop);
    SimulatedDisk disk =
        cluster.nodes.stream()
            .map(node -> node.folder.open())
            .max(Comparator.comparingLong(SimulatedDisk::used))
            .orElseThrow();
    disk.flipBit(
        disk.list().stream().filter(name -> name.startsWith("log-")).findFirst().orElseThrow(),
        25_000,
        1);
    cluster.heal();
    application.capacity = 4;
    application.worker = call -> call.complete("");
    cluster.time.advance(60_000);
    return application.calls.size();
  }

  @Test
  void damageOnTheOnlyNodeIsListedAndEarlierTasksRun() throws IOException {
    assertThat(tasksAfterDamage(1)).isBetween(2, 4);
    Subject queue = new Subject(Uri.of("shop"), "task", "queue");
    assertThat(cluster.nodes.getFirst().tasks().log().damage(queue)).hasSize(1);
  }

  @Test
  void aRevocationRefusesAStartThatItHasOvertaken() {
    cluster.startNodes(2);
    Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
    application.revoked.add(task.mandate().caller());
    cluster.time.advance(5_000);

    assertThat(ask(task).error()).isEqualTo(WampUris.NOT_AUTHORIZED);
    start("b");
  }

  @Test
  void aRevocationIsKeptUntilNoTaskCanNeedIt() {
    cluster.startNodes(2);
    application.capacity = 0;
    SimulatedNode accepting = cluster.nodes.getFirst();
    Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
    Caller withoutTasks = cluster.newTask(KEPT, "b", 0, 10).mandate().caller();
    accepting.disconnect(cluster.nodes.getLast());
    assertThat(cluster.ask(accepting, task).error()).isNull();
    accepting.cutPower();
    application.revoked.addAll(List.of(task.mandate().caller(), withoutTasks));
    cluster.time.advance(150_000);
    assertThat(application.revoked).hasSize(2);

    cluster.nodes.getLast().cutPower();
    cluster.heal();
    application.capacity = 1;
    cluster.time.advance(150_000);

    assertThat(application.revoked).containsExactly(task.mandate().caller());
    assertThat(get(task.id())).contains("state=failed", "not_authorized");
    assertThat(ask(new Request.Retry(task.id())).toString()).contains("was revoked");
    cluster.time.advance(2_000);
    assertThat(application.calls).isEmpty();
  }

  private long fill(int bytes) {
    long accepted =
        Stream.generate(() -> ask(cluster.newTask(KEPT, "heavy", 0, bytes)))
            .takeWhile(reply -> reply.error() == null)
            .count();
    assertThat(application.losses).isEqualTo(Map.of("tasks_full", 1L));
    return accepted;
  }

  private UUID start(String user) {
    Request.Start task = cluster.newTask(KEPT, user, 0, 10);
    assertThat(ask(task).error()).isNull();
    return task.id();
  }

  private String get(UUID id) {
    return ask(new Request.Get(id, Caller.OPERATOR, Request.Detail.OUTCOME)).toString();
  }

  private Reply ask(Request request) {
    return cluster.ask(cluster.anyNode(), request);
  }
}
