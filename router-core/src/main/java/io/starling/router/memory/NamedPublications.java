package io.starling.router.memory;

import io.starling.router.port.EventLimits;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Principal;
import io.starling.router.port.Reservation;
import io.starling.router.port.RoutingSettings;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication ids ({@code x_id}) of a realm's recent publications.
 *
 * <p>An id expires after two minutes, or after a day with {@link #LONG_OPTION}. The ids of bridges
 * are kept much longer, because a bridge resends its unacknowledged events after an outage of any
 * length. At the realm's limit, in number or in memory, the publishers with the most ids lose their
 * oldest ones, so a flood of ids evicts only the flooder's own.
 *
 * <p>Threads: safe for all.
 */
public final class NamedPublications {

  /** How long an ordinary id is kept. */
  public static final Duration LIFETIME = Duration.ofMinutes(2);

  /** The PUBLISH option that keeps an id for {@link #LONG_LIFETIME}. */
  public static final String LONG_OPTION = "x_id_long";

  /** Covers the retries of a webhook's sender, which come hours apart and are signed again. */
  static final Duration LONG_LIFETIME = Duration.ofDays(1);

  /** The publisher prefix of a long-lived id. Other nodes and histories store it with the id. */
  private static final String LONG_SCOPE = "\1";

  /**
   * A PUBLISH option for the node's own sessions that retry only their latest publications. Its
   * value names a window, which keeps its newest {@link #WINDOW_IDS} ids for {@link
   * #LONG_LIFETIME}.
   */
  public static final String WINDOW_OPTION = "x_id_window";

  /** The PUBLISH option that keeps one user's sources of long ids apart, such as webhook paths. */
  public static final String SOURCE_OPTION = "x_id_source";

  /** The publisher prefix of an id with a source. The source's hash follows it. */
  private static final String SOURCE_SCOPE = LONG_SCOPE + "\3";

  private static final int SOURCE_END = SOURCE_SCOPE.length() + hash("").length();

  private static final int WINDOW_IDS = 10_000;

  private static final String WINDOW_SCOPE = LONG_SCOPE + "\2";

  /** The prefix of the ids that bridges assign. A bridge never reuses an id. */
  private static final String BRIDGE_PREFIX = "bridge:";

  private static final String VIA = "x_via";

  /** The authmethod of the node's own sessions, such as the local end of a bridge. */
  private static final String NODE_LOGIN = "starling";

  /** Keeps the ids of such a session apart from the ids of a user with the same authid. */
  private static final String NODE_SCOPE = "\0";

  /** More than a bridge sends in the seconds that another node replays after a takeover. */
  private static final int BRIDGE_IDS_MAX = 100_000;

  /** Memory is reserved in steps. Every realm gets the first step, even from a full budget. */
  private static final long STEP_BYTES = 256L * PublisherIds.ID_BYTES;

  /** An eviction frees this fraction of the ids, so that it is rarely needed. */
  private static final int EVICTED_PART = 128;

  /** Longer ids are stored as a hash. */
  private static final int TEXT_MAX = 64;

  /**
   * A deduplication id, with its scope and topic.
   *
   * @param publisher the scope of the id, usually the authid
   * @param text chosen by the publisher
   */
  public record Name(String publisher, Uri topic, String text) {

    /**
     * Returns a publication's deduplication id, or null. Anonymous clients have none, because they
     * cannot be told apart.
     */
    public static @Nullable Name of(
        Principal publisher, Uri topic, Map<String, Object> attributes, RoutingSettings realm) {
      if (attributes.isEmpty() || publisher.authmethod().equals("anonymous")) {
        return null;
      }
      String scope = publisher.authmethod().equals(NODE_LOGIN) ? NODE_SCOPE : "";
      if (Boolean.TRUE.equals(attributes.get(LONG_OPTION))) {
        scope =
            attributes.get(SOURCE_OPTION) instanceof String source
                ? SOURCE_SCOPE + hash(source) + LONG_SCOPE + scope
                : LONG_SCOPE + scope;
      } else if (scope.equals(NODE_SCOPE)
          && attributes.get(WINDOW_OPTION) instanceof String window
          && !attributes.containsKey(VIA)) {
        scope = WINDOW_SCOPE + window + scope;
      }
      Name name = ofAuthid(scope + publisher.authid(), topic, attributes, realm);
      // A bridge relays the ids of many publishers under one user, so only its own ids are unique.
      return name == null || name.isOfBridge() || !attributes.containsKey(VIA) ? name : null;
    }

    /** Returns the deduplication id of an event from an external system, or null. */
    public static @Nullable Name of(IngressEvent event, RoutingSettings realm) {
      return event.source() == null
          ? null
          : ofAuthid(
              NODE_SCOPE + event.source(), event.topic(), event.options().attributes(), realm);
    }

    /**
     * Returns an id that is only shown to consumers, or null. It has no publisher, so no later
     * publication counts as its duplicate.
     */
    public static @Nullable Name label(
        Uri topic, Map<String, Object> attributes, RoutingSettings realm) {
      return attributes.isEmpty() ? null : ofAuthid("", topic, attributes, realm);
    }

    private static @Nullable Name ofAuthid(
        String authid, Uri topic, Map<String, Object> attributes, RoutingSettings realm) {
      String name = DeduplicationId.in(attributes, realm);
      if (name == null) {
        return null;
      }
      // Only a publication that crossed a bridge keeps the prefix, and with it the long lifetime.
      boolean imitatesBridge = name.startsWith(BRIDGE_PREFIX) && !attributes.containsKey(VIA);
      return new Name(
          authid, topic, name.length() <= TEXT_MAX && !imitatesBridge ? name : hash(name));
    }

    /** Returns the publisher's source prefix, or an empty string. */
    String source() {
      return publisher.startsWith(SOURCE_SCOPE) && publisher.length() > SOURCE_END
          ? publisher.substring(0, SOURCE_END)
          : "";
    }

    /** Returns whether a router bridge has assigned the id. */
    public boolean isOfBridge() {
      return text.startsWith(BRIDGE_PREFIX);
    }

    /** Returns whether a duplicate can arrive days after the original. */
    public boolean isLongLived() {
      return isOfBridge() || publisher.startsWith(LONG_SCOPE, source().length());
    }

    /** Returns whether the id is kept only while it is among the newest of its window. */
    public boolean isInWindow() {
      return publisher.startsWith(WINDOW_SCOPE);
    }
  }

  /** A publication with a deduplication id, and its outcome in external systems such as Kafka. */
  public static final class Named {

    private static final Failure REFUSED =
        new Failure(
            WampUris.UNAVAILABLE, "the first publication with this deduplication id was refused");

    private final long id;
    private volatile CompletableFuture<@Nullable Failure> elsewhere = new CompletableFuture<>();
    private volatile boolean isWitnessed;

    private Named(long id) {
      this.id = id;
    }

    public long id() {
      return id;
    }

    /** Notes that this node has accepted the publication, or has heard of its acknowledgement. */
    public void witnessed() {
      isWitnessed = true;
    }

    /** Returns false if only a log shows the publication. That log can have the only copy. */
    public boolean isWitnessed() {
      return isWitnessed;
    }

    /** Completes with null when other systems have the event, or with the reason they do not. */
    public CompletableFuture<@Nullable Failure> elsewhere() {
      return elsewhere;
    }

    /**
     * Like {@link #elsewhere}, but without the failures that a retry cannot repair. A bridge
     * retries every error, so these would block it permanently. The other system reports them
     * itself.
     */
    public CompletableFuture<@Nullable Failure> elsewhereForBridge() {
      return elsewhere.thenApply(
          failure -> failure != null && failure.isRetryable() ? failure : null);
    }

    /** Completes {@link #elsewhere}, unless the recalled publication is a different one. */
    public void recalled(long publication) {
      if (id == publication) {
        elsewhere.complete(null);
      }
    }

    /** Fails the duplicates that arrived while the publication was being refused. */
    public void refused() {
      elsewhere.complete(REFUSED);
    }

    /** After a retryable failure, returns a new outcome for the caller to complete; else null. */
    public synchronized @Nullable CompletableFuture<@Nullable Failure> beginRetry() {
      Failure failure = elsewhere.getNow(null);
      if (failure == null || !failure.isRetryable() || failure.equals(REFUSED)) {
        return null;
      }
      elsewhere = new CompletableFuture<>();
      return elsewhere;
    }
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** A user's sources share one table, so that many sources evict no other user's ids. */
  private record Owner(String publisher, boolean isBridge) {
    Owner(Name name) {
      this(name.publisher().substring(name.source().length()), name.isOfBridge());
    }
  }

  private final int most;
  private final long bridgeLifetime;
  private final Reservation memory;
  private final Map<Owner, PublisherIds> tables = new HashMap<>();
  private int size;
  private long bytes;
  private long evicted;

  /** Creates an empty set of ids with the given limits, charged to the given account. */
  public NamedPublications(EventLimits limits, MemoryAccount account) {
    this(limits.publicationNames(), limits.bridgeIdTime(), account);
  }

  NamedPublications(int most, Duration bridgeIdTime, MemoryAccount account) {
    this.most = most;
    this.bridgeLifetime = bridgeIdTime.isZero() ? Long.MAX_VALUE : bridgeIdTime.toNanos();
    this.memory = account.open();
  }

  /**
   * Adds a deduplication id.
   *
   * @return the first publication with this id, which may be the given one
   */
  public Named add(Name name, long publication, long now) {
    UUID hash = PublisherIds.hash(name);
    synchronized (this) {
      PublisherIds ids = tables.computeIfAbsent(new Owner(name), this::newTable);
      change(ids, () -> ids.expire(now));
      Named first = ids.find(hash);
      if (first != null) {
        return first;
      }
      Named added = new Named(publication);
      change(ids, () -> ids.add(hash, added, now));
      if (name.isOfBridge() && ids.size() > BRIDGE_IDS_MAX) {
        change(ids, ids::evictOldest);
      } else if (name.isInWindow() && ids.size() > WINDOW_IDS + WINDOW_IDS / 4) {
        change(ids, () -> ids.keepNewest(WINDOW_IDS));
      }
      if (size > most || !reserve()) {
        evict(1 + size / EVICTED_PART);
      }
      return added;
    }
  }

  private PublisherIds newTable(Owner owner) {
    return new PublisherIds(
        owner.publisher, owner.isBridge ? bridgeLifetime : lifetime(owner.publisher).toNanos());
  }

  private static Duration lifetime(String publisher) {
    return publisher.startsWith(LONG_SCOPE) ? LONG_LIFETIME : LIFETIME;
  }

  /** Changes a table and keeps the totals in step. */
  private void change(PublisherIds ids, Runnable change) {
    size -= ids.size();
    bytes -= ids.bytes();
    change.run();
    size += ids.size();
    bytes += ids.bytes();
  }

  private boolean reserve() {
    if (memory.bytes() == 0) {
      memory.resize(STEP_BYTES);
    }
    return bytes <= memory.bytes() || memory.tryResize(bytes + STEP_BYTES);
  }

  /** Evicts the oldest ids of the largest tables, up to half of each. */
  private void evict(int count) {
    List<PublisherIds> largestFirst = new ArrayList<>(tables.values());
    largestFirst.sort(Comparator.comparingInt(PublisherIds::size).reversed());
    int before = size;
    for (PublisherIds ids : largestFirst) {
      int half = ids.size() / 2;
      while (ids.size() > half && (before - size < count || bytes > memory.bytes())) {
        change(ids, ids::evictOldest);
      }
    }
    evicted += before - size;
    tables.values().removeIf(ids -> ids.size() == 0);
  }

  /** Returns how many ids were evicted before their time since the last call. */
  public synchronized long takeEvictions() {
    long count = evicted;
    evicted = 0;
    return count;
  }

  /**
   * Removes the expired ids of all publishers, and releases their memory.
   *
   * @return whether any ids are left, except those of bridges
   */
  public synchronized boolean expire(long now) {
    tables.values().forEach(ids -> change(ids, () -> ids.expire(now)));
    tables.values().removeIf(ids -> ids.size() == 0);
    memory.resize(Math.min(memory.bytes(), size == 0 ? 0 : bytes + STEP_BYTES));
    return tables.keySet().stream().anyMatch(owner -> !owner.isBridge);
  }

  /** Remembers a publication that was found in a log. */
  public void recall(Name name, long publication, long now) {
    add(name, publication, now).recalled(publication);
  }

  /** Returns an id's publication id; 0 if it is unknown, or an external system lacks the event. */
  public synchronized long publicationOf(Name name) {
    PublisherIds ids = tables.get(new Owner(name));
    Named first = ids == null ? null : ids.find(PublisherIds.hash(name));
    return first != null && first.elsewhere().getNow(Named.REFUSED) == null ? first.id() : 0;
  }

  /** Returns whether a publication of this age can still be deduplicated. */
  public static boolean mayBeRepeated(Name name, long ageMillis) {
    return !name.publisher().isEmpty()
        && (name.isOfBridge() || ageMillis <= lifetime(name.publisher()).toMillis());
  }

  /** Removes the id of a refused publication. */
  public synchronized void remove(Name name) {
    PublisherIds ids = tables.get(new Owner(name));
    if (ids != null) {
      change(ids, () -> ids.remove(PublisherIds.hash(name)));
    }
  }

  /** Releases all ids, because the realm was deleted. */
  public synchronized void close() {
    tables.clear();
    size = 0;
    bytes = 0;
    memory.close();
  }
}
