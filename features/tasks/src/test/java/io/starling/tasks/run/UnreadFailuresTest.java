package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.tasks.state.Caller;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failed task that no client has read outlives its policy's {@code keep}. */
class UnreadFailuresTest {

  private final SimulatedCluster cluster = new SimulatedCluster(1);

  @BeforeEach
  void letWorkersFail() {
    cluster.application.worker = call -> call.fail(Uri.of("app.error"));
  }

  @Test
  void anUnreadFailureIsKeptForFourteenDaysAndAReadOneForOne() {
    cluster.startNodes(2);
    UUID unread = run(cluster.newTask(KEPT, "a", 0, 10));
    UUID read = run(cluster.newTask(KEPT, "a", 0, 10));
    markRead(read);

    skip(Duration.ofDays(13));
    assertThat(get(unread)).contains("state=failed");
    assertThat(get(read)).contains("no_such_task");

    skip(DAY);
    assertThat(get(unread)).contains("no_such_task");
    assertThat(cluster.runner().tasks().log().table().all()).isEmpty();
  }

  @Test
  void aClientThatReadsAFailureLateHasTimeToRetryIt() {
    cluster.startNodes(1);
    UUID id = run(cluster.newTask(KEPT, "a", 0, 10));
    skip(Duration.ofDays(3));
    markRead(id);

    skip(Duration.ofHours(23));
    assertThat(get(id)).contains("state=failed");
    skip(Duration.ofHours(1));
    assertThat(get(id)).contains("no_such_task");
  }

  @Test
  void anUnreadFailureBlocksItsKeyOnlyForThePolicysTime() {
    cluster.startNodes(1);
    Request.Start nightly = cluster.newTask(KEPT, "a", 0, 10);
    run(nightly);
    assertThat(ask(nightly).toString()).contains("created=false");

    skip(DAY);
    assertThat(ask(nightly).toString()).contains("created=true");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"disk, 65536, 5000", "memory, 96, 10"})
  void unreadFailuresMakeRoomBeforeATaskIsRefused(String scarce, long memoryKib, int taskBytes) {
    cluster.memory = memoryKib << 10;
    cluster.startNodes(1);
    int count = 600;
    for (int i = 0; i < count; i++) {
      run(cluster.newTask(BRIEF, "a", 0, taskBytes));
    }

    assertThat(cluster.runner().tasks().log().table().all().size()).isLessThan(count / 2);
    assertThat(cluster.application.losses).doesNotContainKey("tasks_full");
  }

  private UUID run(Request.Start task) {
    assertThat(ask(task).error()).isNull();
    cluster.time.advance(500);
    return task.id();
  }

  private void markRead(UUID id) {
    get(id);
    long failedAt = cluster.runner().tasks().log().table().find(id).state().updated();
    assertThat(ask(new Request.MarkRead(id, failedAt)).value()).isEqualTo(true);
  }

  /** Moves all clocks, and leaves time for a compaction. */
  private void skip(Duration time) {
    cluster.nodes.forEach(node -> node.clockOffset += time.toMillis());
    cluster.time.advance(10_000);
  }

  private String get(UUID id) {
    return ask(new Request.Get(id, Caller.OPERATOR, Request.Detail.OUTCOME)).toString();
  }

  private Reply ask(Request request) {
    return cluster.ask(cluster.anyNode(), request);
  }
}
