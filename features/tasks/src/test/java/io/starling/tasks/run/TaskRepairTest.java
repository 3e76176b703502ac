package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.TimeRange;
import io.starling.tasks.state.Caller;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator's changes of many tasks, in virtual time. */
@FullTier
class TaskRepairTest {

  private static final Uri FAILURE = Uri.of("app.error");

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;

  @Test
  void aRetryOfAllTakesEachFailedTaskOnceAndInOrder() {
    cluster.startNodes(3);
    List<UUID> failed = fail("a", 300);
    UUID delayed = start("a", 600_000);
    UUID canceled = start("a", 600_000);
    ask(new Request.Cancel(canceled, Caller.OPERATOR));
    application.calls.clear();

    assertThat(repair(Remedy.RETRY, Selection.ALL))
        .isEqualTo("{retried=300, skipped={}, next=null}");
    cluster.time.advance(20_000);

    assertThat(application.calls).extracting(call -> call.assignment.task().id()).isEqualTo(failed);
    assertThat(get(delayed)).contains("reason=delayed");
    assertThat(get(canceled)).contains("state=canceled");
    assertThat(repair(Remedy.RETRY, inState("canceled"))).contains("retried=1,");
  }

  @Test
  void aPeriodSelectsFinishedTasksByTheirEnd() {
    cluster.startNodes(2);
    UUID late = start("a", 5_000);
    UUID early = fail("a", 1).getFirst();
    Selection since =
        Selection.ALL.within(new TimeRange(cluster.time.millis(), Long.MAX_VALUE), false);
    cluster.time.advance(6_000);

    for (SimulatedNode node : cluster.nodes) {
      assertThat(cluster.ask(node, new Request.Search(Caller.OPERATOR, since, 9, "")).toString())
          .contains(TaskIds.text(late))
          .doesNotContain(TaskIds.text(early));
    }
    assertThat(repair(Remedy.DELETE, since)).contains("deleted=1,");
    assertThat(get(early)).contains("state=failed");
  }

  @Test
  void cancelingABacklogStartsNoneOfItsTasks() {
    cluster.startNodes(2);
    startMany("a", 600);
    cluster.time.advance(1_000);

    assertThat(repair(Remedy.DELETE, Selection.ALL)).contains("deleted=0,");
    assertThat(repair(Remedy.CANCEL, Selection.ALL)).contains("canceled=600,");
    assertThat(application.calls).hasSize(4).allMatch(call -> call.isOver);
  }

  @Test
  void aTaskThatCanNeverRunIsSkippedAndKeepsItsError() {
    cluster.startNodes(1);
    UUID revoked = fail("a", 1).getFirst();
    fail("b", 2);
    application.revoked.add(cluster.newTask(KEPT, "a", 0, 0).mandate().caller());

    assertThat(repair(Remedy.RETRY, Selection.ALL))
        .contains("retried=2,", "delete the task", "=1}");
    assertThat(get(revoked)).contains("app.error");
  }

  @Test
  void aRepairContinuesAtItsCursorAfterThePageOrItsRunnerHasEnded() {
    cluster.startNodes(3);
    List<String> ids = fail("a", 600).stream().map(TaskIds::text).toList();
    application.calls.clear();
    application.capacity = 0;
    SimulatedNode runner = cluster.runner();
    cluster.nodes.stream().filter(node -> node != runner).findFirst().orElseThrow().silence();

    Map<?, ?> first =
        (Map<?, ?>)
            cluster.ask(runner, new Request.Repair(Remedy.RETRY, Selection.ALL, "")).value();
    assertThat((String) first.get("next")).as("an id can be a secret").doesNotContain(ids);
    cluster.nodes.forEach(SimulatedNode::cutPower);
    cluster.heal();
    application.capacity = 4;
    cluster.time.advance(20_000);
    ask(new Request.Repair(Remedy.RETRY, Selection.ALL, (String) first.get("next")));
    cluster.time.advance(20_000);

    assertThat(application.calls)
        .extracting(call -> call.assignment.task().id())
        .hasSize(600)
        .doesNotHaveDuplicates();
  }

  @Test
  void deletedTasksFreeTheirKeysAndTheirRoom() {
    cluster.startNodes(2);
    Request.Start keyed = cluster.newTask(KEPT, "a", 0, 10);
    ask(keyed);
    assertThat(ask(new Request.Delete(keyed.id())).toString()).contains("cancel it first");
    ask(new Request.Cancel(keyed.id(), Caller.OPERATOR));
    fail("a", 5);

    assertThat(repair(Remedy.DELETE, Selection.ALL)).contains("deleted=6,");
    assertThat(ask(keyed).toString()).contains("created=true");
    cluster.nodes.forEach(SimulatedNode::cutPower);
    cluster.heal();
    cluster.time.advance(20_000);

    assertThat(cluster.nodes)
        .allSatisfy(node -> assertThat(node.tasks().log().table().all()).hasSize(1));
  }

  @Test
  void aDeletedTaskStaysDeletedIfTheOtherSideOfAPartitionWritesItLater() {
    cluster.startNodes(2);
    UUID id = fail("a", 1).getFirst();
    startMany("b", 9); // Keeps the share of deleted tasks too small for a compaction.
    get(id);
    SimulatedNode other = cluster.nodes.getLast();
    Request read = new Request.MarkRead(id, other.tasks().log().table().find(id).state().updated());
    cluster.time.advance(2_000);
    other.disconnect(cluster.nodes.getFirst());

    assertThat(cluster.ask(cluster.nodes.getFirst(), new Request.Delete(id)).error()).isNull();
    cluster.ask(other, cluster.newTask(KEPT, "b", 0, 10));
    assertThat(cluster.ask(other, read).value()).isEqualTo(true);
    cluster.heal();
    cluster.time.advance(10_000);

    assertThat(get(id)).contains("no_such_task");
  }

  private List<UUID> fail(String user, int count) {
    application.worker = call -> call.fail(FAILURE);
    int expected = application.calls.size() + count;
    List<UUID> ids = startMany(user, count);
    cluster.runUntil("the tasks have run", () -> application.calls.size() >= expected);
    cluster.time.advance(500);
    return ids;
  }

  private List<UUID> startMany(String user, int count) {
    List<Request.Start> tasks =
        Stream.generate(() -> cluster.newTask(KEPT, user, 0, 10)).limit(count).toList();
    List<Reply> replies = new ArrayList<>();
    tasks.forEach(task -> cluster.runner().tasks().submit(task, replies::add));
    cluster.runUntil("the tasks are stored", () -> replies.size() == count);
    return tasks.stream().map(Request.Start::id).toList();
  }

  private UUID start(String user, long delayMillis) {
    Request.Start task = cluster.newTask(KEPT, user, delayMillis, 10);
    assertThat(ask(task).error()).isNull();
    return task.id();
  }

  private static Selection inState(String state) {
    return new Selection("", state, "", TimeRange.ALL, false);
  }

  private String repair(Remedy remedy, Selection selection) {
    return ask(new Request.Repair(remedy, selection, "")).value().toString();
  }

  private String get(UUID id) {
    return ask(new Request.Get(id, Caller.OPERATOR, Request.Detail.ERROR_URI)).toString();
  }

  private Reply ask(Request request) {
    return cluster.ask(cluster.anyNode(), request);
  }
}
