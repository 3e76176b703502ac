package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.description.Kind;
import io.starling.kit.session.ActingSession;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Descriptions;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches each session's catalog. The router is queried only after the realm's change counter has
 * changed, and returns only a version if the session's list is unchanged.
 *
 * <p>Threads: safe for all; waits for the router, so never on an event loop.
 */
public final class Catalogs {

  private static final Logger LOG = LoggerFactory.getLogger(Catalogs.class);
  private static final Uri PROCEDURES = Uri.of("starling.procedure.list");
  private static final Uri TOPICS = Uri.of("starling.topic.list");

  /** The longest {@code retry_after_ms} that a catalog query waits for. */
  private static final long PATIENCE_MILLIS = 2_000;

  /** No list has this version. */
  private static final long NEVER = 1L << 53;

  /**
   * A session's cached catalog.
   *
   * @param offers the realm's change counter at the last query
   * @param version the version of the router's list
   * @param changes how often the session's catalog has changed
   */
  private record Held(long offers, long version, Catalog catalog, long changes) {

    /** Returns a copy updated with a later response from the router. */
    Held next(long number, long told, Catalog present) {
      return new Held(number, told, present, present == catalog ? changes : changes + 1);
    }
  }

  /** The router gives all callers the same document instance, so comparing is usually fast. */
  private record Key(Uri uri, boolean isTopic, Map<?, ?> document) {

    @Override
    @SuppressWarnings("ReferenceEquality") // Falls back to comparing the contents.
    public boolean equals(Object other) {
      return other instanceof Key key
          && isTopic == key.isTopic
          && uri.equals(key.uri)
          && (document == key.document || document.equals(key.document));
    }

    @Override
    public int hashCode() {
      return uri.hashCode(); // Hashing the document would be too slow.
    }
  }

  /** A weak cache entry, which lasts while the offer is in use. */
  private static final class Known extends WeakReference<Offer> {
    private final Key key;

    Known(Key key, Offer offer, ReferenceQueue<Offer> gone) {
      super(offer, gone);
      this.key = key;
    }
  }

  private final List<String> undescribed;
  private final ToLongFunction<Uri> numbers;
  private final Function<Uri, Names> names;
  private final Checks checks;
  private final Map<ActingSession, Held> held = Collections.synchronizedMap(new WeakHashMap<>());
  private final Map<Key, Known> offers = new ConcurrentHashMap<>();
  private final ReferenceQueue<Offer> gone = new ReferenceQueue<>();

  /** The offers being built. Other threads that need one wait for its future. */
  private final Map<Key, CompletableFuture<Offer>> coming = new ConcurrentHashMap<>();

  /** Interns catalogs, so that agents with the same offers share one. */
  private final Map<Catalog.Offered, WeakReference<Catalog>> shared = new WeakHashMap<>();

  /**
   * Creates an empty cache.
   *
   * @param undescribed URI prefixes of procedures that are tools even without a description
   * @param numbers returns a realm's change counter
   * @param names returns the names that a realm's administrators have chosen
   * @param checks runs schema validations
   */
  public Catalogs(
      List<String> undescribed,
      ToLongFunction<Uri> numbers,
      Function<Uri, Names> names,
      Checks checks) {
    this.undescribed = List.copyOf(undescribed);
    this.numbers = numbers;
    this.names = names;
    this.checks = checks;
  }

  /** Returns a counter that changes when any user's catalog in the realm may have changed. */
  long number(Uri realm) {
    return numbers.applyAsLong(realm);
  }

  /**
   * Returns a session's current catalog. It is the previous instance if nothing has changed, or if
   * the router refuses the query, for example because of too many open calls.
   *
   * @throws RpcException if the router refuses and no catalog is cached
   */
  Catalog of(ActingSession session) {
    long number = number(session.realm()); // Read before the query, so no change is missed.
    Held before = held.get(session);
    if (before != null && before.offers == number) {
      return before.catalog;
    }
    try {
      return asked(session, number, before);
    } catch (RpcException refused) {
      if (before == null) {
        throw refused;
      }
      return before.catalog;
    }
  }

  /** Returns how many changes of a session's catalog its queries have seen. */
  long changes(ActingSession session) {
    Held present = held.get(session);
    return present == null ? 0 : present.changes;
  }

  private Catalog asked(ActingSession session, long number, @Nullable Held before) {
    List<String> prefixes =
        undescribed.size() <= Descriptions.PREFIXES_MAX ? undescribed : List.of("");
    CallOutcome.Result outcome =
        told(
            session,
            PROCEDURES,
            Payload.of(
                List.of(),
                Map.of("since", before == null ? NEVER : before.version, "prefix", prefixes)));
    long version = outcome.kwargs().get("version") instanceof Long told ? told : 0;
    if (before != null && before.version == version) {
      held.put(session, before.next(number, version, before.catalog));
      return before.catalog;
    }
    List<Offer> found = new ArrayList<>();
    add(found, outcome, session.realm(), false);
    add(found, told(session, TOPICS, Payload.EMPTY), session.realm(), true);
    Catalog catalog = catalog(new Catalog.Offered(found, names.apply(session.realm())));
    held.put(
        session,
        before == null
            ? new Held(number, version, catalog, 0)
            : before.next(number, version, catalog));
    return catalog;
  }

