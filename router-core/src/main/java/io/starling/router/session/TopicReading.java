package io.starling.router.session;

import io.starling.router.broker.Subscriber;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a durable topic for the node's own code. The broker sees a subscriber whose session the
 * meta API does not know. The realm and its history can be created later, or deleted and recreated.
 *
 * <p>Threads: belongs to one loop, except for {@link #close}.
 */
public final class TopicReading extends Timer implements Following {

  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Loop loop;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Uri realm;
  private final MatchPolicy match;
  private final Uri topic;
  private final EventReader reader;
  private Start start;
  private Runnable leave = () -> {};
  private boolean isClosed;

  /**
   * Creates a reader.
   *
   * @param realms returns the loop's part of a realm, or null if the realm does not exist
   */
  @SuppressWarnings("exports") // Only the router's loop calls it.
  public TopicReading(
      Loop loop,
      Function<Uri, @Nullable LocalRealm> realms,
      Uri realm,
      MatchPolicy match,
      Uri topic,
      Start start,
      EventReader reader) {
    this.loop = loop;
    this.realms = realms;
    this.realm = realm;
    this.match = match;
    this.topic = topic;
    this.start = start;
    this.reader = reader;
  }

  /** Begins to read, or tries again in a second. */
  public void begin() {
    LocalRealm local = realms.apply(realm);
    if (local == null) {
      pause("there is no realm " + realm, start);
    } else if (!isClosed) {
      Subscriber subscriber = new Subscriber(new RouterPeer(loop));
      leave = () -> local.broker().leave(subscriber);
      local.broker().follow(subscriber, match, topic, start, reader, this::pause);
    }
  }

  private void pause(String reason, Start next) {
    start = next;
    if (!isClosed) {
      reader.waits(reason);
      loop.timers().schedule(this, loop.now() + PAUSE_NANOS);
    }
  }

  @Override
  public void expired(long nowNanos) {
    begin();
  }

  @Override
  public void close() {
    Loop.postFromOutside(
        loop,
        () -> {
          isClosed = true;
          loop.timers().cancel(this);
          leave.run();
        },
        0);
  }
}
