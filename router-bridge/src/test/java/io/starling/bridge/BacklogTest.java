package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.memory.Place;
import io.starling.router.memory.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an operator is told of events that have yet to cross. */
class BacklogTest {

  private static final Place END = Place.START.with(7, 100);

  private final Backlog backlog =
      new Backlog(
          Uri.of("shop"),
          new Names("com.sold", "com.sold", MatchPolicy.EXACT),
          new Start.Earliest());

  @Test
  void nothingWaitsWhenTheHistoryHasOtherTopicsOnly() {
    Backlog.History history =
        (_, reader) -> {
          reader.begins(END);
          reader.passed(END);
          return () -> {};
        };

    assertThat(backlog.since(history, Duration.ofMinutes(1)).join()).isEmpty();
  }

  @Test
  void aHistoryThatIsSlowDoesNotLookLikeAnEmptyOne() throws InterruptedException {
    CountDownLatch readings = new CountDownLatch(2);
    Backlog.History history =
        (_, reader) -> {
          reader.begins(END);
          return readings::countDown;
        };

    Optional<String> since = backlog.since(history, Duration.ofMillis(1)).join();

    assertThat(since).contains("unknown");
    assertThat(readings.await(20, TimeUnit.SECONDS)).as("both readings are closed").isTrue();
  }
}
