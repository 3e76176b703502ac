package io.starling.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class BatchedCompletionsTest {

  private final ManualLoop loop = new ManualLoop();
  private final Queue<Runnable> threads = new ArrayDeque<>();
  private final List<Integer> done = new ArrayList<>();

  @Test
  void tasksOfOneTurnShareAThread() {
    Executor completions = new BatchedCompletions(loop, threads::add);
    List.of(1, 2, 3).forEach(number -> completions.execute(() -> done.add(number)));
    loop.run();
    completions.execute(() -> done.add(4));

    assertThat(done).isEmpty();
    assertThat(threads).hasSize(1);
    threads.remove().run();
    assertThat(done).containsExactly(1, 2, 3);

    loop.run();
    threads.forEach(Runnable::run);
    assertThat(done).containsExactly(1, 2, 3, 4);
  }

  @Test
  void everyTaskCanWaitForAllOthers() throws InterruptedException {
    int tasks = 100;
    Phaser started = new Phaser(tasks);
    CountDownLatch ended = new CountDownLatch(tasks);
    Executor completions = new BatchedCompletions(loop, Thread::startVirtualThread);
    for (int i = 0; i < tasks; i++) {
      completions.execute(
          () -> {
            started.arriveAndAwaitAdvance();
            ended.countDown();
          });
    }
    loop.run();

    assertThat(ended.await(60, SECONDS)).isTrue();
  }

  @Test
  void aTaskRunsWhileTheLoopShutsDown() {
    loop.ended = true;
    new BatchedCompletions(loop, threads::add).execute(() -> done.add(1));

    threads.remove().run();
    assertThat(done).containsExactly(1);
  }
}
