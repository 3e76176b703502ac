package io.starling.router.session;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.loop.Peer;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallRequest;
import io.starling.router.port.Counter;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmRights;
import io.starling.router.port.Reservation;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Rules;
import io.starling.settings.Durations;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a realm's dynamic authorizers, reads their results, and caches the decisions that ask for
 * it, by principal and request. It discards an answer if permissions changed while the call was
 * open.
 *
 * <p>Threads: belongs to one loop.
 */
final class AuthorizerCalls {

  private static final Logger LOG = LoggerFactory.getLogger(AuthorizerCalls.class);
  private static final int CACHED_MAX = 10_000;
  private static final int ENTRY_BYTES = 96;
  private static final long CACHE_SECONDS_MAX = TimeUnit.DAYS.toSeconds(1);
  private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Set<Uri> OUTAGES =
      Set.of(
          WampUris.NO_SUCH_REALM,
          WampUris.NO_SUCH_PROCEDURE,
          WampUris.TIMEOUT,
          WampUris.CANCELED,
          WampUris.UNAVAILABLE,
          WampUris.NO_AVAILABLE_CALLEE,
          WampUris.LIMIT_EXCEEDED);

  /** A decision applies only to the credential and the options that it was made for. */
  private record Key(Principal who, AccessRequest request) {}

  private record Cached(Decision decision, long bytes) {}

  /** One call of an authorizer. */
  final class Question {

    final AccessRequest request;

    /** Whether it is about access that the session has already. */
    final boolean isReview;

    /** Set if the session is reauthorized while the authorizer may be reading older data. */
    boolean isOutdated;

    /** Cancels the call. It holds the request's memory, which only an open session pays for. */
    Runnable cancel = () -> {};

    private final Session session;
    private final Principal who;
    private final @Nullable DynamicAuthorizer asked;
    private final long askedVersion = rights.version();
    private final long askedEvictions = evictions;

    private Question(Session session, AccessRequest request, boolean isReview) {
      this.isReview = isReview;
      this.session = session;
      this.who = session.principal();
      this.asked = rights.dynamic(who.rights());
      this.request = request;
    }

    /** Returns the decision, or null if the question has to be asked again. */
    @Nullable Decision answered(CallOutcome outcome) {
      session.access().answered(this);
      if (!session.isOpen()) {
        return Decision.REFUSED;
      }
      boolean isCurrent =
          !isOutdated && askedVersion == rights.version() && who.equals(session.principal());
      if (!isCurrent && !(isReview && isStillDecisive())) {
        return null;
      }
      Decision decision = read(who, outcome);
      if (isCurrent && decision.cachedUntil().isPresent() && askedEvictions == evictions) {
        cache(new Key(who, request), decision);
      }
      return decision;
    }

    /**
     * A review uses even an outdated answer, or frequent changes and renewals would keep refused
     * access alive. Each of them causes another review.
     */
    private boolean isStillDecisive() {
      return Objects.equals(asked, rights.dynamic(session.principal().rights()))
          && switch (realm
              .rules()
              .decide(session, request.action(), request.uri(), request.match())) {
            case ASK -> true;
            case ALLOW, DENY -> false;
          };
    }
  }

  private final LocalRealm realm;
  private final RealmRights rights;
  private final LinkedHashMap<Key, Cached> cached = new LinkedHashMap<>();
  private final Reservation memory;
  private final long cachedBytesMax;
  private long cachedBytes;
  private long version;
  private long evictions;
  private long loggedPeriod = Long.MIN_VALUE;

  AuthorizerCalls(LocalRealm realm, RealmRights rights, MemoryAccount account, int loops) {
    this.realm = realm;
    this.rights = rights;
    this.memory = account.open();
    this.cachedBytesMax = account.budget().limit(account.holder()) / loops;
  }

  /** Releases the cache's memory, because the realm was deleted. */
  void close() {
    memory.close();
  }

  boolean covers(Peer peer) {
    return rights.dynamic(peer.principal().rights()) != null;
  }

  /**
   * Returns the decision of the grants or of the cache, or null if the authorizer has to be asked.
   */
  @Nullable Decision known(Session session, AccessRequest request) {
    Rules rules = realm.rules();
    return switch (rules.decide(session, request.action(), request.uri(), request.match())) {
      case ALLOW -> Decision.ALLOWED;
      case DENY -> Decision.REFUSED;
      case ASK ->
          rules.isValid(request.uri(), request.match())
              ? cached(new Key(session.principal(), request))
              : Decision.REFUSED;
    };
  }

  private @Nullable Decision cached(Key key) {
    long current = rights.version();
    if (current != version) {
      version = current;
      cached.clear();
      cachedBytes = 0;
      memory.resize(0);
    }
    Cached entry = cached.get(key);
    return entry == null || entry.decision.hasExpired(realm.loop().now()) ? null : entry.decision;
  }

  private void cache(Key key, Decision decision) {
    Cached entry = new Cached(decision, ENTRY_BYTES + HeapSize.ofGraph(key, cachedBytesMax));
    Cached replaced = cached.remove(key);
    cached.put(key, entry);
    cachedBytes += entry.bytes - (replaced == null ? 0 : replaced.bytes);
    while (cached.size() > CACHED_MAX
        || cachedBytes > cachedBytesMax
        || (!memory.tryResize(cachedBytes) && !cached.isEmpty())) {
      cachedBytes -= cached.pollFirstEntry().getValue().bytes;
    }
  }

