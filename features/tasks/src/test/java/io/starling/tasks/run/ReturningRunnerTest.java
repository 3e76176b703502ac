package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.tasks.state.Caller;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node returns with outdated tasks, or with entries that no other node has. */
class ReturningRunnerTest {

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;
  private final Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
  private final Request get = new Request.Get(task.id(), Caller.OPERATOR, Request.Detail.OUTCOME);

  private enum Ending {
    RESULT,
    ERROR,
    CANCEL
  }

  @ParameterizedTest
  @EnumSource
  void anOutcomeThatNoClientHasSeenReplacesNoOtherOutcome(Ending seen) {
    cluster.startNodes(3);
    for (Ending unseen : Ending.values()) {
      Request.Start started = cluster.newTask(KEPT, "a", 0, 10);
      Request read = new Request.Get(started.id(), Caller.OPERATOR, Request.Detail.OUTCOME);
      SimulatedNode crashing = run(started);
      crashing.silence();
      end(crashing, started, unseen);
      crashing.tasks().submit(read, _ -> {});
      crash(crashing);
      end(cluster.runner(), started, seen);
      String first = show(cluster.runner(), read);

      crashing.start();
      cluster.time.advance(2_000);
      heal();

      assertThat(show(crashing, read)).as("after an unseen %s", unseen).isEqualTo(first);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartitionChangesAnOutcomeOnlyIfBothSidesHaveShownOne(boolean isResultSeen) {
    cluster.startNodes(3);
    SimulatedNode isolated = run(task);
    SimulatedNode other = cluster.nodes.get(cluster.nodes.indexOf(isolated) == 0 ? 1 : 0);
    cluster.nodes.forEach(isolated::disconnect);
    end(isolated, task, Ending.RESULT);
    if (isResultSeen) {
      show(isolated, get);
    }
    assertThat(show(other, new Request.Cancel(task.id(), Caller.OPERATOR))).contains("canceled");

    heal();

    assertThat(show(other, get)).contains(isResultSeen ? "state=completed" : "state=canceled");
    assertThat(show(other, get).contains("conflict=true")).isEqualTo(isResultSeen);
  }

  @Test
  void theRetryOfAnUnseenFailureReplacesNoResult() {
    cluster.startNodes(3);
    SimulatedNode crashing = run(task);
    crashing.silence();
    end(crashing, task, Ending.ERROR);
    crashing.tasks().submit(new Request.Retry(task.id()), _ -> {});
    crash(crashing);

    assertThatAResultOutlastsTheReturn();
  }

  @Test
  void anUnacknowledgedStartDuringACompactionReplacesNoResult() {
    cluster.startNodes(3);
    SimulatedNode crashing = run(cluster.newTask(BRIEF, "a", 0, 10));
    application.calls.getLast().complete("");
    cluster.time.advance(500);
    // The task expires, and its compaction writes nothing but a floor.
    crashing.silenceWhen(() -> !crashing.tasks().log().isCommitted());
    cluster.runUntil("a floor", () -> crashing.tasks().log().table().floor().round() > 0);
    crashing.tasks().submit(task, _ -> {});
    crash(crashing);

    assertThatAResultOutlastsTheReturn();
  }

  @Test
  void unreplicatedOutputRepeatsNoAttemptNumber() {
    cluster.startNodes(3);
    SimulatedNode crashing = run(task);
    crashing.silence();
    for (int i = 0; i < 10; i++) {
      application.calls.getLast().signals.accept(new Signal.Progress(new byte[40_000], null));
    }
    crash(crashing);
    application.capacity = 0;
    application.calls.getLast().crash();
    heal();

    application.capacity = 9;
    cluster.time.advance(2_000);

    assertThat(application.calls)
        .extracting(call -> call.assignment.task().attempt())
        .containsExactly(1, 2, 3);
  }

  private void assertThatAResultOutlastsTheReturn() {
    end(run(task), task, Ending.RESULT);
    String first = show(cluster.runner(), get);
    heal();
    assertThat(show(cluster.runner(), get)).isEqualTo(first).contains("state=completed");
  }

  /** Starts a task, and returns its runner once a worker has it. */
  private SimulatedNode run(Request.Start start) {
    show(cluster.runner(), start);
    cluster.time.advance(2_000);
    return cluster.runner();
  }

  private void end(SimulatedNode runner, Request.Start started, Ending ending) {
    switch (ending) {
      case RESULT -> application.calls.getLast().complete("result " + application.calls.size());
      case ERROR -> application.calls.getLast().fail(Uri.of("app.error"));
      case CANCEL ->
          runner.tasks().submit(new Request.Cancel(started.id(), Caller.OPERATOR), _ -> {});
    }
    cluster.time.advance(500);
  }

  private void crash(SimulatedNode node) {
    cluster.time.advance(500);
    node.cutPower();
    cluster.time.advance(5_000);
  }

  private void heal() {
    cluster.heal();
    cluster.time.advance(5_000);
  }

  private String show(SimulatedNode node, Request request) {
    Reply reply = cluster.ask(node, request);
    assertThat(reply.error()).isNull();
    String result =
        ((Map<?, ?>) reply.value()).get("result") instanceof Map<?, ?> payload
            ? new String((byte[]) payload.get(Reply.PAYLOAD), UTF_8)
            : "";
    return reply.toString().replaceAll("\\[B@\\w+", result);
  }

  @Test
  void aRunnerThatIsFencedDuringACommitCallsNoWorkerUntilThatEnds() {
    cluster.startNodes(3);
    SimulatedNode runner = cluster.runner();
    show(runner, cluster.newTask(KEPT, "a", 1_000, 10));
    runner.silence();
    cluster.time.advance(1_500);

    runner.isFenced = true;
    cluster.nodes.forEach(runner::disconnect);
    cluster.nodes.stream().filter(node -> node != runner).forEach(SimulatedNode::cutPower);
    cluster.time.advance(5_000);
    assertThat(application.calls).isEmpty();

    runner.isFenced = false;
    cluster.time.advance(1_000);
    assertThat(application.calls)
        .extracting(call -> call.assignment.task().attempt())
        .containsExactly(1);
  }

  /** A node that starts alone becomes a runner. */
  @Test
  void itRunsNoTaskThatWasCanceledInItsAbsence() {
    for (int seed = 0; seed < 30; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed);
      cluster.application.capacity = 0;
      cluster.startNodes(3);
      SimulatedNode absent = cluster.nodes.get(seed % 3);
      SimulatedNode present = cluster.nodes.get((seed + 1) % 3);
      Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
      assertThat(cluster.ask(present, task).error()).isNull();
      absent.cutPower();
      assertThat(cluster.ask(present, new Request.Cancel(task.id(), Caller.OPERATOR)).error())
          .isNull();
      absent.start();
      cluster.time.advance(2_000);

      cluster.heal();
      cluster.application.capacity = 1;
      Reply seen =
          cluster.ask(absent, new Request.Get(task.id(), Caller.OPERATOR, Request.Detail.OUTCOME));
      cluster.time.advance(5_000);

      assertThat(cluster.application.calls).as("seed %d", seed).isEmpty();
      assertThat(seen.toString()).as("seed %d", seed).contains("state=canceled");
    }
  }
}
