package io.starling.events.erasure;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.events.reading.FutureEvents;
import io.starling.events.reading.StoredLetters;
import io.starling.router.Router;
import io.starling.router.port.UriPatterns;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/**
 * Finds the erasures that one call of {@link EraseProcedure} needs. A failed or truncated search
 * only warns the caller of the events that remain. It waits for disks and other nodes.
 */
record ErasurePlan(Router router, Eraser eraser, AdminCall call) {

  /** A topic is erased up to a time, and the call waits until all clocks have passed it. */
  private static final long CLOCK_DIFFERENCE_MAX_MILLIS = 5_000;

  /** Events are dated by the router's clock, which follows the system's clock only loosely. */
  private static final long CLOCK_MARGIN_MILLIS = 50;

  /** Events that are published while the call runs are not this far ahead of the cutoff. */
  private static final long FUTURE_MILLIS = 30_000;

  /** How many events one search erases by their ids. */
  private static final int FOUND_MAX = 10_000;

  /** Returns the requested erasure last, after those that it needs in addition. */
  List<Erasure> ofEvents() {
    long publication = call.numberKeyword("publication", 0);
    String topic = call.textKeyword("topic");
    if ((publication == 0) == (topic == null)) {
      throw AdminException.invalid("specify either publication or topic");
    }
    if (topic == null) {
      return List.of(Erasure.ofPublication(publication));
    }
    Uri uri = Uri.of(topic);
    if (UriPatterns.mistake(MatchPolicy.EXACT, uri) != null) {
      throw AdminException.invalid("topic: expected one exact topic, found '" + topic + "'");
    }
    return ofTopic(uri);
  }

  private List<Erasure> ofTopic(Uri topic) {
    LongSummaryStatistics offsets = router.clockOffsets();
    long difference = offsets.getMax() - offsets.getMin();
    if (difference > CLOCK_DIFFERENCE_MAX_MILLIS) {
      call.warn(
          "not erased: up to "
              + difference / 1_000
              + " seconds of in-memory histories and MQTT queues, because the nodes' clocks differ;"
              + " synchronize them, and repeat the command");
      // A later cutoff would erase what the node with the slowest clock publishes next.
      long slowest = System.currentTimeMillis() + offsets.getMin() - CLOCK_MARGIN_MILLIS;
      return upTo(topic, slowest, slowest);
    }
    long cutoff = System.currentTimeMillis() + offsets.getMax() + CLOCK_MARGIN_MILLIS;
    EraseProcedure.pause(Duration.ofMillis(difference + 2 * CLOCK_MARGIN_MILLIS));
    return upTo(topic, cutoff, cutoff + FUTURE_MILLIS);
  }

  /** Erases a topic up to a cutoff, and the events that a wrong clock has dated after a time. */
  private List<Erasure> upTo(Uri topic, long cutoff, long misdatedAfter) {
    List<Erasure> erasures = new ArrayList<>();
    String misdated = "events with timestamps in the future";
    try {
      Set<Long> found = FutureEvents.find(router, call.realm(), topic, misdatedAfter, FOUND_MAX);
      found.forEach(id -> erasures.add(Erasure.ofPublication(id)));
      if (found.size() > FOUND_MAX) {
        warnOf(misdated, "there are too many");
      }
    } catch (AdminException unreadable) {
      warnOf(misdated, FailureText.of(unreadable));
    }
    // It replaces the topic's earlier erasure, which a wrong clock must not undo.
    RealmErasures earlier = eraser.of(call.realm().uri());
    erasures.add(
        Erasure.ofTopic(
            topic, earlier == null ? cutoff : Math.max(cutoff, earlier.cutoffOf(topic))));
    return erasures;
  }

  /** Returns the erasures for the dead letters of some erased events, and for theirs in turn. */
  List<Erasure> ofDeadLetters(List<Erasure> events, List<Uri> topics) {
    RealmErasures erased = new RealmErasures();
    events.forEach(erased::add);
    List<Erasure> letters = new ArrayList<>();
    int known;
    do {
      known = letters.size();
      for (Uri topic : topics) {
        try {
          collect(topic, erased, letters);
        } catch (AdminException unreadable) {
          warnOf("dead letters on " + topic, FailureText.of(unreadable));
        }
      }
    } while (letters.size() > known && letters.size() < FOUND_MAX);
    if (letters.size() == FOUND_MAX) {
      warnOf("further dead letters", "there are too many");
    }
    return letters;
  }

  private void collect(Uri topic, RealmErasures erased, List<Erasure> letters) {
    StoredLetters.read(
        router,
        call.realm(),
        topic,
        letter -> {
          long id = letter.stored().event().id();
          if (letters.size() < FOUND_MAX
              && erased.covers(letter.publication(), letter.publishedMillis(), letter::topic)
              && !erased.covers(id, letter.stored().unixMillis(), () -> topic)) {
            letters.add(Erasure.ofPublication(id));
            erased.add(letters.getLast());
          }
        });
  }

  private void warnOf(String remains, String reason) {
    call.warn("not erased: " + remains + " (" + reason + "); repeat the command");
  }
}