  /** Drops cached decisions. The answers to open questions will not be cached either. */
  void evict(BiPredicate<Principal, AccessRequest> isAffected) {
    evictions++;
    for (var entries = cached.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<Key, Cached> entry = entries.next();
      if (isAffected.test(entry.getKey().who, entry.getKey().request)) {
        cachedBytes -= entry.getValue().bytes;
        entries.remove();
      }
    }
    memory.resize(cachedBytes);
  }

  /**
   * Asks the session's authorizer.
   *
   * @param then creates the mail that takes the outcome, in a later turn of the loop
   */
  void ask(Session session, AccessRequest request, BiFunction<Question, CallOutcome, Mail> then) {
    ask(new Question(session, request, false), then);
  }

  private void ask(Question question, BiFunction<Question, CallOutcome, Mail> then) {
    Session session = question.session;
    session.access().questions.add(question);
    Consumer<CallOutcome> post =
        outcome -> Loop.postFromOutside(realm.loop(), then.apply(question, outcome), 0);
    DynamicAuthorizer authorizer = question.asked;
    if (authorizer == null || !session.isOpen()) { // Either has only just happened.
      post.accept(new CallOutcome.Result(List.of(false), Map.of()));
      return;
    }
    question.cancel = call(authorizer, question.request.toArguments(session.details()), post);
  }

  /** See {@link AccessReviews.Review#ask}. */
  void review(Session session, AccessRequest held, Consumer<@Nullable Decision> then) {
    ask(
        new Question(session, held, true),
        (question, outcome) -> () -> then.accept(question.answered(outcome)));
  }

  /** Repeats the question with which a task was started. The decision arrives in a later turn. */
  void askAgain(Principal who, Payload question, Consumer<? super Decision> then) {
    DynamicAuthorizer authorizer = rights.dynamic(who.rights());
    Consumer<Decision> post = decision -> realm.loop().defer(() -> then.accept(decision));
    if (authorizer == null) {
      post.accept(Decision.REFUSED);
    } else {
      var _ = call(authorizer, question, outcome -> post.accept(read(who, outcome)));
    }
  }

  /** Returns the action that cancels the call. */
  private Runnable call(
      DynamicAuthorizer authorizer, Payload arguments, Consumer<CallOutcome> then) {
    realm.loop().count(Counter.AUTHORIZATIONS_ASKED);
    LocalRealm where = realm.other(authorizer.realm());
    if (where == null) {
      then.accept(CallOutcome.Failure.of(WampUris.NO_SUCH_REALM, "no such realm"));
      return () -> {};
    }
    return where.startCall(
        CallRequest.of(authorizer.procedure(), arguments, authorizer.timeout()), then);
  }

  private Decision read(Principal who, CallOutcome outcome) {
    if (outcome instanceof CallOutcome.Failure failure) {
      logFailure(who, failure.text());
      return failure.isUndelivered() || OUTAGES.contains(failure.error())
          ? Decision.FAILED
          : Decision.INVALID_ANSWER;
    }
    Object first = outcome.args().isEmpty() ? null : outcome.args().getFirst();
    Map<?, ?> answer =
        first instanceof Map<?, ?> map ? map : Collections.singletonMap("allow", first);
    if (!(answer.get("allow") instanceof Boolean allow)) {
      logFailure(who, "it did not return true, false or {allow, cache, disclose}");
      return Decision.INVALID_ANSWER;
    }
    String ignored = allow ? ignoredPart(outcome) : null;
    if (ignored != null) {
      logFailure(who, "its result has " + ignored);
      return Decision.INVALID_ANSWER;
    }
    Object cache = answer.get("cache");
    long seconds =
        Boolean.TRUE.equals(cache)
            ? CACHE_SECONDS_MAX
            : Math.min(
                Durations.of(cache, ChronoUnit.SECONDS).orElse(Duration.ZERO).toSeconds(),
                CACHE_SECONDS_MAX);
    return new Decision(
        allow ? null : WampUris.NOT_AUTHORIZED,
        Boolean.TRUE.equals(answer.get("disclose")),
        seconds == 0
            ? OptionalLong.empty()
            : OptionalLong.of(realm.loop().now() + TimeUnit.SECONDS.toNanos(seconds)));
  }

  /**
   * Describes a part of a result that has no effect but may be meant as a condition, or is null.
   */
  private static @Nullable String ignoredPart(CallOutcome outcome) {
    if (outcome.args().size() > 1 || !outcome.kwargs().isEmpty()) {
      return "keyword results or several values";
    }
    Map<?, ?> answer = outcome.args().getFirst() instanceof Map<?, ?> map ? map : Map.of();
    for (Map.Entry<?, ?> entry : answer.entrySet()) {
      Object value = entry.getValue();
      boolean isUnderstood =
          switch (String.valueOf(entry.getKey())) {
            case "allow", "disclose" -> value instanceof Boolean;
            case "cache" ->
                value instanceof Boolean
                    || value instanceof Number
                    || Durations.of(value, ChronoUnit.SECONDS).isPresent();
            default -> false;
          };
      if (value != null && !isUnderstood) {
        return "an unknown key or an invalid value: " + entry.getKey();
      }
    }
    return null;
  }

  /** Logs the first failure of each period, because a client can cause failures at will. */
  private void logFailure(Principal who, String text) {
    DynamicAuthorizer authorizer = rights.dynamic(who.rights());
    long period = Math.floorDiv(realm.loop().now(), LOG_PERIOD_NANOS);
    if (period != loggedPeriod && authorizer != null) {
      loggedPeriod = period;
      LOG.atWarn()
          .addKeyValue("procedure", authorizer.procedure())
          .log("a dynamic authorizer failed, so the request is refused: {}", text);
    }
  }
}
