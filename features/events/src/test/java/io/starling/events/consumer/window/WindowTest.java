package io.starling.events.consumer.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Acknowledgements;
import io.starling.events.consumer.progress.Blob;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.events.consumer.progress.Retry;
import io.starling.events.consumer.window.EventRef.Origin;
import io.starling.kit.attempt.Suspicion;
import io.starling.kit.attempt.Tally;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class WindowTest {

  private static final Acknowledged NOTHING = Acknowledged.upTo(Place.START);
  private static final Uri TOPIC = Uri.of("com.shop.sold");
  private static final long ANN = 1;
  private static final long BOB = 2;

  @TempDir Path folder;

  public static PlacedEvent event(long sequence, long number) {
    return new PlacedEvent(
        sequence,
        number,
        number,
        new KeptEvent(
            100 * sequence + number,
            TOPIC,
            0,
            false,
            Receivers.ALL,
            null,
            -1,
            null,
            Map.of(),
            Payload.EMPTY,
            null));
  }

  /** A window with its progress, on a virtual clock, as one owner runs it. */
  private final class Run {

    final Acknowledgements progress;
    final WaitingIndex index = new WaitingIndex(folder);
    final Window window;
    long now;

    Run(int size, Acknowledged before) {
      progress = new Acknowledgements(before);
      window = new Window(size, index, ref -> progress.retryOf(ref.number()));
    }

    void offer(long number, long key) {
      offer(event(1, number), key, 0, 300);
    }

    void offer(PlacedEvent event, long key, long due, int bytes) {
      if (progress.isNew(event)) {
        window.take(new EventRef(Origin.TOPIC, EventNumber.of(event), key, due, bytes), event, now);
      }
    }

    List<Delivery> recall() {
      window.recall(now, now, _ -> true);
      return window.takeRecalled();
    }

    void load(Delivery delivery) {
      EventNumber number = delivery.ref().number();
      window.load(delivery, event(number.sequence(), number.number()));
    }

    List<Delivery> openLoaded() {
      List<Delivery> open = new ArrayList<>();
      for (Delivery next = window.next(0); next != null; next = window.next(0)) {
        open.add(next);
      }
      return open;
    }

    List<Delivery> openAt(long time) {
      now = time;
      recall().forEach(this::load);
      return openLoaded();
    }

    void done(Delivery delivery) {
      progress.done(delivery.ref().number());
      window.done(delivery);
    }

    void fail(Delivery delivery, long due) {
      Retry retry =
          new Retry(new Tally(delivery.retry().attempts() + 1, 0, 0, Suspicion.NONE), due, 0);
      progress.failed(delivery.ref().number(), retry);
      window.failed(delivery, retry);
    }

    /** Returns the progress as the next owner reads it from the store. */
    Acknowledged save() {
      return Blob.read(Blob.write(progress.now()::write), Acknowledged::read);
    }
  }

  private static List<Long> numbers(List<Delivery> deliveries) {
    return deliveries.stream().map(delivery -> delivery.event().number()).toList();
  }

  @Test
  void eventsOfOneKeyRunInOrderAndOthersConcurrently() {
    Run run = new Run(10, NOTHING);
    run.offer(1, ANN);
    run.offer(2, ANN);
    run.offer(3, BOB);

    List<Delivery> first = run.openAt(0);
    assertThat(numbers(first)).containsExactly(1L, 3L);
    run.done(first.getFirst());

    assertThat(numbers(run.openAt(0))).containsExactly(2L);
  }

  @Test
  void largeFailedEventsAndTheirFollowersTakeNoMemoryAndBlockNoOtherKey() {
    Run run = new Run(10, NOTHING);
    for (long number = 1; number <= 10; number++) {
      run.offer(event(1, number), 1 + number % 5, 0, 1 << 20);
    }
    assertThat(run.window.hasRoom(0)).isFalse();

    run.openAt(0).forEach(delivery -> run.fail(delivery, 100));

    assertThat(run.window.bytes()).isZero();
    assertThat(run.window.hasRoom(0)).isTrue();
    run.offer(11, 99);
    assertThat(numbers(run.openAt(99))).containsExactly(11L);
    assertThat(numbers(run.openAt(100))).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aKeyWaitsForItsOverdueCallEvenAfterTheRetryHasSucceeded() {
    Run run = new Run(10, NOTHING);
    run.offer(1, ANN);
    run.offer(2, ANN);
    Delivery slow = run.openAt(0).getFirst();
    run.window.block(ANN);
    run.fail(slow, 10);

    run.done(run.openAt(10).getFirst());

    assertThat(run.openAt(20)).isEmpty();
    assertThat(run.window.awaitsOverdueCall()).isTrue();
    run.window.unblock(ANN);
    assertThat(numbers(run.openAt(20))).containsExactly(2L);
  }

  @Test
  void aRefusedEventIsNextAgainWithoutAnAttempt() {
    Run run = new Run(1, NOTHING);
    run.offer(1, EventRef.UNORDERED);
    run.offer(2, EventRef.UNORDERED);

    run.window.refused(run.openAt(0).getFirst());

    List<Delivery> again = run.openAt(0);
    assertThat(numbers(again)).containsExactly(1L);
    assertThat(again.getFirst().retry()).isEqualTo(Retry.NONE);
  }

  @Test
  void aNewEventDoesNotOvertakeADelayedOneThatWasDueEarlier() {
    Run run = new Run(1, NOTHING);
    run.offer(event(1, 1), ANN, 10, 300);
    run.now = 50;

    run.offer(event(1, 2), ANN, 20, 300);

    assertThat(numbers(run.openAt(50))).containsExactly(1L);
  }

  @Test
  void readingStopsWhileTooManyEventsWaitForARetry() {
    Run run = new Run(1, NOTHING);
    long number = 0;
    while (run.window.hasRoom(0)) {
      run.offer(++number, EventRef.UNORDERED);
      run.fail(run.openAt(0).getFirst(), 100);
    }

    assertThat(number).isEqualTo(Window.RETRYING_MAX);
    run.done(run.openAt(100).getFirst());
    assertThat(run.window.isSaturated()).isFalse();
  }

  @Test
  @FullTier
  void manyDelayedEventsTakeLittleMemoryAndSurviveAFailover() {
    int events = 100_000;
    Run first = new Run(100, NOTHING);
    for (int number = 1; number <= events; number++) {
      first.offer(event(1, number), EventRef.UNORDERED, 1 + number * 7_919L % events, 300);
    }
    assertThat(first.window.bytes()).isZero();
    assertThat(first.window.bookkeepingBytes() + first.progress.openBytes())
        .isLessThan(3L * events);

    List<Long> dueTimes = new ArrayList<>();
    for (List<Delivery> open = first.openAt(5_000); !open.isEmpty(); open = first.openAt(5_000)) {
      open.forEach(delivery -> dueTimes.add(delivery.ref().dueMillis()));
      open.forEach(first::done);
    }

    assertThat(dueTimes).hasSize(5_000).isSorted();
    assertThat(first.save().open().size()).isEqualTo(events - 5_000);
    assertThat(first.save().place().marks()).hasSizeLessThanOrEqualTo(1);
    assertThat(folder).isEmptyDirectory();
    first.index.close();
  }

  @Test
  void eventsThatHaveExpiredAreNotWaitedFor() {
    Run first = new Run(2, NOTHING);
    first.offer(1, ANN);
    Run next = new Run(2, first.save());

    next.offer(5, ANN);
    next.openAt(0).forEach(next::done);

    assertThat(next.save()).isEqualTo(Acknowledged.upTo(Place.START.after(event(1, 5))));
  }

  @Test
  void aNewerEventWithANumberThatWasReadRevealsARestoredLog() {
    Run first = new Run(2, NOTHING);
    first.offer(1, ANN);
    first.offer(2, BOB);
    first.done(first.openAt(0).getLast());
    Run next = new Run(2, first.save());
    next.offer(1, ANN);

    assertThat(next.progress.reusesNumber(event(1, 2))).isFalse();
    PlacedEvent newer = new PlacedEvent(1, 2, 500, event(1, 2).event());
    assertThat(next.progress.reusesNumber(newer)).isTrue();
    assertThat(next.save().rewound().merged(first.save()).isDone(newer)).isFalse();
  }

  /**
   * Two nodes publish, some events are delayed, workers fail, refuse and answer in any order, loads
   * are late, and the owner dies now and then. The next owner knows only the last saved progress.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @FullTier
  void eachEventIsProcessedInKeyOrderAndNeverEarly(long seed) {
    Random random = new Random(seed);
    List<PlacedEvent> history = new ArrayList<>();
    Map<Long, Long> published = new TreeMap<>();
    Map<PlacedEvent, Long> delays = new HashMap<>();
    for (int i = 0; i < 300; i++) {
      long sequence = 1 + random.nextInt(2);
      history.add(event(sequence, published.merge(sequence, 1L, Long::sum)));
      if (random.nextInt(5) == 0) {
        delays.put(history.getLast(), 1L + random.nextInt(3_000));
      }
    }
    Set<PlacedEvent> done = new LinkedHashSet<>();
    Acknowledged saved = NOTHING;
    long now = 0;
    while (!saved.place().numbers().equals(published)) {
      Run run = new Run(1 + random.nextInt(8), saved);
      Place from = saved.place();
      Deque<PlacedEvent> coming = new ArrayDeque<>(history);
      coming.removeIf(event -> event.number() <= from.of(event.sequence()));
      List<Delivery> loading = new ArrayList<>();
      List<Delivery> open = new ArrayList<>();
      Set<PlacedEvent> doneInRun = new HashSet<>();
      for (int steps = 50 + random.nextInt(2_000); steps > 0; steps--) {
        run.now = ++now;
        if (!coming.isEmpty() && random.nextBoolean()) {
          PlacedEvent next = coming.removeFirst();
          run.offer(next, 1 + next.number() % 7, delays.getOrDefault(next, 0L), 300);
        }
        loading.addAll(run.recall());
        if (!loading.isEmpty() && random.nextBoolean()) {
          run.load(loading.remove(random.nextInt(loading.size())));
        }
        open.addAll(run.openLoaded());
        assertThat(open.stream().map(each -> each.ref().key())).doesNotHaveDuplicates();
        if (!open.isEmpty()) {
          Delivery one = open.remove(random.nextInt(open.size()));
          PlacedEvent event = one.event();
          assertThat(now).isGreaterThanOrEqualTo(delays.getOrDefault(event, 0L));
          assertThat(now).isGreaterThanOrEqualTo(one.retry().dueMillis());
          assertThat(saved.isDone(event) || doneInRun.contains(event)).isFalse();
          switch (random.nextInt(4)) {
            case 0 -> run.fail(one, now + random.nextInt(50));
            case 1 -> run.window.refused(one);
            default -> {
              run.done(one);
              done.add(event);
              doneInRun.add(event);
            }
          }
        }
        saved = random.nextInt(50) == 0 ? run.save() : saved;
      }
      saved = random.nextBoolean() ? run.save() : saved; // Otherwise the node has died.
    }

    assertThat(done).containsExactlyInAnyOrderElementsOf(history);
    Map<Long, List<Long>> order = new HashMap<>();
    done.removeAll(delays.keySet());
    for (PlacedEvent event : done) {
      order
          .computeIfAbsent(event.sequence() * 10 + event.number() % 7, _ -> new ArrayList<>())
          .add(event.number());
    }
    assertThat(order.values()).allSatisfy(numbers -> assertThat(numbers).isSorted());
  }
}
