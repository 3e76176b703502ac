package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a follower gets when the files of a node are damaged, of which another one has copies. */
class DamagedHistoryTest {

  /** Its files are full with some hundred events. */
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

  private static final int PAGE_BYTES = 4_000;
  private static final String FIRST_FILE = "log-";

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode owner;
  private CopiedNode holder;
  private Path files;
  private Place place = Place.START;
  private long missed;

  @BeforeEach
  void start() {
    owner = new CopiedNode(cluster, folder, SETTINGS);
    holder = new CopiedNode(cluster, folder, SETTINGS);
    files = folder.resolve("node0/realm1/exact-com.shop.sold");
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  @Test
  void whatIsLeftOfARepairedLogDoesNotComeAgain() {
    publish(1, 100);
    assertThat(follow(owner, holder)).isEqualTo(ids(1, 100));

    owner.restart(_ -> change(FIRST_FILE, DamagedHistoryTest::flipped));
    publish(101, 110);

    assertThat(follow(owner, holder)).isEqualTo(ids(101, 110));
    place = Place.START;
    assertThat(follow(owner, holder)).isEqualTo(ids(1, 110));
  }

  @Test
  void aLogThatHasForgottenWhichOneItIsDoesNotComeAgain() {
    publish(1, 100);
    assertThat(follow(owner, holder)).isEqualTo(ids(1, 100));

    owner.restart(_ -> change("superblock", _ -> new byte[0]));
    publish(101, 110);

    assertThat(follow(owner, holder)).isEqualTo(ids(101, 110));
  }

  @Test
  void aNodeWithoutCopiesKeepsWhatIsBeforeTheDamage() {
    holder.leave();
    publish(1, 100);

    owner.restart(_ -> change(FIRST_FILE, bytes -> Arrays.copyOf(bytes, bytes.length - 1)));
    publish(101, 110);
    owner.restart();

    assertThat(follow(owner)).hasSize(109).isSorted().doesNotContain(100L);
    assertThat(owner.ids()).hasSize(109);
  }

  @Test
  void newEventsAreNotSkippedWhenTheLogOfAKilledNodeHasLostItsEnd() throws IOException {
    publish(1, 100);
    assertThat(follow(owner, holder)).isEqualTo(ids(1, 100));
    byte[] whileItRuns = Files.readAllBytes(file("superblock"));
    holder.leave();

    owner.restart(
        _ -> {
          change("superblock", _ -> whileItRuns);
          change(FIRST_FILE, bytes -> Arrays.copyOf(bytes, bytes.length / 2));
        });
    publish(101, 200);

    assertThat(follow(owner)).isEqualTo(ids(101, 200));
  }

  @Test
  void aRepairThatWasInterruptedGoesOn() {
    publish(1, 100);
    owner.restart(_ -> change(FIRST_FILE, DamagedHistoryTest::flipped));
    List<Long> left = owner.ids();

    owner.restart(_ -> takeBackHalfOfTheRepair());

    assertThat(owner.ids()).isNotEmpty().isEqualTo(left);
    publish(101, 110);
    assertThat(follow(owner, holder)).isEqualTo(ids(1, 110));
  }

  private void takeBackHalfOfTheRepair() {
    try {
      Path copy = file("copy-");
      Files.delete(file("sequence-"));
      Files.delete(file(FIRST_FILE));
      Files.delete(file("superblock"));
      Files.move(copy.resolve("superblock"), files.resolve("superblock"));
      Files.move(copy, Path.of(copy.toString().replace("copy-", "ended-")));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void aCopyStandsInForAFullFileThatWasCutOff() {
    publish(1, 1_000);
    publish(1_001, 1_010);

    change(FIRST_FILE, bytes -> Arrays.copyOf(bytes, 1_000));

    assertThat(follow(owner, holder)).isEqualTo(ids(1, 1_010));
    assertThat(missed).isZero();
  }

  @Test
  void whatIsDamagedIsWaitedForWhileANodeIsAway() {
    publish(1, 1_000);
    publish(1_001, 1_010);
    change(FIRST_FILE, DamagedHistoryTest::flipped);

    List<Long> read = follow(owner);
    read.addAll(follow(owner, holder));

    assertThat(read).isEqualTo(ids(1, 1_010));
  }

  @Test
  void whatIsDamagedOnAllNodesIsToldToBeMissed() {
    holder.leave();
    publish(1, 1_000);
    publish(1_001, 1_010);
    change(FIRST_FILE, DamagedHistoryTest::flipped);

    assertThat(follow(owner, holder)).hasSize(1_009).isSorted();
    assertThat(missed).isOne();
  }

  @Test
  void aBackwardRunEndsAtDamageAndTheNextOneStartsBelowIt() {
    holder.leave();
    publish(1, 1_010);
    change(FIRST_FILE, DamagedHistoryTest::flipped);
    NumberedHistory history = (NumberedHistory) owner.history();

    PageRequest newest = new PageRequest(Place.at(Long.MAX_VALUE), 1 << 20);
    EventRun upper = history.runsIn(history.partBefore(newest, 2_000)).getFirst();
    PageRequest rest = new PageRequest(place.with(upper.sequence(), upper.to() - 1), 1 << 20);
    EventRun lower = history.runsIn(history.partBefore(rest, 2_000)).getFirst();

    assertThat(List.of(upper.from(), lower.from(), lower.to()))
        .containsExactly(1_010L, upper.to() - 2, 1L);
  }

  private void publish(long from, long to) {
    for (long first = from; first <= to; first += 100) {
      owner.publish(first, Math.min(first + 99, to));
      assertThat(owner.published()).isEmpty();
    }
  }

  private static List<Long> ids(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  /** Reads on to the end of what these nodes have; any other one is away. */
  private List<Long> follow(CopiedNode... nodes) {
    List<Long> ids = new ArrayList<>();
    Place before;
    do {
      before = place;
      EventPage page =
          page(Stream.of(nodes).map(node -> (NumberedHistory) node.history()).toList());
      missed += page.missed();
      place = page.start();
      for (PlacedEvent event : page.events()) {
        ids.add(event.event().id());
        place = place.with(event.sequence(), event.number());
      }
    } while (!place.equals(before));
    return ids;
  }

  private EventPage page(List<NumberedHistory> nodes) {
    List<byte[]> parts =
        nodes.stream().skip(1).map(node -> node.part(new PageRequest(place, PAGE_BYTES))).toList();
    return nodes
        .getFirst()
        .next(new PageRequest(place, PAGE_BYTES), parts, nodes.size() == cluster.size() ? 0 : 1);
  }

  private static byte[] flipped(byte[] bytes) {
    bytes[bytes.length / 2] ^= 1;
    return bytes;
  }

  private void change(String prefix, UnaryOperator<byte[]> damage) {
    try {
      Files.write(file(prefix), damage.apply(Files.readAllBytes(file(prefix))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the owner's first file whose name begins so. */
  private Path file(String prefix) throws IOException {
    try (Stream<Path> all = Files.list(files)) {
      return all.filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }
}
