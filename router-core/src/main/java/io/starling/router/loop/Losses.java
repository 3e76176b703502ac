package io.starling.router.loop;

import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Records undelivered messages. A session's losses of the same kind share one entry, so that one
 * client cannot evict the entries of others. A session that misses events or exceeds a rate is
 * logged once per minute. A closed connection and a revocation are logged immediately.
 *
 * <p>Threads: belongs to one loop, except for {@link #all}.
 */
public final class Losses extends Timer {

  static final int KEPT_MAX = 256;

  /** In a full table, a session with more entries than this evicts its own. */
  private static final int KEPT_OF_SESSION = KEPT_MAX / 4;

  static final int LINES_MAX = 20;

  /** A refused URI can be far above {@code limits.uri-length}, and its detail quotes it. */
  private static final int TEXT_CHARS_MAX = 2048;

  private static final Logger LOG = LoggerFactory.getLogger(Losses.class);
  private static final String REVOKED = "a subscription or registration lost its permission";
  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private record Kind(Uri realm, @Nullable Uri uri, MessageType type, Fate fate, long session) {}

  /**
   * Messages that were lost in the same way.
   *
   * @param match how a subscription or registration matches its URI; exact for other messages
   * @param from the sender of the last one
   * @param to its intended receiver
   * @param detail as in {@link Passage}
   * @param unixMillis when it was lost
   * @param number the number of lost messages
   */
  public record Loss(
      Uri realm,
      @Nullable Uri uri,
      MatchPolicy match,
      MessageType type,
      Fate fate,
      Party from,
      Party to,
      String detail,
      long unixMillis,
      long number) {

    /** Returns the affected party: the receiver if it is a session, otherwise the sender. */
    Party loser() {
      return to.session() == 0 ? from : to;
    }

    private boolean isEnding() {
      return fate == Fate.OVERSIZED || fate == Fate.QUEUE_FULL || fate == Fate.REVOKED;
    }

    private boolean isLogged() {
      return loser().session() != 0
          && fate != Fate.NOT_STORED
          && fate != Fate.NOT_RETAINED
          && (type == MessageType.EVENT || fate == Fate.RATE_LIMITED);
    }

    private Loss after(@Nullable Loss before) {
      return before == null
          ? this
          : new Loss(
              realm, uri, match, type, fate, from, to, detail, unixMillis, before.number + 1);
    }
  }

  /** What a session has lost in a minute. */
  private record Missed(Loss last, long number) {}

  private final TimerWheel timers;
  private final SequencedMap<Kind, Loss> kept = new LinkedHashMap<>();

  /** The number of entries per session. */
  private final Map<Long, Integer> kinds = new HashMap<>();

  private final Map<Long, Missed> unlogged = new HashMap<>();

  /** The closed connections and revocations in the current minute. */
  private long endings;

  Losses(TimerWheel timers) {
    this.timers = timers;
  }

  synchronized void add(Passage passage, long now, long unixMillis) {
    Loss added =
        new Loss(
            passage.realm(),
            shortened(passage.uri()),
            passage.match(),
            passage.message().type(),
            passage.fate(),
            passage.from(),
            passage.to(),
            shortened(passage.detail()),
            unixMillis,
            1);
    long loser = added.loser().session();
    Kind kind = new Kind(added.realm, added.uri, added.type, added.fate, loser);
    Loss known = kept.get(kind);
    kept.putLast(kind, added.after(known));
    if (known == null) {
      kinds.merge(loser, 1, Integer::sum);
    }
    if (kept.size() > KEPT_MAX) {
      remove(oldest(loser));
    }
    if (added.isEnding()) {
      if (++endings <= LINES_MAX) {
        describe(added).log(added.fate == Fate.REVOKED ? REVOKED : added.fate.text());
      }
      awaitMinute(now);
    } else if (added.isLogged() && (unlogged.size() < KEPT_MAX || unlogged.containsKey(loser))) {
      unlogged.merge(
          loser, new Missed(added, 1), (before, last) -> new Missed(last.last, before.number + 1));
      awaitMinute(now);
    }
  }

  private static @Nullable Uri shortened(@Nullable Uri uri) {
    return uri == null || uri.byteLength() <= TEXT_CHARS_MAX ? uri : Uri.of(shortened(uri.text()));
  }

  static String shortened(String text) {
    if (text.length() <= TEXT_CHARS_MAX) {
      return text;
    }
    int end = TEXT_CHARS_MAX - (Character.isLowSurrogate(text.charAt(TEXT_CHARS_MAX)) ? 1 : 0);
    return text.substring(0, end) + "...";
  }

  /** Deletes the entries of a deleted realm. */
  public synchronized void removeRealm(Uri realm) {
    kept.keySet().stream().filter(kind -> kind.realm.equals(realm)).toList().forEach(this::remove);
  }

  private void remove(Kind kind) {
    kept.remove(kind);
    kinds.computeIfPresent(kind.session, (_, number) -> number == 1 ? null : number - 1);
  }

  private void awaitMinute(long now) {
    if (!isScheduled()) {
      timers.schedule(this, now + MINUTE);
    }
  }

  /**
   * Returns the entry to evict: the session's oldest if it has many, otherwise the oldest of all.
   */
  private Kind oldest(long loser) {
    return kinds.getOrDefault(loser, 0) > KEPT_OF_SESSION
        ? kept.keySet().stream().filter(kind -> kind.session == loser).findFirst().orElseThrow()
        : kept.sequencedKeySet().getFirst();
  }

  /** Returns all entries, oldest first; from any thread. */
  public synchronized List<Loss> all() {
    return List.copyOf(kept.values());
  }

  /** Logs what was lost in the last minute. */
  @Override
  public synchronized void expired(long nowNanos) {
    unlogged.values().stream().limit(LINES_MAX).forEach(Losses::log);
    if (unlogged.size() > LINES_MAX) {
      LOG.atWarn()
          .addKeyValue("sessions", unlogged.size() - LINES_MAX)
          .log("more sessions are losing messages; they are not logged individually");
    }
    unlogged.clear();
    if (endings > LINES_MAX) {
      LOG.atWarn()
          .addKeyValue("number", endings - LINES_MAX)
          .log(
              "more connections were closed, or more subscriptions or registrations revoked; they"
                  + " are not logged individually");
    }
    endings = 0;
  }

  private static void log(Missed missed) {
    Loss last = missed.last;
    describe(last)
        .addKeyValue("number", missed.number)
        .log(
            last.type != MessageType.EVENT
                ? "a session exceeds its sending limits"
                : last.to.session() == 0
                    ? "a session's events are not being delivered"
                    : "a session is missing events");
  }

  private static LoggingEventBuilder describe(Loss loss) {
    LoggingEventBuilder line =
        LOG.atWarn()
            .addKeyValue("realm", loss.realm)
            .addKeyValue("session", loss.loser().session())
            .addKeyValue("authid", loss.loser().authid());
    return (loss.uri == null ? line : line.addKeyValue("uri", loss.uri))
        .addKeyValue("cause", loss.fate.label());
  }
}
