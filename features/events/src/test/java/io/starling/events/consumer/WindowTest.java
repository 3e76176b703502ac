package io.starling.events.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowTest {

  private static final Acknowledged NOTHING = Acknowledged.upTo(Place.START);

  private static PlacedEvent event(long sequence, long number) {
    return new PlacedEvent(
        sequence,
        number,
        number,
        new KeptEvent(
            100 * sequence + number,
            Uri.of("com.shop.sold"),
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

  private static void offer(Window window, PlacedEvent event, @Nullable Object key) {
    if (window.isNew(event)) {
      window.take(event, key);
    }
  }

  private static List<Delivery> open(Window window, long now) {
    List<Delivery> open = new ArrayList<>();
    for (Delivery next = window.next(now); next != null; next = window.next(now)) {
      open.add(next);
    }
    return open;
  }

  private static List<Long> numbers(List<Delivery> deliveries) {
    return deliveries.stream().map(delivery -> delivery.event().number()).toList();
  }

  @Test
  void eventsOfOneKeyComeOneAfterTheOtherAndOthersBesideThem() {
    Window window = new Window(10, NOTHING);
    offer(window, event(1, 1), "ann");
    offer(window, event(1, 2), "ann");
    offer(window, event(1, 3), "bob");

    List<Delivery> first = open(window, 0);
    assertThat(numbers(first)).containsExactly(1L, 3L);
    window.done(first.getFirst());

    assertThat(numbers(open(window, 0))).containsExactly(2L);
  }

  @Test
  void anEventThatFailsHoldsUpItsKeyOnly() {
    Window window = new Window(1, NOTHING);
    offer(window, event(1, 1), "ann");
    offer(window, event(1, 2), "ann");
    offer(window, event(1, 3), "bob");

    window.failed(open(window, 0).getFirst(), 100);

    assertThat(numbers(open(window, 99))).containsExactly(3L);
    assertThat(window.due()).isEqualTo(100);
  }

  @Test
  void anEventThatNobodyTookIsTheNextOneAgainAndWasNotTried() {
    Window window = new Window(1, NOTHING);
    offer(window, event(1, 1), null);
    offer(window, event(1, 2), null);

    window.refused(open(window, 0).getFirst());

    Delivery again = open(window, 0).getFirst();
    assertThat(again.event().number()).isEqualTo(1);
    assertThat(again.attempts()).isZero();
  }

  @Test
  void noMoreAreOpenThanTheWindowHas() {
    Window window = new Window(2, NOTHING);
    for (int i = 1; i < 9; i++) {
      offer(window, event(1, i), null);
    }

    assertThat(open(window, 0)).hasSize(2);
  }

  @Test
  void eventsThatTheHistoryHasForgottenAreNotWaitedFor() {
    Window window = new Window(2, NOTHING);
    offer(window, event(1, 1), null);
    Window next = new Window(2, window.acknowledged());

    offer(next, event(1, 5), null);
    open(next, 0).forEach(next::done);

    assertThat(next.acknowledged()).isEqualTo(Acknowledged.upTo(Place.START.after(event(1, 5))));
  }

  /**
   * Two nodes publish, callees fail, refuse and answer in any order, and the node of the consumer
   * dies now and then. What it had written down last is all that the next one knows.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void eachEventIsDoneInTheOrderOfItsKeyWhateverHappens(long seed) {
    Random random = new Random(seed);
    int events = 300;
    List<PlacedEvent> history = new ArrayList<>();
    Map<Long, Long> published = new TreeMap<>();
    for (int i = 0; i < events; i++) {
      history.add(event(1 + random.nextInt(2), 0)); // The number follows.
      PlacedEvent last = history.removeLast();
      history.add(event(last.sequence(), published.merge(last.sequence(), 1L, Long::sum)));
    }
    Map<PlacedEvent, Integer> done = new LinkedHashMap<>();
    Set<PlacedEvent> sinceWritten = new HashSet<>();
    Acknowledged written = NOTHING;
    long now = 0;
    while (!written.place().numbers().equals(published)) {
      Window window = new Window(1 + random.nextInt(8), written);
      Place from = written.place();
      List<PlacedEvent> coming =
          new ArrayList<>(
              history.stream()
                  .filter(event -> event.number() > from.of(event.sequence()))
                  .toList());
      List<Delivery> open = new ArrayList<>();
      int steps = 50 + random.nextInt(2_000);
      for (int step = 0; step < steps; step++) {
        now++;
        if (!coming.isEmpty() && random.nextBoolean()) {
          PlacedEvent next = coming.removeFirst();
          offer(window, next, next.number() % 7);
        }
        open.addAll(open(window, now));
        assertThat(open).extracting(Delivery::key).doesNotHaveDuplicates();
        if (!open.isEmpty()) {
          Delivery one = open.remove(random.nextInt(open.size()));
          switch (random.nextInt(4)) {
            case 0 -> window.failed(one, now + random.nextInt(50));
            case 1 -> window.refused(one);
            default -> {
              window.done(one);
              boolean isRepeated = done.merge(one.event(), 1, Integer::sum) > 1;
              assertThat(isRepeated && !sinceWritten.contains(one.event()))
                  .as("%s was written down as done", one.event())
                  .isFalse();
              sinceWritten.add(one.event());
            }
          }
        }
        if (random.nextInt(20) == 0) {
          written = window.acknowledged();
          sinceWritten.clear();
        }
      }
      if (random.nextBoolean()) { // Otherwise the node has died.
        written = window.acknowledged();
        sinceWritten.clear();
      }
    }

    assertThat(done.keySet()).containsExactlyInAnyOrderElementsOf(history);
    Map<Object, List<Long>> order = new HashMap<>();
    done.keySet()
        .forEach(
            event ->
                order
                    .computeIfAbsent(
                        event.sequence() * 10 + event.number() % 7, _ -> new ArrayList<>())
                    .add(event.number()));
    assertThat(order.values())
        .allSatisfy(numbers -> assertThat(numbers).isSortedAccordingTo(Comparator.naturalOrder()));
  }
}
