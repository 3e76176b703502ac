package io.starling.router.port;

import io.starling.settings.Checked;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Key;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A topic or pattern whose events a realm stores (WAMP, "Event History"), with its limits. At a
 * limit the oldest events are evicted, unless {@code full} says otherwise.
 *
 * @param events maximum number of events; zero selects the default, which is unlimited on disk
 * @param bytes maximum total size; an in-memory history skips an event that alone exceeds it. Zero
 *     in the constructor selects the default
 * @param time maximum age of an event, zero for no limit; null for the default of a durable
 *     history, which is {@link #TIME_ON_DISK} and spares the events that its readers need
 * @param durable whether the events are on disk, and survive a restart
 * @param copies the number of nodes that should store each event on disk
 * @param copiesMissing what happens to publications while fewer nodes can store them
 * @param full what happens at a limit while consumers or bridges need the oldest events
 * @param zoneReplication whether an acknowledgement waits for a replica in another zone
 */
public record HistorySettings(
    @Key(fallback = "exact", doc = "How topics are matched.") MatchPolicy match,
    @Key(doc = "Topic or pattern whose events are stored.") Uri uri,
    @Key(
            fallback = "0",
            min = "1",
            max = "100000000",
            zero = "10000, or no limit if `durable`",
            doc =
                "Maximum number of events across all of the history's topics. The oldest"
                    + " are evicted.")
        int events,
    @Key(
            name = "size",
            bytes = true,
            fallback = "0",
            min = "1KiB",
            max = "1024GiB",
            zero = "16MiB, or 1GiB if `durable`",
            doc = "Memory or disk space for the events. The oldest are evicted.")
        long bytes,
    @Key(
            unset = "off, or 7d if `durable`",
            min = "1s",
            max = "3650d",
            zero = "forever",
            doc =
                "Maximum age of a stored event. The default spares the events that a consumer or"
                    + " bridge still needs.")
        @Nullable Duration time,
    @Key(
            fallback = "false",
            doc =
                "Stores the events on disk, so that they survive a restart. A publication"
                    + " is then acknowledged only after it is on disk.")
        boolean durable,
    @Key(
            fallback = "2",
            min = "1",
            max = "7",
            doc =
                "If `durable`, the number of nodes that store each event. An"
                    + " acknowledgement waits for all reachable replicas.")
        int copies,
    @Key(
            name = "copies_missing",
            fallback = "accept",
            doc =
                "If `durable`, whether to accept or refuse publications while fewer than"
                    + " `copies` nodes can store them.")
        MissingCopies copiesMissing,
    @Key(
            fallback = "drop_oldest",
            doc =
                "If `durable`, what to do when the history is full of events that"
                    + " consumers or bridges still need: evict the oldest, or refuse new"
                    + " publications.")
        Full full,
    @Key(
            name = "zone_replication",
            fallback = "sync",
            doc =
                "If `durable`, when an acknowledgement waits for a replica in another zone. `sync`:"
                    + " whenever such a replica is reachable. `strict`: always. `async`: only if"
                    + " the node's own zone has too few nodes.")
        ZoneReplication zoneReplication)
    implements Checked, TopicPattern {

  /** What happens to publications while too few nodes can store them. */
  public enum MissingCopies {
    /** They are stored on the reachable nodes. */
    ACCEPT,
    /** They are refused, and not delivered. */
    REFUSE
  }

  /** What happens when a history is full of events that consumers or bridges need. */
  public enum Full {
    /** The oldest events are evicted; consumers count them as missed. */
    DROP_OLDEST,
    /** New events are refused, and not delivered. */
    REFUSE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether an acknowledgement waits for a replica in another zone than the publisher's node. */
  public enum ZoneReplication {
    /** It waits while another zone is reachable. */
    SYNC,
    /** It always waits. Publications are refused while no other zone is reachable. */
    STRICT,
    /** It waits for the node's own zone. Another zone gets an extra replica afterwards. */
    ASYNC
  }

  /** The maximum age in a durable history without {@link #time}. */
  public static final Duration TIME_ON_DISK = Duration.ofDays(7);

  private static final int EVENTS_IN_MEMORY = 10_000;
  private static final long BYTES_IN_MEMORY = 16 << 20;
  private static final long BYTES_ON_DISK = 1 << 30;

  /** Applies the defaults, and checks the limits. */
  public HistorySettings {
    if (events == 0 && !durable) {
      events = EVENTS_IN_MEMORY;
    }
    if (!durable) {
      copies = 1;
      copiesMissing = MissingCopies.ACCEPT;
      full = Full.DROP_OLDEST;
      zoneReplication = ZoneReplication.SYNC;
    }
    if (bytes == 0) {
      bytes = durable ? BYTES_ON_DISK : BYTES_IN_MEMORY;
    }
    if (time == null && !durable) {
      time = Duration.ZERO;
    }
    if (events < 0 || bytes < 1 || (time != null && time.isNegative())) {
      throw new IllegalArgumentException("history of " + uri + ": each limit must be positive");
    }
  }

  /** Waits for another zone while one is reachable. */
  public HistorySettings(
      MatchPolicy match,
      Uri uri,
      int events,
      long bytes,
      @Nullable Duration time,
      boolean durable,
      int copies,
      MissingCopies copiesMissing,
      Full full) {
    this(
        match,
        uri,
        events,
        bytes,
        time,
        durable,
        copies,
        copiesMissing,
        full,
        ZoneReplication.SYNC);
  }

  /** Evicts the oldest events at a limit. */
  public HistorySettings(
      MatchPolicy match,
      Uri uri,
      int events,
      long bytes,
      @Nullable Duration time,
      boolean durable,
      int copies,
      MissingCopies copiesMissing) {
    this(match, uri, events, bytes, time, durable, copies, copiesMissing, Full.DROP_OLDEST);
  }

  /** Stores events in memory. */
  public HistorySettings(MatchPolicy match, Uri uri, int events, long bytes, Duration time) {
    this(match, uri, events, bytes, time, false, 1, MissingCopies.ACCEPT);
  }

  /** Returns the age at which an event expires; zero for never. */
  public Duration ageMax() {
    return time == null ? TIME_ON_DISK : time;
  }

  /** Returns these settings with the {@link #ageMax} as an explicit time. */
  public HistorySettings withExplicitTime() {
    return new HistorySettings(
        match, uri, events, bytes, ageMax(), durable, copies, copiesMissing, full, zoneReplication);
  }

  /**
   * Returns these settings with each limit raised until it keeps the unread events that another
   * durable history keeps.
   */
  public HistorySettings keepingAsMuchAs(HistorySettings other) {
    boolean expiresSooner =
        expiresUnread() && (!other.expiresUnread() || ageMax().compareTo(other.ageMax()) < 0);
    return new HistorySettings(
        match,
        uri,
        events == 0 || other.events == 0 ? 0 : Math.max(events, other.events),
        Math.max(bytes, other.bytes),
        expiresSooner ? other.time : time,
        durable,
        copies,
        copiesMissing,
        other.full == Full.REFUSE ? Full.REFUSE : full,
        zoneReplication);
  }

  /** Returns whether the maximum age also applies to events that readers still need. */
  public boolean expiresUnread() {
    return time != null && !time.isZero();
  }

  /** Returns whether an event expires before a consumer with this delay can process it. */
  public boolean expiresWithin(Duration delay) {
    return expiresUnread() && full != Full.REFUSE && delay.compareTo(ageMax()) >= 0;
  }

  /** Refuses topics to which no client can publish, and a zone rule that cannot be met. */
  @Override
  public void check() {
    if (!uri.isValid(match.rule(false))) {
      throw ConfigException.of("uri", Objects.requireNonNull(UriPatterns.mistake(match, uri)));
    }
    if (uri.isInNamespace("wamp") || uri.isInNamespace("starling")) {
      throw ConfigException.of(
          "uri",
          "'" + uri + "' is reserved for the router; only events that clients publish are stored");
    }
    if (zoneReplication == ZoneReplication.STRICT && copies < 2) {
      throw ConfigException.of(
          "zone_replication",
          "the value 'strict' needs a second copy to store in another zone; set copies to 2 or"
              + " more");
    }
  }

  /** Finds a {@code *} in the URI, and values that only a durable history can honor. */
  @Override
  public List<ConfigProblem> mistakes(Map<String, Object> written) {
    List<ConfigProblem> mistakes = new ArrayList<>();
    String inUri = UriPatterns.mistake(match, uri);
    if (inUri != null) {
      mistakes.add(new ConfigProblem(null, "uri", inUri));
    }
    new TreeMap<String, Object>(
            Map.of(
                "copies",
                copies,
                "copies_missing",
                copiesMissing,
                "full",
                full,
                "zone_replication",
                zoneReplication))
        .forEach(
            (key, effective) -> {
              if (!effective.equals(written.getOrDefault(key, effective))) {
                mistakes.add(
                    new ConfigProblem(
                        null,
                        key,
                        "has no effect without durable: true; add that setting, or remove " + key));
              }
            });
    return mistakes;
  }
}
