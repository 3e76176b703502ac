package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Start;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an operator is told of events that have yet to cross. */
class BacklogTest {

  @Test
  void nothingWaitsWhenTheHistoryHasOtherTopicsOnly() {
    Backlog.History history =
        (_, reader) -> {
          reader.caughtUp();
          return () -> {};
        };

    assertThat(new Backlog(history, new Start.Earliest()).since(Duration.ofMinutes(1)).join())
        .isEmpty();
  }

  @Test
  void aHistoryThatIsSlowDoesNotLookLikeAnEmptyOne() throws InterruptedException {
    CountDownLatch readings = new CountDownLatch(2);
    Backlog backlog = new Backlog((_, _) -> readings::countDown, new Start.Earliest());

    Optional<String> since = backlog.since(Duration.ofMillis(1)).join();
    Backlog.Found counted = backlog.count(_ -> true, Duration.ofMillis(1)).join();

    assertThat(since).contains("unknown");
    assertThat(counted.isEmpty()).isFalse();
    assertThat(readings.await(20, TimeUnit.SECONDS)).as("both readings are closed").isTrue();
  }
}
