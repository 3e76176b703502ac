package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.CommitFeed.Commit;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node offers for pushes, and what another node makes of it. */
class HistoryCommitsTest {

  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.sold"),
          0,
          0,
          Duration.ZERO,
          true,
          2,
          MissingCopies.ACCEPT);

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private final List<Optional<Commit>> commits = new CopyOnWriteArrayList<>();
  private CopiedNode origin;
  private CopiedNode other;

  @BeforeEach
  void start() {
    origin = new CopiedNode(cluster, folder, SETTINGS);
    other = new CopiedNode(cluster, folder, SETTINGS);
    origin.publish(1, 1);
    assertThat(origin.published()).isEmpty();
    feed(origin).setListener(commit -> commits.add(Optional.ofNullable(commit)));
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private static CommitFeed feed(CopiedNode node) {
    return Objects.requireNonNull(((NumberedHistory) node.history()).commits());
  }

  private EventRun received(Commit commit) {
    return Objects.requireNonNull(feed(other).decode(commit.runs())).getFirst();
  }

  private Commit commitOf(long id) {
    origin.publish(id, id);
    assertThat(origin.published()).isEmpty();
    return commits.getLast().orElseThrow();
  }

  private static Entry onlyEvent(EventRun run) {
    assertThat(run.events()).hasSize(1);
    return Objects.requireNonNull(run.events().getFirst());
  }

  @Test
  void aCommitHasTheNumberStampAndLineageOfTheEventOnDisk() {
    EventRun pushed = received(commitOf(2));

    PageRequest second =
        new PageRequest(Place.START.in(SETTINGS).with(pushed.sequence(), 1), 1 << 20);
    EventRun stored = ((DurableHistory) origin.history()).runs(second).getFirst();
    assertThat(pushed.from()).isEqualTo(2);
    assertThat(pushed.lineage()).isEqualTo(stored.lineage());
    assertThat(onlyEvent(pushed).event().id()).isEqualTo(2);
    assertThat(onlyEvent(pushed).position()).isEqualTo(onlyEvent(stored).position());
  }

  @Test
  void commitsAndHorizonsWaitForTheReplica() {
    List<Runnable> held = origin.holdPages();
    origin.publish(2, 2);
    CompletableFuture<Commit> end = new CompletableFuture<>();
    feed(origin).advanceHorizon(1, end::complete);
    var _ = ((DurableHistory) origin.history()).written();
    await().until(() -> !held.isEmpty());
    assertThat(commits).isEmpty();
    assertThat(end).isNotDone();

    origin.releasePages();
    held.forEach(Runnable::run);

    assertThat(received(end.join()).to()).isEqualTo(2);
    assertThat(received(end.join()).events()).isEmpty();
    assertThat(commits).hasSize(1);
  }

  @Test
  void laterEventsFollowAHorizonOfAFasterClock() {
    long horizon = origin.history().position() + (Duration.ofHours(1).toMillis() << 21);
    CompletableFuture<Commit> end = new CompletableFuture<>();

    feed(origin).advanceHorizon(horizon, end::complete);

    assertThat(end.join().horizon()).isEqualTo(horizon);
    assertThat(onlyEvent(received(commitOf(2))).position()).isGreaterThan(horizon);
  }

  @Test
  void anEventThatEitherNodeHasErasedIsAPlaceholder() {
    long removals = feed(other).removals();
    origin.erase(2);
    other.erase(3);

    assertThat(onlyEvent(received(commitOf(2))).event().topic().text()).isEmpty();
    assertThat(onlyEvent(received(commitOf(3))).event().topic().text()).isEmpty();
    assertThat(onlyEvent(received(commitOf(4))).event().topic()).isEqualTo(SETTINGS.uri());
    assertThat(feed(other).removals()).isNotEqualTo(removals);
  }

  @Test
  void aClearingCountsAsARemoval() {
    long removals = feed(other).removals();

    var _ = other.history().clear();

    assertThat(feed(other).removals()).isNotEqualTo(removals);
  }

  @Test
  void aCommitOfADeletedRealmIsRefused() {
    other.makeRealmAnew();

    assertThat(feed(other).decode(commitOf(2).runs())).isNull();
  }
}