  /** Calls the router, and retries once after a short rate limit. */
  private static CallOutcome.Result told(ActingSession session, Uri procedure, Payload payload) {
    CallOutcome outcome = session.call(procedure, payload, CallOptions.DEFAULT).join();
    if (outcome instanceof CallOutcome.Failure refusal
        && refusal.kwargs().get("retry_after_ms") instanceof Long wait
        && wait <= PATIENCE_MILLIS) {
      new CompletableFuture<@Nullable Void>()
          .completeOnTimeout(null, wait, TimeUnit.MILLISECONDS)
          .join();
      outcome = session.call(procedure, payload, CallOptions.DEFAULT).join();
    }
    return Caller.resultOf(outcome);
  }

  private Catalog catalog(Catalog.Offered found) {
    synchronized (shared) {
      WeakReference<Catalog> present = shared.get(found);
      Catalog catalog = present == null ? null : present.get();
      if (catalog == null) {
        catalog = new Catalog(found);
        // The catalog references its key, so the weak entry lasts as long as the catalog.
        shared.put(catalog.offered(), new WeakReference<>(catalog));
      }
      return catalog;
    }
  }

  private void add(List<Offer> found, CallOutcome.Result outcome, Uri realm, boolean isTopic) {
    if (outcome.args().isEmpty() || !(outcome.args().getFirst() instanceof List<?> list)) {
      return;
    }
    for (Object each : list) {
      if (each instanceof Map<?, ?> entry && isOffered(entry)) {
        Object said = entry.get("description");
        found.add(
            offer(
                realm,
                new Key(
                    Uri.of(String.valueOf(entry.get("uri"))),
                    isTopic,
                    said instanceof Map<?, ?> document ? document : Map.of())));
      }
    }
  }

  /**
   * Filters the router's list, which has every procedure if the prefixes do not fit in one call.
   */
  private boolean isOffered(Map<?, ?> entry) {
    String uri = String.valueOf(entry.get("uri"));
    return !(entry.get("match") instanceof String match && !match.equals("exact"))
        && (entry.containsKey("description") || undescribed.stream().anyMatch(uri::startsWith));
  }

  /** Returns an offer for a procedure that is in no catalog. */
  Offer unlisted(Uri realm, Uri procedure, Map<String, ?> description) {
    return offer(realm, new Key(procedure, false, description));
  }

  /** Returns the offer of a description, which all agents share. */
  private Offer offer(Uri realm, Key key) {
    Offer known = offerOf(offers.get(key));
    return known == null ? made(realm, key) : known;
  }

  /** Builds an offer. This is slow, so concurrent callers wait for the first one. */
  private Offer made(Uri realm, Key key) {
    CompletableFuture<Offer> mine = new CompletableFuture<>();
    CompletableFuture<Offer> first = coming.putIfAbsent(key, mine);
    if (first != null) {
      return Checks.join(first);
    }
    try {
      Offer present = offerOf(offers.get(key)); // Another thread may have built it.
      Offer made =
          present == null
              ? checks.run(realm, () -> make(key.uri, key.document, key.isTopic))
              : present;
      offers.put(key, new Known(key, made, gone));
      purge();
      mine.complete(made);
      return made;
    } catch (Throwable failed) { // Other threads wait for the future.
      mine.completeExceptionally(failed);
      throw failed;
    } finally {
      coming.remove(key);
    }
  }

  private static @Nullable Offer offerOf(@Nullable Known reference) {
    return reference == null ? null : reference.get();
  }

  private static Offer make(Uri uri, Map<?, ?> document, boolean isTopic) {
    Offer offer = new Offer(uri, texts(document, isTopic), isTopic);
    if (!offer.faults.isEmpty()) {
      LOG.atWarn()
          .addKeyValue("uri", uri)
          .addKeyValue("faults", String.join("; ", offer.faults))
          .log("a description is invalid, so it is not offered to agents");
    }
    return offer;
  }

  private static Map<String, @Nullable Object> texts(Map<?, ?> document, boolean isTopic) {
    Map<String, @Nullable Object> texts = new HashMap<>();
    document.forEach((key, value) -> texts.put(String.valueOf(key), value));
    if (isTopic) {
      texts.put("kind", Kind.RESOURCE.wireName());
    }
    return texts;
  }

  /** Removes the entries of garbage-collected offers, whose keys hold large descriptions. */
  private void purge() {
    for (Reference<?> each = gone.poll(); each != null; each = gone.poll()) {
      if (each instanceof Known known) {
        offers.remove(known.key, known);
      }
    }
  }
}
