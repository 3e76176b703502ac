package io.starling.events.consumer;

import io.starling.events.consumer.running.Scan;
import io.starling.events.consumer.running.Surroundings;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.memory.KeptEvent;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A durable history in memory, of one topic and one node. */
final class FakeHistory implements Surroundings.Source, AutoCloseable {

  private static final long SEQUENCE = 7;
  private static final Uri TOPIC = Uri.of("com.shop.sold");
  private static final int PAGE = 50;

  private final ExecutorService loop = Executors.newSingleThreadExecutor();
  private final List<PlacedEvent> events = new ArrayList<>();
  private final List<Reading> readings = new CopyOnWriteArrayList<>();
  private int expired;

  /** How often a start was resolved. */
  final AtomicInteger lookups = new AtomicInteger();

  /** How many of the first lookups fail. */
  volatile int failingLookups;

  /** Whether readers learn that they have read everything. In a cluster, that takes a while. */
  volatile boolean catchesUp = true;

  void publish(Object argument, Map<String, ?> keywords) {
    publish(Payload.of(List.of(argument), keywords));
  }

  void publish(Payload payload) {
    publish(payload, Receivers.ALL);
  }

  void publish(Payload payload, Receivers receivers) {
    loop.execute(
        () -> {
          long number = events.size() + 1;
          events.add(
              new PlacedEvent(
                  SEQUENCE,
                  number,
                  System.currentTimeMillis(),
                  new KeptEvent(
                      1_000 + number,
                      TOPIC,
                      0,
                      false,
                      receivers,
                      null,
                      -1,
                      null,
                      Map.of(),
                      payload,
                      null)));
          readings.forEach(Reading::goOn);
        });
  }

  /** Drops the events up to a number, as a history does at its limits. */
  void expire(int last) {
    loop.execute(() -> expired = last);
  }

  /** Drops the events after a number and rewinds their readers, as a restored log does. */
  void restore(int last) {
    loop.execute(
        () -> {
          events.subList(last, events.size()).clear();
          readings.forEach(reading -> reading.rewind(last));
        });
  }

  int readers() {
    return (int) readings.stream().filter(each -> !(each.reader instanceof Scan)).count();
  }

  @Override
  public Following follow(
      Uri realm, MatchPolicy match, Uri topic, Start start, EventReader reader) {
    Reading reading = new Reading(reader);
    readings.add(reading);
    loop.execute(() -> reading.begin(topic, start));
    return () -> readings.remove(reading);
  }

  @Override
  public CompletableFuture<Place> findPosition(
      Uri realm, MatchPolicy match, Uri topic, Start start) {
    if (lookups.incrementAndGet() <= failingLookups) {
      return CompletableFuture.failedFuture(new IllegalStateException("not ready"));
    }
    return CompletableFuture.supplyAsync(
        () -> topic.equals(TOPIC) ? Place.START.with(SEQUENCE, numberOf(start)) : Place.START,
        loop);
  }

  private int numberOf(Start start) {
    return switch (start) {
      case Start.Now _ -> events.size();
      case Start.After(Place place) -> (int) place.of(SEQUENCE);
      default -> 0;
    };
  }

  @Override
  public void close() {
    loop.close();
  }

  private final class Reading {

    private final EventReader reader;
    private int next;

    /** False until the read begins, because earlier publications can still be in the queue. */
    private boolean isWanted;

    Reading(EventReader reader) {
      this.reader = reader;
    }

    void begin(Uri topic, Start start) {
      next = numberOf(start);
      if (!topic.equals(TOPIC)) {
        reader.begins(Place.START);
        reader.caughtUp();
        return;
      }
      reader.begins(Place.START.with(SEQUENCE, next));
      isWanted = true;
      goOn();
    }

    void rewind(int last) {
      if (next > last) {
        next = last;
        reader.moved(Place.START.with(SEQUENCE, last).succeeding(Place.START));
      }
    }

    void goOn() {
      if (isWanted) {
        reader.passed(Place.START.with(SEQUENCE, next));
      }
      if (isWanted && catchesUp && next == events.size() && readings.contains(this)) {
        reader.caughtUp();
      }
      if (isWanted && next < events.size() && readings.contains(this)) {
        isWanted = false;
        if (next < expired) {
          reader.missed(expired - next, Place.START.with(SEQUENCE, expired));
          next = expired;
        }
        List<PlacedEvent> page =
            List.copyOf(events.subList(next, Math.min(next + PAGE, events.size())));
        next += page.size();
        reader.take(
            page,
            () ->
                loop.execute(
                    () -> {
                      isWanted = true;
                      goOn();
                    }));
      }
    }
  }
}
