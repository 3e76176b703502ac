package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.port.EventLimits;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.FileFolder;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalSettings;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The retained events of a realm, which are written only when a test says so. */
class RetainedOnDiskTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final Uri ALL = Uri.of("");

  @TempDir Path folder;
  private Instant time = Instant.parse("2030-01-01T00:00:00Z");
  private int incarnation;
  private RetainedOnDisk storage;
  private RetainedEvents events;

  @BeforeEach
  void start() {
    start(folder, EventLimits.DEFAULT);
  }

  private void start(Path from, EventLimits limits) {
    storage =
        new RetainedOnDisk(
            new HistoryFolders(from),
            JournalKeys.NONE,
            () -> time,
            Duration.ofDays(1),
            _ -> incarnation);
    storage.read(List.of(REALM));
    events = realm(limits);
  }

  private RetainedEvents realm(EventLimits limits) {
    RetainedEvents made = new RetainedEvents(limits, new Stamps(RemoteRoutes.NONE), incarnation);
    made.tell(storage.open(REALM, made, System.nanoTime()));
    return made;
  }

  @AfterEach
  void stop() {
    storage.close();
  }

  private void restart() {
    stop();
    start();
  }

  @Test
  void aSecondCloseDoesNotWaitForTheStoppedThread() {
    storage.close();

    assertTimeout(Duration.ofSeconds(15), storage::close);
  }

  private static KeptEvent event(long id, String topic, Receivers receivers, Payload payload) {
    return new KeptEvent(
        id,
        Uri.of(topic),
        7,
        true,
        receivers,
        new Discloser(7, "ann", "staff"),
        3,
        null,
        Map.of("x_trace", "t"),
        payload.onHeap(),
        null);
  }

  private void put(KeptEvent event, Duration time) {
    long stamp = events.stamp(this.time.toEpochMilli());
    events.put(new Change(event.topic(), stamp, event, time.toNanos()), System.nanoTime());
  }

  private void put(long id, String topic) {
    put(event(id, topic, Receivers.ALL, Payload.of(id)), Duration.ZERO);
  }

  private List<KeptEvent> found(String role) {
    return events.find(
        MatchPolicy.PREFIX,
        ALL,
        events.position(),
        event -> event.receivers().include(1, "al", role),
        System.nanoTime());
  }

  private List<Long> ids() {
    return found("staff").stream().map(KeptEvent::id).toList();
  }

  private long written() throws IOException {
    try (FileDisk disk = FileDisk.open(folder.resolve("realm1/retained"));
        Journal journal =
            Journal.open(
                disk,
                new JournalSettings(
                    1 << 20, 0, 1 << 30, Duration.ofDays(1), false, UUID.randomUUID()))) {
      return journal.last();
    }
  }

  @Test
  void theLatestEventsOutliveTheNodeAsTheyWere() {
    Receivers managers = new Receivers(null, null, null, null, null, Set.of("manager"));
    put(1, "com.shop.open");
    put(event(2, "com.shop.price", Receivers.ALL, Payload.of("a", 2L)), Duration.ZERO);
    KeptEvent forManagers = event(3, "com.shop.price", managers, Payload.of(List.of(true)));
    put(forManagers, Duration.ZERO);

    restart();

    assertThat(ids()).containsExactly(1L, 2L);
    assertThat(found("manager").getLast())
        .usingRecursiveComparison()
        .ignoringFields("payload")
        .withEqualsForType(Uri::equals, Uri.class)
        .isEqualTo(forManagers);
  }

  @Test
  void aRemovalKeepsItsRevisionAcrossARestart() {
    Uri topic = Uri.of("com.shop.price");
    events.put(Change.removal(topic, events.stamp(time.toEpochMilli()), 7), System.nanoTime());

    restart();
    put(1, topic.text());

    assertThat(ids()).isEmpty();
    assertThat(events.changes(topic, System.nanoTime()))
        .extracting(Change::revision)
        .containsExactly(7L);
  }

  @Test
  void aRealmThatWasCreatedAgainDoesNotReadTheFilesOfTheOldOne() {
    put(1, "com.shop.secret");
    stop();
    incarnation++; // The node crashed after the store had the deletion.

    start();
    assertThat(ids()).isEmpty();
    put(2, "com.shop.open");
    restart();
    assertThat(ids()).containsExactly(2L);
  }

  @Test
  void filesWithoutAnOwnerBelongToTheFirstRealmThatReadsThem() throws IOException {
    put(1, "com.shop.open");
    stop();
    Files.delete(folder.resolve("realm1/retained.incarnation"));
    incarnation = 3;

    start();
    assertThat(ids()).containsExactly(1L);
    incarnation++;
    restart();
    assertThat(ids()).isEmpty();
  }

  @Test
  void aRealmThatIsOpenedAheadOfTheDeletionGetsNothingThatWasRead() {
    put(1, "com.shop.secret");
    restart();

    incarnation++;
    events = realm(EventLimits.DEFAULT);

    assertThat(ids()).isEmpty();
  }

  @Test
  void aBurstToATopicIsWrittenOnce() throws IOException {
    for (long id = 1; id <= 10_000; id++) {
      put(id, "com.sensor");
    }
    storage.write();
    stop();

    assertThat(written()).isEqualTo(1);
    start();
    assertThat(ids()).containsExactly(10_000L);
  }

  @Test
  void aRealmWithoutRetainedEventsHasNoFile() throws IOException {
    restart();

    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void whatWasClearedStaysCleared() {
    put(1, "com.a");
    put(2, "com.b");
    restart();
    events.clear(MatchPolicy.EXACT, Uri.of("com.a"), events.stamp(0), System.nanoTime());

    restart();

    assertThat(ids()).containsExactly(2L);
  }

  @Test
  void theTimeOfAnEventGoesOnWhileTheNodeIsDown() {
    put(event(1, "com.short", Receivers.ALL, Payload.EMPTY), Duration.ofMinutes(1));
    put(event(2, "com.long", Receivers.ALL, Payload.EMPTY), Duration.ofMinutes(3));
    stop();
    time = time.plus(Duration.ofMinutes(2));
    start();

    assertThat(ids()).containsExactly(2L);
    assertThat(events.changes(Uri.of("com.long"), System.nanoTime()).getFirst().nanos())
        .isBetween(1L, Duration.ofMinutes(1).toNanos());
  }

  @Test
  void aKilledNodeHasWhatWasWrittenLast(@TempDir Path copy) throws IOException {
    put(1, "com.a");
    put(2, "com.b");
    storage.write();
    put(3, "com.a");
    copy(folder, copy);
    stop();

    start(copy, EventLimits.DEFAULT);

    assertThat(ids()).containsExactly(1L, 2L);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file));
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
  }

  @Test
  @FullTier
  void theFileStaysSmallThoughTopicsComeAndGo() throws IOException {
    Payload long100K = Payload.of("x".repeat(100_000));
    put(1, "com.rare");
    for (int i = 2; i < 300; i++) {
      put(event(i, "com.t" + i % 7, Receivers.ALL, long100K), Duration.ZERO);
      events.clear(MatchPolicy.EXACT, Uri.of("com.t3"), events.stamp(0), System.nanoTime());
      storage.write();
    }
    restart();

    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isLessThan(16 << 20);
    }
    assertThat(ids()).containsExactly(1L, 293L, 294L, 295L, 296L, 298L, 299L);
  }

  @Test
  void damageInAnOlderFileIsListedToo() throws IOException {
    for (int id = 1; id <= 30; id++) {
      put(event(id, "t" + id, Receivers.ALL, Payload.of("x".repeat(50_000))), Duration.ZERO);
      storage.write();
    }
    stop();
    try (Stream<Path> files = Files.list(new HistoryFolders(folder).retained(REALM))) {
      Path oldest =
          files
              .filter(it -> it.getFileName().toString().startsWith("log-"))
              .sorted()
              .findFirst()
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(oldest);
      bytes[1000] ^= 1;
      Files.write(oldest, bytes);
    }
    start();

    assertThat(storage.damage())
        .map(it -> it.items().itemsAfter(0))
        .containsExactly(30L - events.size());
  }

  @Test
  void aDiskThatFailsIsTriedAgain() throws IOException {
    Path inTheWay = Files.createFile(folder.resolve("realm1"));
    put(1, "com.a");
    storage.write();
    assertThat(storage.troubles()).containsOnlyKeys("retained events of realm1");

    Files.delete(inTheWay);
    storage.write();

    assertThat(storage.troubles()).isEmpty();
    restart();
    assertThat(ids()).containsExactly(1L);
  }

  @Test
  void boundsHoldForWhatIsRead() {
    put(1, "com.a");
    put(2, "com.b");
    stop();

    start(folder, new EventLimits(1, 1 << 20, Duration.ZERO, 100, 100, 10, 10_000));

    assertThat(ids()).hasSize(1);
  }

  @Test
  void aRealmThatIsMadeAnewInheritsNothing() {
    put(1, "com.a");
    storage.write();
    RetainedEvents gone = events;
    storage.removeRealm(REALM);
    FileFolder.delete(new HistoryFolders(folder).setAside(REALM));
    events = realm(EventLimits.DEFAULT);
    gone.clear(MatchPolicy.PREFIX, ALL, gone.stamp(0), System.nanoTime());
    put(2, "com.b");

    restart();

    assertThat(ids()).containsExactly(2L);
  }

  private Failure awaitStored() {
    CompletableFuture<Failure> stored = new CompletableFuture<>();
    assertThat(storage.whenStored(REALM, stored::complete)).isTrue();
    return stored.join();
  }

  @Test
  void awaitedChangesSurviveACrash(@TempDir Path afterCrash) throws IOException {
    put(1, "kept");
    put(2, "deleted");
    assertThat(awaitStored()).isNull();
    events.clear(
        MatchPolicy.EXACT, Uri.of("deleted"), events.stamp(time.toEpochMilli()), System.nanoTime());
    assertThat(awaitStored()).isNull();

    try (var files = Files.walk(folder)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, afterCrash.resolve(folder.relativize(file)));
      }
    }
    stop();
    start(afterCrash, EventLimits.DEFAULT);

    assertThat(found("staff")).extracting(KeptEvent::topic).containsExactly(Uri.of("kept"));
  }

  @Test
  void waiterLearnsThatTheDiskFails() throws IOException {
    Path obstacle = Files.createFile(new HistoryFolders(folder).retained(REALM).getParent());
    put(1, "a");
    assertThat(awaitStored().error()).isEqualTo(WampUris.DEFERRED);

    Files.delete(obstacle);
    assertThat(awaitStored()).isNull();
  }
}
