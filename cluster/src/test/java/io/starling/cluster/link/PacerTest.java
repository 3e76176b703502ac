package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PacerTest {

  private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
  private final AtomicInteger runs = new AtomicInteger();

  @AfterEach
  void stop() {
    thread.shutdownNow();
  }

  private void requestTenTimes(Duration pause) {
    Pacer pacer =
        new Pacer(
            thread,
            () -> {
              runs.incrementAndGet();
              return pause.toNanos();
            });
    for (int i = 0; i < 10; i++) {
      pacer.request();
    }
  }

  @Test
  void theFirstRequestRunsAtOnceAndTheOthersShareOneRun() {
    requestTenTimes(Duration.ofHours(1));

    assertThat(runs).hasValue(1);
    assertThat(thread.getQueue()).hasSize(1);
    thread.getQueue().element().run();
    assertThat(runs).hasValue(2);
  }

  @Test
  void withoutAPauseEveryRequestRunsAtOnce() {
    requestTenTimes(Duration.ZERO);

    assertThat(runs).hasValue(10);
  }
}
