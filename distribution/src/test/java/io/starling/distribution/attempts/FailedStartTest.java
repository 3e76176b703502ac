package io.starling.distribution.attempts;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.starling.kit.ClusterReports;
import io.starling.kit.FeatureException;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.job.Job;
import io.starling.kit.job.JobReports;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.kit.testing.FakeCluster;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job whose start throws. */
@FullTier
@InVirtualTime
class FailedStartTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final Document<String> ORDERS = new Document<>(SHOP, "orders", "", false);
  private static final Subject SUBJECT = new Subject(SHOP, "test", "orders");
  private static final String PROBLEM = "cannot start, and is retrying: no driver";

  private record OwnReports() implements ClusterReports {
    @Override
    public ClusterReport add(String name, Function<Map<?, ?>, Object> report) {
      return query -> NodeAnswers.of("a", report.apply(query));
    }
  }

  private record Idle() implements Job {
    @Override
    public void stop() {}

    @Override
    public void awaitEnd() {}

    @Override
    public List<Status> statuses() {
      return List.of(new Evidence().statusOf(SUBJECT));
    }
  }

  private final List<Long> attempts = new CopyOnWriteArrayList<>();
  private volatile RuntimeException failure = new FeatureException("no driver");
  private JobRunner<String, Job> runner;
  private JobReports<String> reports;

  @BeforeEach
  void load() {
    MemorySecrets store = new MemorySecrets(new SecurityDirectory());
    Losses losses = new Losses("a", store, _ -> true, InstantSource.system(), Runnable::run);
    RealmStore realms = new RealmStore(null, null, null, null, store, null, losses);
    runner = new JobRunner<>(new FakeCluster("a"), realms, "test", (_, _) -> start());
    reports =
        new JobReports<>(new OwnReports(), "test.status", runner, Subject::name, (_, _) -> null);
    runner.changed(List.of(new Change<>(null, ORDERS)));
    runner.start();
    await().until(() -> !runner.failedStarts().isEmpty());
  }

  private Job start() {
    attempts.add(System.nanoTime());
    if (failure != null) {
      throw failure;
    }
    return new Idle();
  }

  @AfterEach
  void stop() {
    runner.stop();
  }

  @Test
  void isBlockedAndRetriedWithBackOffUntilItStarts() {
    assertThat(runner.statuses())
        .extracting(Status::subject, Status::state, Status::detail)
        .containsExactly(tuple(SUBJECT, Status.State.BLOCKED, PROBLEM));
    assertThat(reports.row(reports.ask(), ORDERS, SUBJECT, "unknown"))
        .isEqualTo(Map.of("node", "a", "state", "blocked", "problem", PROBLEM));

    await().until(() -> attempts.size() == 5);
    runner.changed(List.of()); // Other work must not shorten the delay.
    failure = null;
    await().until(() -> runner.job(ORDERS) != null);

    assertThat(Duration.ofNanos(attempts.get(5) - attempts.get(4)))
        .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(17));
    assertThat(runner.statuses()).extracting(Status::state).containsExactly(Status.State.IDLE);
  }

  @Test
  void anEditIsTriedAtOnceAndAnUnexpectedMessageStaysHidden() {
    await().until(() -> attempts.size() == 5);
    failure = new IllegalArgumentException("amqp://user:secret@host");
    runner.changed(List.of(new Change<>(ORDERS, ORDERS)));

    await().atMost(Duration.ofSeconds(1)).until(() -> !runner.failedStarts().isEmpty());
    assertThat(runner.statuses().getFirst().detail()).contains("log").doesNotContain("secret");
  }

  @Test
  void pausingOrDeletingEndsTheRetries() throws InterruptedException {
    runner.changed(List.of(new Change<>(ORDERS, new Document<>(SHOP, "orders", "", true))));
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(runner.statuses()).extracting(Status::state).containsExactly(Status.State.PAUSED);
    assertThat(attempts).hasSize(1);

    runner.changed(List.of(new Change<>(ORDERS, ORDERS)));
    await().until(() -> attempts.size() == 2);
    runner.changed(List.of(new Change<>(ORDERS, null)));
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(runner.statuses()).isEmpty();
    assertThat(attempts).hasSize(2);
  }
}
