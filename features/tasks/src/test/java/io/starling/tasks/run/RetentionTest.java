package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.LogEntry;
import io.starling.tasks.state.LogEntry.Update;
import io.starling.tasks.state.Slot;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A policy's {@code keep} changes after its tasks have finished. */
@FullTier
class RetentionTest {

  private static final int STATE_VALUES_OF_PROTOCOL_8 = 13;

  private final SimulatedCluster cluster = new SimulatedCluster(1);

  @Test
  void aShorterKeepDeletesOnlyTheOlderFinishedTasksOfItsProcedureForGood() {
    cluster.startNodes(2);
    keep(BRIEF, 1_000);
    UUID other = finish(BRIEF, 10);
    UUID old = finish(KEPT, 10);
    Request.Start waiting = cluster.newTask(KEPT, "a", DAY.toMillis(), 10);
    cluster.ask(cluster.anyNode(), waiting);
    pass(20);
    UUID recent = finish(KEPT, 10);

    keep(KEPT, 15);
    pass(5);
    assertThat(cluster.nodes).allMatch(node -> node.tasks().log().table().find(old) == null);
    assertThat(get(recent)).contains("state=completed");
    pass(10);
    assertThat(get(recent)).contains("no_such_task");

    keep(KEPT, 10_000);
    restart();
    assertThat(List.of(get(old), get(recent))).allMatch(reply -> reply.contains("no_such_task"));
    assertThat(get(other)).contains("state=completed");
    assertThat(get(waiting.id())).contains("state=waiting");
  }

  @Test
  void aLongerKeepTakesOneCompaction() {
    cluster.startNodes(1);
    keep(KEPT, 15);
    UUID id = finish(KEPT, 10);

    keep(KEPT, 40);
    pass(35);

    assertThat(get(id)).contains("state=completed");
    assertThat(log().table().floor().round()).isOne();
    assertThat(log().coverage().ends().values()).allMatch(entries -> entries < 10);
    pass(5);
    assertThat(get(id)).contains("no_such_task");
  }

  @Test
  void theSlowClockOfAnEarlierRunnerShortensNothing() {
    UUID id = finishWithSlowClock();

    keep(KEPT, 30);
    pass(20);
    assertThat(get(id)).contains("state=completed");
    pass(10);
    assertThat(get(id)).contains("no_such_task");
  }

  @Test
  void aTaskOfAnOlderNodeKeepsItsExpiryUntilThePolicyChanges() {
    UUID id = finishWithSlowClock();
    rewriteAsOlderNode(id);
    restart();
    assertThat(get(id)).contains("state=completed");

    keep(KEPT, 1);
    pass(5);
    assertThat(get(id)).contains("no_such_task");
  }

  @Test
  void aFullRealmAppliesAKeepThatWasShortenedBeforeTheUpgrade() {
    cluster.startNodes(1);
    rewriteAsOlderNode(finish(KEPT, 400_000));
    keep(KEPT, 1);
    restart();
    Request.Start next = cluster.newTask(KEPT, "a", 0, 10);

    assertThat(cluster.ask(cluster.anyNode(), next).error()).isNotNull();
    pass(5);
    assertThat(cluster.ask(cluster.anyNode(), next).error()).isNull();
  }

  @Test
  void aChangeDuringACompactionLeavesNoTaskWithoutItsResult() {
    cluster.startNodes(2);
    UUID id = finish(KEPT, 300_000);
    TaskLog log = log();
    long input = log.table().find(id).part(Slot.INPUT).revision();
    keep(KEPT, 1_000);
    for (int millis = 0; log.table().find(id).part(Slot.INPUT).revision() == input; millis++) {
      assertThat(millis).as("the wait for a copy of the input").isLessThan(10_000);
      cluster.time.advance(1);
    }

    keep(KEPT, 1);
    pass(2);
    keep(KEPT, 1_000);

    assertThat(get(id)).contains("no_such_task");
  }

  @Test
  void aMinorityDeletesNothing() {
    cluster.startNodes(3);
    UUID id = finish(KEPT, 10);
    cluster.nodes.stream().skip(1).forEach(SimulatedNode::cutPower);

    keep(KEPT, 1);
    pass(20);
    keep(KEPT, 1_000);
    cluster.heal();

    assertThat(get(id)).contains("state=completed");
  }

  private UUID finishWithSlowClock() {
    cluster.startNodes(2);
    SimulatedNode runner = cluster.runner();
    cluster.nodes.forEach(node -> node.clockOffset = node == runner ? 0 : 2 * DAY.toMillis());
    UUID id = finish(KEPT, 10);
    runner.clockOffset = 2 * DAY.toMillis();
    return id;
  }

  private void rewriteAsOlderNode(UUID id) {
    Update update = new Update(0, log().table().find(id).state(), false, Slot.NONE, List.of());
    List<Object> values = new ArrayList<>(update.toValues());
    values.set(2, ((List<?>) values.get(2)).subList(0, STATE_VALUES_OF_PROTOCOL_8));
    log().put(((Update) LogEntry.from(new Fields(values))).state());
    pass(1);
  }

  private UUID finish(String procedure, int bytes) {
    cluster.application.worker = call -> call.complete("");
    Request.Start task = cluster.newTask(procedure, "a", 0, bytes);
    cluster.ask(cluster.anyNode(), task);
    cluster.runUntil("a result", () -> get(task.id()).contains("state=completed"));
    return task.id();
  }

  private void keep(String procedure, int seconds) {
    cluster.application.policies.put(
        procedure, new TaskPolicy(3, DAY, null, 4, Duration.ofSeconds(seconds), null));
  }

  private void restart() {
    cluster.nodes.forEach(SimulatedNode::cutPower);
    cluster.heal();
    pass(10);
  }

  private void pass(int seconds) {
    cluster.time.advance(seconds * 1_000L);
  }

  private TaskLog log() {
    return cluster.runner().tasks().log();
  }

  private String get(UUID id) {
    return cluster
        .ask(cluster.anyNode(), new Request.Get(id, Caller.OPERATOR, Request.Detail.OUTCOME))
        .toString();
  }
}
