package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.attempt.Verdict.Cause;
import io.starling.kit.report.Status.State;
import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.wamp.message.WampUris;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What tasks add to the rules that they share with consumers. */
class FailedAttemptsTest {

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;

  @ParameterizedTest
  @CsvSource({"true, state=running", "false, attempts_exhausted"})
  void aTaskOutlastsAnyNumberOfDeploymentsWhileItsCheckpointAdvances(boolean advances, String end) {
    cluster.startNodes(1);
    application.worker =
        call -> {
          int number = application.calls.size();
          if (number < 20) {
            call.signals.accept(new Signal.Progress(null, new byte[advances ? number : 1]));
            call.end(Signal.Failed.of(Cause.DEPARTURE, WampUris.CANCELED, "it stopped"));
          }
        };

    UUID id = start();
    cluster.time.advance(10_000);

    assertThat(get(id)).contains(end);
  }

  @Test
  void theNextRunnerStillIsolatesSuspects() {
    application.policies.put(KEPT, new TaskPolicy(2, DAY, null, 4, DAY, null));
    cluster.startNodes(2);
    UUID poison = start();
    UUID healthy = start();
    for (int crash = 0; crash < 3; crash++) {
      cluster.time.advance(2_000);
      assertThat(application.open()).hasSize(2);
      application.open().forEach(SimulatedApplication.Call::crash);
    }
    application.capacity = 0;
    cluster.time.advance(2_000);

    cluster.runner().cutPower();
    cluster.heal();
    application.capacity = 4;
    cluster.time.advance(3_000);

    assertThat(application.open()).hasSize(1);
    assertThat(get(healthy)).contains("reason=isolation");
    application.open().getFirst().crash();
    cluster.time.advance(1_000);
    assertThat(get(poison)).contains("attempts_exhausted");
    assertThat(get(healthy)).contains("state=running");
  }

  @Test
  void aProcedureIsBlockedWhileItsAttemptsKeepFailingAndNoTaskCompletes() {
    application.policies.put(KEPT, new TaskPolicy(100, DAY, null, 4, DAY, null));
    cluster.startNodes(1);
    application.worker =
        call -> call.end(Signal.Failed.of(Cause.ERROR, WampUris.TIMEOUT, "no answer"));
    start();
    cluster.time.advance(2_000);
    assertThat(status().state()).isEqualTo(State.FLOWING);

    cluster.time.advance(20_000);
    assertThat(status().state()).isEqualTo(State.BLOCKED);
    assertThat(status().problem()).contains("attempts keep failing");

    Consumer<SimulatedApplication.Call> failing = application.worker;
    application.worker =
        call -> {
          application.worker = failing;
          call.complete("sent");
        };
    start();
    cluster.time.advance(20_000);
    assertThat(status().count(Phase.WAITING)).isEqualTo(1);
    assertThat(status().state()).isEqualTo(State.FLOWING);

    cluster.time.advance(60_000);
    assertThat(status().state()).isEqualTo(State.BLOCKED);
  }

  @Test
  void aHangingAttemptDoesNotHideThatMostTasksKeepFailing() {
    application.policies.put(KEPT, new TaskPolicy(100, DAY, null, 4, DAY, null));
    cluster.startNodes(1);
    application.worker = _ -> {};
    start();
    cluster.time.advance(1_000);
    application.worker =
        call -> call.end(Signal.Failed.of(Cause.ERROR, WampUris.TIMEOUT, "no answer"));
    start();
    cluster.time.advance(20_000);
    assertThat(status().state()).isEqualTo(State.FLOWING);

    start();
    cluster.time.advance(20_000);

    assertThat(status().count(Phase.RUNNING)).isEqualTo(1);
    assertThat(status().state()).isEqualTo(State.BLOCKED);
  }

  private Census.Row status() {
    return cluster.runner().tasks().census().procedures().get(KEPT);
  }

  private UUID start() {
    Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
    assertThat(cluster.ask(cluster.anyNode(), task).error()).isNull();
    return task.id();
  }

  private String get(UUID id) {
    return cluster
        .ask(cluster.anyNode(), new Request.Get(id, Caller.OPERATOR, Request.Detail.OUTCOME))
        .toString();
  }
}
