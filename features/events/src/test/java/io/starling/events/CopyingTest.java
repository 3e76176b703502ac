package io.starling.events;

import static io.starling.events.CopiedNode.copy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Histories whose events other nodes have as well. */
class CopyingTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode publisher;
  private CopiedNode other;

  @BeforeEach
  void start() {
    publisher = node(0);
    other = node(0);
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private CopiedNode node(int events) {
    return new CopiedNode(cluster, folder, settings(events, MissingCopies.ACCEPT));
  }

  private static HistorySettings settings(int events, MissingCopies missing) {
    return new HistorySettings(
        MatchPolicy.EXACT, Uri.of("com.shop.sold"), events, 0, Duration.ZERO, true, 2, missing);
  }

  private static List<Long> ids(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  private static void awaitIds(CopiedNode node, long from, long to) {
    await().untilAsserted(() -> assertThat(node.ids()).isEqualTo(ids(from, to)));
  }

  private void awaitCopies() {
    await().untilAsserted(() -> assertThat(publisher.storage().copiesMissing()).isEmpty());
  }

  @Test
  void anEventIsOnTwoNodesWhenItsPublisherHearsOfIt() {
    publisher.publish(1, 1_000);

    assertThat(publisher.published()).isEmpty();

    assertThat(other.ids()).isEqualTo(ids(1, 1_000));
    assertThat(publisher.storage().copiesMissing()).isEmpty();
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeThatWasAwayGetsWhatItHasMissed() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    other.leave();
    publisher.publish(11, 20);
    assertThat(publisher.published()).isEmpty();
    assertThat(publisher.storage().copiesMissing()).hasSize(1);
    publisher.restart();

    other.comeBack();

    awaitIds(other, 1, 20);
    awaitCopies();
    publisher.publish(21, 30);
    assertThat(publisher.published()).isEmpty();
    assertThat(other.ids()).isEqualTo(ids(1, 30));
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeThatIsNewGetsWhatNoOtherHas() {
    other.leave();
    publisher.publish(1, 5_000);
    assertThat(publisher.published()).isEmpty();

    CopiedNode fresh = node(0);

    awaitIds(fresh, 1, 5_000);
    awaitCopies();
  }

  @Test
  void aNewReaderDoesNotStartAtALaterReplicaWhileTheEarlierOnesCanAllBeMissing() {
    CopiedNode third = laterReplica();

    EventPage ofLaterReplica = firstPage(third, 2);

    assertThat(ofLaterReplica.events()).isEmpty();
    assertThat(ofLaterReplica.start().numbers().values()).allMatch(number -> number == 0);
    assertThat(firstPage(other, 2).events()).hasSize(10);
  }

  @Test
  void aNewReaderWaitsForTheWriterIfTheEarlierReplicaIsLost() {
    CopiedNode third = laterReplica();
    publisher.leave();
    other.loseDisk();
    third.restart();

    EventPage withoutWriter = firstPage(other, List.of(third), 1);
    EventPage withWriter = pageAfter(withoutWriter.start(), other, List.of(third, publisher), 0);

    assertThat(withoutWriter.events()).isEmpty();
    assertThat(withWriter.events()).map(PlacedEvent::number).isEqualTo(ids(1, 20));
  }

  @Test
  void aNewReaderAlsoWaitsIfTheLaterReplicaHasMovedToOtherNodes() throws IOException {
    CopiedNode holder = replace(replace(laterReplica()));
    publisher.leave();
    other.loseDisk();
    holder.restart();

    EventPage withoutWriter = firstPage(other, List.of(holder), 1);
    EventPage withWriter = pageAfter(withoutWriter.start(), other, List.of(holder, publisher), 0);

    assertThat(withoutWriter.events()).isEmpty();
    assertThat(withWriter.events()).map(PlacedEvent::number).isEqualTo(ids(1, 20));
  }

  @Test
  void aNewReaderNeedsNoWriterForAMovedReplicaThatStartsAtTheOldestEvent() throws IOException {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    publisher.history().clear();
    publisher.publish(11, 20);
    assertThat(publisher.published()).isEmpty();

    CopiedNode holder = replace(other);

    assertThat(firstPage(holder, 1).events()).map(PlacedEvent::number).isEqualTo(ids(11, 20));
  }

  @Test
  void aLaterReplicaOfAnOlderReleaseLearnsOfTheEarlierEventsFromItsWriter() {
    CopiedNode third = laterReplica();
    third.restart(CopyingTest::deleteLateStarts);

    publisher.publish(21, 30);
    assertThat(publisher.published()).isEmpty();
    publisher.leave();
    other.loseDisk();
    third.restart();

    EventPage withoutWriter = firstPage(other, List.of(third), 1);
    EventPage withWriter = pageAfter(withoutWriter.start(), other, List.of(third, publisher), 0);
    assertThat(withoutWriter.events()).isEmpty();
    assertThat(withWriter.events()).map(PlacedEvent::number).isEqualTo(ids(1, 30));
  }

  @Test
  void aLaterReplicaOfAnOlderReleaseNeedsNoNewEventToLearnOfTheEarlierOnes() {
    CopiedNode third = laterReplica();
    third.restart(CopyingTest::deleteLateStarts);

    publisher.restart();
    other.comeBack();

    await().untilAsserted(() -> assertThat(firstPage(third, 1).events()).isEmpty());
  }

  @Test
  void aReplicaOfAnOlderReleaseThatStartsAtTheOldestEventNeedsNoWriter() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    publisher.history().clear();
    publisher.publish(11, 15);
    assertThat(publisher.published()).isEmpty();
    other.restart(CopyingTest::deleteLateStarts);

    publisher.publish(16, 20);
    assertThat(publisher.published()).isEmpty();

    assertThat(firstPage(other, 1).events()).map(PlacedEvent::number).isEqualTo(ids(11, 20));
  }

  /** Leaves a node's replicas without a record of where they start. */
  private static void deleteLateStarts(Path data) {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().startsWith("late-start-")) {
          Files.delete(file);
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns a new node, to which a node has handed its replicas before it left. */
  private CopiedNode replace(CopiedNode leaving) throws IOException {
    CopiedNode successor = node(0);
    leaving.storage().handOver();
    leaving.leave();
    return successor;
  }

  @Test
  void aNewReaderStartsAtALaterReplicaIfNoMemberHasTheEarlierEvents() {
    CopiedNode third = laterReplica();

    assertThat(firstPage(third, 0).events()).map(PlacedEvent::number).isEqualTo(ids(11, 20));
  }

  @Test
  void aNewReaderNeedsNoWriterForAReplicaThatStartsAtTheOldestEvent() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    publisher.history().clear();
    CopiedNode third = node(0);
    other.leave();
    publisher.publish(11, 20);
    assertThat(publisher.published()).isEmpty();

    assertThat(firstPage(third, 1).events()).map(PlacedEvent::number).isEqualTo(ids(11, 20));
  }

  @Test
  void aReaderBehindTheOldestEventNeedsNoWriter() {
    publisher.leave();
    other.leave();
    CopiedNode replica = node(20);
    CopiedNode writer = node(20);
    writer.publish(1, 5);
    assertThat(writer.published()).isEmpty();
    Place paused = endOf(firstPage(replica, 0));
    writer.publish(6, 200);
    assertThat(writer.published()).isEmpty();

    for (int missing : List.of(1, 2)) {
      EventPage page = pageAfter(paused, replica, List.of(), missing);

      assertThat(page.events()).map(PlacedEvent::number).isEqualTo(ids(181, 200));
      assertThat(page.missed()).isEqualTo(175);
    }
  }

  @Test
  void aReaderBeforeALaterReplicaWaitsForTheEarlierEvents() {
    CopiedNode third = laterReplica();
    EventPage earlier = firstPage(other, 1);
    Place paused = earlier.start().after(earlier.events().getFirst());

    EventPage withRecord = pageAfter(paused, third, List.of(), 1);
    publisher.leave();
    third.restart(CopyingTest::deleteLateStarts);
    EventPage withoutRecord = pageAfter(paused, third, List.of(), 1);

    for (EventPage page : List.of(withRecord, withoutRecord)) {
      assertThat(page.events()).isEmpty();
      assertThat(page.missed()).isZero();
    }
  }

  private static Place endOf(EventPage page) {
    return page.start().after(page.events().getLast());
  }

  /** Returns a node that has the events 11 to 20, after the other one got 1 to 10 and left. */
  private CopiedNode laterReplica() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    CopiedNode third = node(0);
    other.leave();
    publisher.publish(11, 20);
    assertThat(publisher.published()).isEmpty();
    return third;
  }

  @Test
  void aReaderStartsAtTheEndOfALaterReplicaWhileTheEarlierOnesAreMissing() {
    CopiedNode third = laterReplica();

    EventPage atEnd = pageAfter(Place.at(Long.MAX_VALUE), third, List.of(), 2);

    assertThat(atEnd.start().numbers()).containsValue(20L);
  }

  private static EventPage firstPage(CopiedNode node, int missingMembers) {
    return firstPage(node, List.of(), missingMembers);
  }

  private static EventPage firstPage(CopiedNode node, List<CopiedNode> asked, int missingMembers) {
    return pageAfter(Place.START, node, asked, missingMembers);
  }

  private static EventPage pageAfter(
      Place start, CopiedNode node, List<CopiedNode> asked, int missingMembers) {
    PageRequest request = new PageRequest(start.in(settings(0, MissingCopies.ACCEPT)), 1 << 20);
    List<byte[]> parts =
        asked.stream().map(each -> ((NumberedHistory) each.history()).part(request)).toList();
    return ((NumberedHistory) node.history()).next(request, parts, missingMembers);
  }

  @Test
  void anotherNodeGoesOnForOneThatIsLost() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    CopiedNode third = node(0);
    other.leave();

    publisher.publish(11, 20);

    assertThat(publisher.published()).isEmpty();
    assertThat(third.ids()).isEqualTo(ids(11, 20));
    assertThat(publisher.storage().copiesMissing()).isEmpty();
  }

  @Test
  @Execution(CONCURRENT)
  void publicationsAreRefusedWhileTooFewNodesCanHaveThem() {
    other.leave();
    publisher.leave();
    CopiedNode strict = new CopiedNode(cluster, folder, settings(0, MissingCopies.REFUSE));

    await().until(() -> !strict.history().hasRoom());
    other.comeBack();
    await().until(() -> strict.history().hasRoom());
  }

  @Test
  @Execution(CONCURRENT)
  void whoseNodeWasJustLostIsToldThatItsCopyComesLater() {
    other.leave();
    publisher.leave();
    CopiedNode strict = new CopiedNode(cluster, folder, settings(0, MissingCopies.REFUSE));
    strict.publish(1, 10);

    assertThat(strict.published().orElseThrow().error().text())
        .isEqualTo("starling.error.deferred");

    other.comeBack();
    awaitIds(other, 1, 10);
    assertThat(strict.published()).isEmpty();
  }

  @Test
  void copiesOfAReplacedNodeGoWhenLaterEventsFillTheHistory() {
    publisher.leave();
    other.leave();
    CopiedNode keeper = node(100);
    CopiedNode replaced = node(100);
    replaced.publish(1, 20);
    assertThat(replaced.published()).isEmpty();
    Place paused = endOf(pageAfter(keeper, Place.START));
    replaced.publish(21, 50);
    assertThat(replaced.published()).isEmpty();
    replaced.leave();

    CopiedNode replacement = node(100);
    replacement.publish(51, 250);
    assertThat(replacement.published()).isEmpty();
    keeper.storage().tidy();

    awaitIds(keeper, 151, 250);
    EventPage resumed = pageAfter(keeper, paused);
    assertThat(resumed.missed()).isEqualTo(30);
    assertThat(pageAfter(keeper, resumed.start()).missed()).isZero();
    assertThat(pageAfter(keeper, Place.START).missed()).isZero();
  }

  private static EventPage pageAfter(CopiedNode node, Place place) {
    return ((NumberedHistory) node.history()).next(new PageRequest(place, 1 << 20), List.of(), 0);
  }

  @Test
  void aHistoryThatNobodyNamesAnyMoreRaisesNoAlarm() {
    other.leave();
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    assertThat(publisher.storage().copiesMissing()).hasSize(1);
    publisher.storage().follow(List::of);

    publisher.storage().tidy();

    awaitCopies();
  }

  @Test
  void whatIsClearedGoesFromOtherNodesThoughItWasOnItsWay() {
    publisher.publish(1, 1_000);

    publisher.history().clear();

    assertThat(publisher.published()).isEmpty();
    await().untilAsserted(() -> assertThat(other.ids()).isEmpty());
  }

  @Test
  @Execution(CONCURRENT)
  void aCopyBeginsAnewWhenWhatItLacksIsForgotten() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    other.leave();
    publisher.publish(11, 20);
    publisher.history().clear();
    publisher.publish(21, 30);
    assertThat(publisher.published()).isEmpty();

    other.comeBack();

    awaitIds(other, 21, 30);
  }

  @Test
  void aNodeIsLeftInPeaceWhenThereIsNothingToCopy() {
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    publisher.history().clear();
    await().untilAsserted(() -> assertThat(other.ids()).isEmpty());

    publisher.storage().tidy(); // The other node removes the empty copy, and has none.

    await().during(Duration.ofMillis(500)).until(() -> publisher.sent() < 50);
  }

  @Test
  void whatIsForgottenRaisesNoAlarm() {
    other.leave();
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    assertThat(publisher.storage().copiesMissing()).hasSize(1);

    publisher.history().clear();

    awaitCopies();
  }

  @Test
  void whatIsNewGetsCopiesThoughTheDiskWasSetBack() {
    setTheDiskBackFrom20To10(() -> {});

    publisher.publish(21, 25);

    assertThat(publisher.published()).isEmpty();
    assertThat(other.ids()).containsAll(ids(11, 25));
  }

  @Test
  void aReaderFromNowSkipsTheEventsThatARevertedDiskHasLost() {
    setTheDiskBackFrom20To10(other::leave);

    Place now = pageAfter(Place.at(Long.MAX_VALUE), publisher, List.of(other), 0).start();
    other.comeBack();
    publisher.publish(21, 25);
    assertThat(publisher.published()).isEmpty();

    assertThat(pageAfter(now.completed(), publisher, List.of(other), 0).events())
        .extracting(placed -> placed.event().id())
        .isEqualTo(ids(21, 25));
  }

  @Test
  @Execution(CONCURRENT)
  void whatADiskHasLostDoesNotPassForACopyOfWhatCameSince() {
    setTheDiskBackFrom20To10(other::leave);
    publisher.publish(21, 35);
    assertThat(publisher.published()).isEmpty();

    other.comeBack();

    await().untilAsserted(() -> assertThat(other.ids()).containsAll(ids(11, 35)));
  }

  @Test
  void aRealmThatWasMadeAnewGetsNothingOfTheOldOneFromANodeThatWasAway() {
    publisher.leave();
    other.makeRealmAnew();
    publisher.comeBack();

    publisher.publish(1, 10);

    assertThat(publisher.published()).isEmpty();
    assertThat(other.ids()).isEmpty();
    byte[] part =
        ((NumberedHistory) publisher.history()).part(new PageRequest(Place.START, 1 << 20));
    EventPage page =
        ((NumberedHistory) other.history()).next(new PageRequest(Place.START, 1), List.of(part), 0);
    assertThat(page.events()).isEmpty();
  }

  @Test
  @Execution(CONCURRENT)
  void whoNamesAnEventOfASplitGetsWhatTheOtherSidePublishedLongBefore() {
    other.leave();
    publisher.restart(); // It has not seen the other one since.
    other.publish(1, 3, System.currentTimeMillis() - 600_000);
    assertThat(other.published()).isEmpty();
    publisher.publish(4, 6);
    assertThat(publisher.published()).isEmpty();

    other.comeBack();
    awaitIds(publisher, 1, 6);

    NumberedHistory history = (NumberedHistory) publisher.history();
    EventPage page = history.next(new PageRequest(history.behind(5), 1 << 20), List.of(), 0);
    assertThat(page.events()).extracting(next -> next.event().id()).containsExactly(1L, 2L, 3L, 6L);
  }

  private void setTheDiskBackFrom20To10(Runnable meanwhile) {
    Path saved = folder.resolve("saved");
    publisher.publish(1, 10);
    assertThat(publisher.published()).isEmpty();
    publisher.restart(disk -> copy(disk, saved));
    publisher.publish(11, 20);
    assertThat(publisher.published()).isEmpty();
    publisher.restart(
        disk -> {
          meanwhile.run();
          FileFolder.delete(disk);
          copy(saved, disk);
        });
  }
}
