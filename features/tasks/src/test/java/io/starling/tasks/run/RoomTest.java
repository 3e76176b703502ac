package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.MemoryHolder;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tasks that are small when they are accepted, and grow when they run. */
@FullTier
class RoomTest {

  private static final String LARGE = "x".repeat(20_000);

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;

  @Test
  void aUserWithLargeResultsWaitsWhileOthersContinue() {
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(3, DAY, null, 1, DAY, null));
    UUID last = queue(KEPT, 100);
    Request.Start other = cluster.newTask(KEPT, "other", 20_000, 10);
    cluster.ask(cluster.anyNode(), other);
    application.worker = call -> call.complete(LARGE);
    run(30_000);

    assertThat(storedBytes()).isLessThan(cluster.settings.realmSize());
    assertThat(get(last)).contains("reason=no_room");
    assertThat(get(other.id())).contains("state=completed");
  }

  @Test
  void tasksContinueWhenOlderResultsExpire() {
    cluster.startNodes(1);
    // Too much is kept for an ordinary compaction.
    cluster.ask(cluster.anyNode(), cluster.newTask(KEPT, "other", DAY.toMillis(), 720_000));
    queue(BRIEF, 100);
    application.worker =
        call -> {
          call.signals.accept(new Signal.Progress(new byte[20_000], null));
          call.complete("");
        };
    run(200_000);

    assertThat(application.calls).hasSize(100);
    assertThat(application.losses).isEmpty();
  }

  @Test
  void theResultsOfRunningTasksAreBoundedToo() {
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(3, DAY, null, 150, DAY, null));
    UUID last = queue(KEPT, 150);
    run(10_000);
    application.open().forEach(call -> call.complete(LARGE));
    run(10_000);

    assertThat(storedBytes()).isLessThan(cluster.settings.realmSize());
    assertThat(get(last)).contains("reason=no_room");
    assertThat(application.losses).isEmpty();
  }

  @Test
  void oneUsersTasksOutputAndResultsLeaveRoomForOthers() {
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(1, DAY, null, 150, DAY, null));
    fill(5_000);
    run(10_000);

    application.open().stream()
        .limit(30)
        .forEach(call -> call.signals.accept(new Signal.Progress(new byte[33_000], null)));
    application.open().forEach(call -> call.complete(LARGE));
    run(10_000);

    assertThatAnotherUsersTaskCompletes();
    assertThat(application.losses).containsOnlyKeys("tasks_full");
  }

  @Test
  void theOutputOfAFullBacklogStaysWithinTheMemoryShare() {
    cluster.memory = 512 << 10;
    cluster.startNodes(1);
    application.worker = RoomTest::completeWithOutput;
    fill(10);

    run(60_000);

    assertThat(cluster.anyNode().budget().used())
        .isLessThan(cluster.anyNode().budget().limit(MemoryHolder.TASKS));
    assertThatAnotherUsersTaskCompletes();
  }

  @Test
  void aUserWithOutputGetsOnlyABacklogThatCanFinish() {
    cluster.memory = 512 << 10;
    cluster.startNodes(1);
    application.worker = RoomTest::completeWithOutput;
    queue(KEPT, 1);
    run(1_000);
    int accepted = fill(10);

    run(60_000);

    assertThat(application.calls).hasSize(1 + accepted);
    assertThatAnotherUsersTaskCompletes();
  }

  @Test
  @LongTier
  void finishedTasksArePackedIntoLittleMemory() {
    cluster.settings = new TaskSettings(1 << 30, 1 << 20, 1 << 20, 1 << 20);
    cluster.memory = 256 << 10;
    cluster.startNodes(1);
    application.worker = call -> call.complete("");

    assertThat(fillWithFinishedTasks()).isGreaterThan(1100);
    assertThatAnotherUsersTaskCompletes();
  }

  @Test
  void retriedTasksStayWithinTheMemoryShareAndRun() {
    cluster.memory = 128 << 10;
    cluster.startNodes(1);
    application.worker = call -> call.end(new Signal.Invalid(WampUris.INVALID_ARGUMENT, ""));
    fillWithFinishedTasks();
    SimulatedNode node = cluster.anyNode();

    long retried =
        application.calls.stream()
            .map(call -> cluster.ask(node, new Request.Retry(call.assignment.task().id())))
            .takeWhile(reply -> reply.error() == null)
            .count();

    assertThat(node.budget().used()).isLessThan(node.budget().limit(MemoryHolder.TASKS));
    application.worker = RoomTest::completeWithOutput;
    run(5_000);
    assertThat(node.tasks().counters().ended()).containsEntry(Phase.COMPLETED, retried);
  }

  @Test
  void theOutputOfLostAttemptsCannotFillTheHeap() {
    cluster.memory = 256 << 10;
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(1_000, DAY, null, 4, DAY, null));
    UUID last = queue(KEPT, 150);
    application.worker =
        call -> {
          call.signals.accept(new Signal.Progress(new byte[1], null));
          call.crash();
        };
    run(600_000);

    assertThat(cluster.anyNode().budget().used()).isLessThan(cluster.memory);
    assertThat(get(last)).contains("reason=no_room");
  }

  @Test
  void simultaneousResultsStayWithinTheMemoryShareAndAllTasksComplete() {
    runMany(BRIEF);
    application.worker = call -> call.complete(LARGE);
    application.open().forEach(application.worker);
    assertThatTheShareHolds();

    run(60_000);
    assertThat(cluster.anyNode().tasks().counters().ended())
        .isEqualTo(Map.of(Phase.COMPLETED, 40L));
    assertThat(application.losses).isEmpty();
  }

  @Test
  void simultaneousOutputStaysWithinTheMemoryShareAndUsesNoAttempt() {
    runMany(KEPT);
    application
        .open()
        .forEach(call -> call.signals.accept(new Signal.Progress(new byte[20_000], null)));
    assertThatTheShareHolds();

    run(500);
    assertThat(application.losses).isEmpty();
  }

  @Test
  void theLatestItemsOfSlowStreamsStayWithinTheMemoryShare() {
    runMany(KEPT);
    for (int round = 0; round < 4; round++) {
      for (SimulatedApplication.Call call : application.open()) {
        call.signals.accept(new Signal.Progress(new byte[2_000], null));
        run(100);
        assertThatTheShareHolds();
      }
    }
    assertThat(application.calls).as("no stream is interrupted").allMatch(call -> !call.isOver);
  }

  @Test
  void theIndexOfRunningAttemptsStaysWithinTheMemoryShare() {
    cluster.memory = 512 << 10;
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(1, DAY, null, 40, DAY, null));
    fill(10);
    for (int word = 0; word < 100; word++) {
      run(100);
      application
          .open()
          .forEach(call -> call.signals.accept(new Signal.Progress(new byte[1], null)));
      assertThat(cluster.anyNode().tasks().log().table().usage().memory())
          .isLessThan(cluster.anyNode().budget().limit(MemoryHolder.TASKS));
    }
    assertThat(application.losses).containsOnlyKeys("tasks_full");
  }

  /** Runs as many of 40 tasks as fit into a small budget. Each has a single attempt. */
  private void runMany(String procedure) {
    cluster.memory = 512 << 10;
    cluster.startNodes(1);
    Duration keep = application.policies.get(procedure).keep();
    application.policies.put(procedure, new TaskPolicy(1, DAY, null, 40, keep, null));
    queue(procedure, 40);
    run(5_000);
    assertThat(application.open()).hasSizeGreaterThan(10);
  }

  private void assertThatTheShareHolds() {
    assertThat(cluster.anyNode().budget().used()).isLessThanOrEqualTo(cluster.memory / 2);
  }

  @Test
  void outputWaitsForFreeDiskSpace() {
    cluster.startNodes(1);
    application.policies.put(KEPT, new TaskPolicy(1, DAY, null, 1, DAY, null));
    UUID id = queue(KEPT, 1);
    run(1_000);
    cluster.anyNode().freeSpace = 0;
    application.calls.getFirst().signals.accept(new Signal.Progress(new byte[1], null));
    run(5_000);
    assertThat(get(id)).contains("reason=no_room");

    cluster.anyNode().freeSpace = cluster.settings.spaceLeft() - 1;
    run(5_000);
    assertThat(get(id)).contains("state=running");
  }

  @Test
  void aRunnerWithoutRoomResignsAndRefusesNoTask() {
    cluster.startNodes(3);
    queue(KEPT, 1);
    SimulatedNode first = cluster.runner();
    first.freeSpace = 0;
    assertThat(cluster.ask(first, cluster.newTask(KEPT, "user", 0, 1)).error()).isNull();

    SimulatedNode second = cluster.runner();
    second.freeSpace = 0;
    assertThat(cluster.ask(first, cluster.newTask(KEPT, "user", 0, 1)).error()).isNull();
    assertThat(cluster.runner()).isNotIn(first, second);
  }

  @Test
  void theRunnerStaysWhileNoOtherDiskIsClearlyAboveTheLimit() {
    cluster.startNodes(3);
    UUID id = queue(KEPT, 1);
    SimulatedNode runner = cluster.runner();
    SimulatedNode other = cluster.nodes.stream().filter(it -> it != runner).findAny().orElseThrow();
    long limit = cluster.settings.spaceLeft();
    cluster.nodes.stream().filter(it -> it != runner).forEach(it -> it.freeSpace = 0);
    run(2_000);
    runner.freeSpace = 0;
    for (int i = 0; i < 4; i++) {
      other.freeSpace = limit - i % 2;
      run(5_000);
      assertThat(cluster.nodes).filteredOn(SimulatedNode::isRunner).containsExactly(runner);
    }

    runner.cutPower();
    assertThat(cluster.runner().freeSpace).isLessThan(limit);
    assertThat(get(id)).contains("state=");
  }

  @Test
  void oneFullDiskDoesNotStopTheCluster() {
    cluster.startNodes(3);
    queue(KEPT, 1);
    for (SimulatedNode full : cluster.nodes) {
      full.folder.disks().forEach(disk -> disk.limit(disk.used()));
      Request.Start task = cluster.newTask(KEPT, "user" + cluster.nodes.indexOf(full), 0, 200_000);
      cluster.runUntil("a start", () -> cluster.ask(cluster.anyNode(), task).error() == null);
      full.folder.disks().forEach(disk -> disk.limit(Long.MAX_VALUE));
      cluster.time.advance(20_000);
    }
  }

  private static void completeWithOutput(SimulatedApplication.Call call) {
    call.signals.accept(new Signal.Progress(new byte[1], null));
    call.complete("");
  }

  private void assertThatAnotherUsersTaskCompletes() {
    application.worker = RoomTest::completeWithOutput;
    Request.Start other = cluster.newTask(KEPT, "other", 0, 10);
    assertThat(cluster.ask(cluster.anyNode(), other).error()).isNull();
    run(5_000);
    assertThat(get(other.id())).contains("state=completed");
  }

  /** Starts tasks without a worker until one is refused, and returns how many were accepted. */
  private int fill(int bytes) {
    application.capacity = 0;
    int accepted = 0;
    while (cluster.ask(cluster.anyNode(), cluster.newTask(KEPT, "heavy", 0, bytes)).error()
        == null) {
      accepted++;
    }
    return accepted;
  }

  private int fillWithFinishedTasks() {
    int finished = 0;
    for (int accepted = fill(10); accepted > 0; accepted = fill(10)) {
      finished += accepted;
      run(10_000);
    }
    return finished;
  }

  /** Starts tasks while there is no worker, and returns the last one. */
  private UUID queue(String procedure, int count) {
    application.capacity = 0;
    UUID last = null;
    for (int i = 0; i < count; i++) {
      Request.Start task = cluster.newTask(procedure, "heavy", 0, 10);
      assertThat(cluster.ask(cluster.anyNode(), task).error()).isNull();
      last = task.id();
    }
    return last;
  }

  private void run(long millis) {
    application.capacity = Integer.MAX_VALUE;
    cluster.time.advance(millis);
  }

  private long storedBytes() {
    return cluster.anyNode().tasks().log().table().usage().disk();
  }

  private String get(UUID id) {
    return cluster
        .ask(cluster.anyNode(), new Request.Get(id, Caller.OPERATOR, Request.Detail.OUTCOME))
        .toString();
  }
}
