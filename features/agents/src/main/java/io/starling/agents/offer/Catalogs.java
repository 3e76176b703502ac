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
 * What the sessions of agents are offered. The router is asked what they may use when that may be
 * something else than before, and answers in a word when it is not.
 *
 * <p>Threads: safe for all; waits for the router, so never on an event loop.
 */
public final class Catalogs {

  private static final Logger LOG = LoggerFactory.getLogger(Catalogs.class);
  private static final Uri PROCEDURES = Uri.of("starling.procedure.list");
  private static final Uri TOPICS = Uri.of("starling.topic.list");

  /** The longest pause that an agent waits for what it is offered. */
  private static final long PATIENCE_MILLIS = 2_000;

  /** No list has this version. */
  private static final long NEVER = 1L << 53;

  /**
   * What a session was offered last.
   *
   * @param offers their number then
   * @param version of the list
   * @param changes how often it was offered something else than before
   */
  private record Held(long offers, long version, Catalog catalog, long changes) {

    /** Returns the same with a later answer of the router. */
    Held next(long number, long told, Catalog present) {
      return new Held(number, told, present, present == catalog ? changes : changes + 1);
    }
  }

  /** The router gives all callers the same document, which is quick to see. */
  private record Key(Uri uri, boolean isTopic, Map<?, ?> document) {

    @Override
    @SuppressWarnings("ReferenceEquality") // The words are compared when it is another object.
    public boolean equals(Object other) {
      return other instanceof Key key
          && isTopic == key.isTopic
          && uri.equals(key.uri)
          && (document == key.document || document.equals(key.document));
    }

    @Override
    public int hashCode() {
      return uri.hashCode(); // That of a document takes longer than all else.
    }
  }

  /** An offer as long as anybody has it. */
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

  /** Offers that are being made, for which others wait who need the same. */
  private final Map<Key, CompletableFuture<Offer>> coming = new ConcurrentHashMap<>();

  /** Agents that are offered the same have the same catalog. */
  private final Map<Catalog.Offered, WeakReference<Catalog>> shared = new WeakHashMap<>();

  /**
   * Makes them.
   *
   * @param undescribed how the procedures begin that are tools though nobody has described them
   * @param numbers gives another number when somebody in a realm may be offered something else
   * @param names those of a realm
   * @param checks judges schemas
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

  /** Returns another number when somebody in a realm may be offered something else. */
  long number(Uri realm) {
    return numbers.applyAsLong(realm);
  }

  /**
   * Returns what a session is offered now: the same object as before when nothing has changed, or
   * when the router does not tell, as when the session has too many calls open.
   *
   * @throws RpcException when it has not told before
   */
  Catalog of(ActingSession session) {
    long number = number(session.realm()); // Before the router answers, so nothing is missed.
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

  /** Returns how often a session was offered something else than before, as far as it has asked. */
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

  /** Asks the router, and once more if the session has to slow down for a moment. */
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
        // The catalog has its key, which is there as long as somebody has the catalog.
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

  /** The router lists every procedure if it cannot be asked for all prefixes in one call. */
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

  /** It takes long to make one, so agents that ask at the same time wait for the first of them. */
  private Offer made(Uri realm, Key key) {
    CompletableFuture<Offer> mine = new CompletableFuture<>();
    CompletableFuture<Offer> first = coming.putIfAbsent(key, mine);
    if (first != null) {
      return Checks.join(first);
    }
    try {
      Offer present = offerOf(offers.get(key)); // Somebody may have been quicker.
      Offer made =
          present == null
              ? checks.run(realm, () -> make(key.uri, key.document, key.isTopic))
              : present;
      offers.put(key, new Known(key, made, gone));
      purge();
      mine.complete(made);
      return made;
    } catch (Throwable failed) { // Others wait for it.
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

  /** Descriptions are long, so none stays behind its offer. */
  private void purge() {
    for (Reference<?> each = gone.poll(); each != null; each = gone.poll()) {
      if (each instanceof Known known) {
        offers.remove(known.key, known);
      }
    }
  }
}
