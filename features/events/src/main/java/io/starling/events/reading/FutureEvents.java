package io.starling.events.reading;

import io.starling.events.reading.Scan.Topic;
import io.starling.router.Router;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds stored events that a wrong clock has dated in the future. It waits for other nodes. */
public final class FutureEvents {

  private FutureEvents() {}

  /**
   * Returns the publication ids of a topic's durable and retained events that are dated after a
   * time. It stops after more than {@code most} ids.
   */
  public static Set<Long> find(Router router, Realm realm, Uri topic, long unixMillis, int most) {
    Set<Long> found = new HashSet<>();
    RetainedEvents retained = router.retained(realm.uri());
    for (Change change :
        retained == null ? List.<Change>of() : retained.changes(topic, System.nanoTime())) {
      KeptEvent event = change.event();
      if (event != null && Stamps.unixMillis(change.stamp()) > unixMillis) {
        found.add(event.id());
      }
    }
    if (!Scan.isDurable(realm, MatchPolicy.EXACT, topic)) {
      return found;
    }
    Start since = new Start.Since(Instant.ofEpochMilli(unixMillis));
    try (Scan scan = new Scan(router, new Topic(realm.uri(), MatchPolicy.EXACT, topic), since)) {
      PlacedEvent next = scan.peek(Duration.ZERO);
      while (next != null && found.size() <= most) {
        if (next.unixMillis() > unixMillis) {
          found.add(next.event().id());
        }
        scan.advance();
        next = scan.peek(Duration.ZERO);
      }
    }
    return found;
  }
}
