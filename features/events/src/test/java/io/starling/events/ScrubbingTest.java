package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Single damaged events are found and replaced from other nodes. */
@FullTier
class ScrubbingTest {

  /** A segment is full after several hundred events. */
  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.shop.sold"),
          0,
          1 << 20,
          Duration.ZERO,
          true,
          2,
          MissingCopies.ACCEPT);

  private static final List<Long> ALL = LongStream.rangeClosed(1, 2_000).boxed().toList();

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode owner;
  private CopiedNode holder;

  @BeforeEach
  void publish() {
    owner = new CopiedNode(cluster, folder, SETTINGS);
    holder = new CopiedNode(cluster, folder, SETTINGS);
    publishFrom(1);
  }

  private void publishFrom(long start) {
    for (long first = start; first < start + ALL.size(); first += 200) {
      owner.publish(first, first + 199);
      assertThat(owner.published()).isEmpty();
    }
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofMinutes(1));
  }

  /** Returns the oldest segment of the owner's events on a node. */
  private Path oldestSegment(CopiedNode node) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve(node.name()))) {
      return files
          .filter(file -> file.getFileName().toString().matches("log-[0-9]+"))
          .filter(file -> file.toFile().length() > 1_000)
          .min(Comparator.comparing(Path::getFileName))
          .orElseThrow();
    }
  }

  /** Writes in place. A node that read a truncated file would take all its events for damaged. */
  private void flipBit(CopiedNode node, int offset) throws IOException {
    try (RandomAccessFile segment = new RandomAccessFile(oldestSegment(node).toFile(), "rw")) {
      segment.seek(offset);
      int intact = segment.readByte();
      segment.seek(offset);
      segment.write(intact ^ 1);
    }
  }

  /** Reads only what the node itself stores. */
  private static void awaitAllEvents(CopiedNode node) {
    soon()
        .untilAsserted(
            () -> {
              assertThat(node.followed()).isEqualTo(ALL);
              assertThat(node.ids()).isEqualTo(ALL);
              assertThat(node.storage().copiesMissing()).isEmpty();
            });
  }

  private static void awaitAlarm(CopiedNode node) {
    soon()
        .untilAsserted(
            () ->
                assertThat(node.storage().copiesMissing().values())
                    .containsExactly(
                        "this node has damaged events that have not been repaired from a replica"
                            + " yet (1 in total)"));
  }

  @Test
  @Execution(CONCURRENT)
  void ownerAndHolderReplaceEachOthersDamagedEvents() throws IOException {
    flipBit(owner, 10_000);
    flipBit(holder, 20_000);

    awaitAllEvents(owner);
    awaitAllEvents(holder);

    holder.leave();
    owner.restart();
    assertThat(owner.followed()).isEqualTo(ALL);
  }

  @Test
  @Execution(CONCURRENT)
  void aReplacementDoesNotLetReadersSkipTheEventsBeforeALateReplica() throws IOException {
    EventPage first = pageAfter(Place.START, holder, 0);
    Place paused = first.start().after(first.events().getFirst());
    CopiedNode late = new CopiedNode(cluster, folder, SETTINGS);
    holder.leave();
    publishFrom(ALL.size() + 1);
    flipBit(late, 10_000);
    soon().untilAsserted(() -> assertThat(late.followed()).hasSameSizeAs(ALL));

    assertThat(List.of(paused, Place.START))
        .allSatisfy(position -> assertThat(pageAfter(position, late, 1).events().size()).isZero());
  }

  private static EventPage pageAfter(Place position, CopiedNode node, int missingMembers) {
    PageRequest request = new PageRequest(position.in(SETTINGS), 1 << 20);
    return ((NumberedHistory) node.history()).next(request, List.of(), missingMembers);
  }

  @Test
  @Execution(CONCURRENT)
  void aSegmentThatWasCutOffIsReplaced() throws IOException {
    Files.write(oldestSegment(holder), new byte[100]);

    awaitAllEvents(holder);
  }

  @Test
  @Execution(CONCURRENT)
  void damageThatNoClientReadsRaisesAnAlarmUntilItIsReplaced() throws IOException {
    holder.leave();
    flipBit(owner, 10_000);
    owner.restart();

    awaitAlarm(owner);
    holder.comeBack();

    awaitAllEvents(owner);
  }

  @Test
  @Execution(CONCURRENT)
  void aReplicaOfADamagedLogGetsTheReplacementToo() throws IOException {
    flipBit(owner, 10_000);
    awaitAllEvents(owner);

    holder.loseDisk();

    awaitAllEvents(holder);
  }
}
