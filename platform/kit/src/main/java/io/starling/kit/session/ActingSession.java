package io.starling.kit.session;

import io.starling.client.session.ClientSession;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenCall;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.SessionEnd;
import io.starling.client.session.SessionObserver;
import io.starling.documents.expression.EncodedJson;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.router.session.SessionHandle;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A pooled WAMP session that logs in once, and makes the calls of all requests with the same
 * credentials. It leaves when it is idle, when its token expires, or at a maximum age, so that the
 * credentials are checked again.
 *
 * <p>Threads: lives on the loop of its {@link LocalClient}; {@link #call} and {@link #retire} are
 * for any thread.
 */
public final class ActingSession {

  /** How long the watchers of a retired session have to move to its successor. */
  private static final Duration MOVING = Duration.ofSeconds(10);

  /** The size limit of an outcome without a memory account. Built-in results are the largest. */
  private static final long OUTCOME_MAX = Runtime.getRuntime().maxMemory() / 4;

  /** The lifetime for a token that is accepted after its expiry, because clocks differ. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** How long the calls that a token has started can continue after it expires. */
  private static final Duration FINISHING = Duration.ofMinutes(1);

  /** How long a publication waits for a node that does not answer about its deduplication id. */
  private static final Duration ID_LOOKUP = Duration.ofSeconds(2);

  /** Connects a client to the router. */
  @FunctionalInterface
  public interface Connector {

    /** Connects a client with the given origin. */
    LocalClient connect(Origin origin, LocalClient.Receiver receiver);
  }

  /**
   * The time limits of a session.
   *
   * @param idle the maximum time without a call
   * @param life the maximum age
   */
  public record Times(Duration idle, Duration life) {}

  private final Credential credential;
  private final Times times;
  private final CompletableFuture<ActingSession> opened;
  private final SessionOwner owner;
  private final boolean needsGrace;
  private final LocalSession local = new LocalSession(new Observer());
  private final ClientSession session = local.session();
  private volatile Map<String, Object> welcome = Map.of();
  private volatile String clientId = "";
  private volatile long id;
  private volatile @Nullable SessionHandle handle;
  private long used;
  private volatile long ends;
  private final Watches watches = new Watches(this::answered);
  private boolean isHeard = true;
  private volatile boolean isRetired;
  private volatile boolean hasEnded;

  private ActingSession(
      Credential credential,
      Times times,
      CompletableFuture<ActingSession> opened,
      SessionOwner owner) {
    this.credential = credential;
    this.times = times;
    this.opened = opened;
    this.owner = owner;
    this.needsGrace = !credential.timeLeft(GRACE).isPositive();
  }

  /**
   * Opens a session.
   *
   * @param opened completes with the session, or fails with {@link ApiError}
   */
  static void open(
      Connector connector,
      Credential credential,
      Origin origin,
      Times times,
      CompletableFuture<ActingSession> opened,
      SessionOwner owner) {
    ActingSession acting = new ActingSession(credential, times, opened, owner);
    acting.local.open(
        connector,
        origin,
        credential.realm(),
        LocalSession.introduction("starling-http", credential.methods(), credential.authid()));
    CompletableFuture<?> _ =
        opened.whenComplete(
            (_, refused) -> {
              if (refused instanceof TimeoutException) { // The caller has stopped waiting.
                acting.local.client().disconnect();
              }
            });
  }

  public Uri realm() {
    return credential.realm();
  }

  /** Returns the authid that the router assigned. */
  public String authid() {
    return String.valueOf(welcome.get("authid"));
  }

  /**
   * Returns a name that is stable across logins; empty for an anonymous user, whose authid changes.
   */
  public String user() {
    return credential.isAnonymous() ? "" : authid();
  }

  boolean hasAccessToken() {
    return credential.methods().contains("oauth2");
  }

  /** Returns the token's OAuth 2 client id; empty for none. */
  public String clientId() {
    return clientId;
  }

  public long id() {
    return id;
  }

  /** Returns the details of WELCOME. */
  public Map<String, Object> welcome() {
    return welcome;
  }

  // ---------------------------------------------------------------------------- calls

  /**
   * Encodes large arguments on the calling thread, so that they do not block an event loop.
   *
   * @throws ApiError if they cannot be encoded in a message
   */
  public static Payload encoded(Payload payload) {
    try {
      return LocalClient.encoded(payload);
    } catch (IllegalArgumentException unsound) {
      throw ApiError.ofArgument(unsound);
    }
  }

  /**
   * Calls a procedure; from any thread. If this session has just left, its successor makes the
   * call.
   *
   * @return completes on the session's loop or another thread; fails with {@link SessionEnded}, or
   *     with {@link ApiError} if there is no successor
   */
  public CompletableFuture<CallOutcome> call(Uri procedure, Payload payload, CallOptions options) {
    return call(procedure, payload, options, new ValueBound(OUTCOME_MAX));
  }

  /**
   * Like {@link #call(Uri, Payload, CallOptions)}, with a memory account.
   *
   * @param memory is charged with the outcome's estimated bytes before parsing; if it throws, the
   *     call fails
   */
  public CompletableFuture<CallOutcome> call(
      Uri procedure, Payload payload, CallOptions options, LongConsumer memory) {
    return start(procedure, payload, options, memory).outcome();
  }

  /** Like {@link #call(Uri, Payload, CallOptions, LongConsumer)}, but the call can be cancelled. */
  public RunningCall start(
      Uri procedure, Payload payload, CallOptions options, LongConsumer memory) {
    RunningCall running = new RunningCall();
    request(running.outcome(), memory, calling(procedure, payload, options, running));
    return running;
  }

  /** Returns whether limits, such as a payload size or a rate, may apply to it. */
  public boolean hasQuota() {
    SessionHandle joined = handle;
    return joined == null || joined.hasQuota();
  }

  /**
   * Counts a request that sends no message against the session's rate limits; from any thread.
   *
   * @return fails with {@link ApiError} if the request must be refused
   */
  public CompletableFuture<?> admit() {
    if (!hasQuota() && isOpen()) { // Saves the hop to its loop.
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    request(
        outcome,
        _ -> {},
        (acting, _) -> {
          LimitExceeded limit =
              acting.local.handle().map(it -> it.admitRequest(System.nanoTime())).orElse(null);
          if (limit == null) {
            outcome.complete(new CallOutcome.Result(List.of(), Map.of()));
          } else {
            outcome.completeExceptionally(
                new ApiError(429, WampUris.RATE_LIMITED.text(), limit.text()));
          }
        });
    return outcome;
  }

  /**
   * Publishes an event; from any thread.
   *
   * @param options must set {@code acknowledge}
   * @return as for {@link #call}; the result's keyword {@code publication_id} identifies the event
   */
  public CompletableFuture<CallOutcome> publish(
      Uri topic, Payload payload, PublishOptions options) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    request(
        outcome,
        new ValueBound(),
        (acting, listener) ->
            acting.session.publish(options, topic, payload, listener.ofPublication()));
    return outcome;
  }

  /**
   * Like {@link #publish}, but first looks up the deduplication id on the other nodes, because this
   * node misses the ids published while it was down.
   */
  public CompletableFuture<CallOutcome> publishUnlessStored(
      Uri topic, Payload payload, PublishOptions options) {
    return local
        .lookUpIds(List.of(new Publish(1, options, topic, Payload.EMPTY)))
        .completeOnTimeout(null, ID_LOOKUP.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(_ -> publish(topic, payload, options));
  }

  /**
   * Starts a call with progressive results; from any thread.
   *
   * @param progress receives them on the session's loop
   * @param memory see {@link #call(Uri, Payload, CallOptions, LongConsumer)}
   */
  public RunningCall start(
      Uri procedure,
      Payload payload,
      CallOptions options,
      Consumer<CallOutcome.Result> progress,
      ValueMemory.Share memory) {
    return start(procedure, payload, options, progress, memory, false);
  }

  /**
   * Like {@link #start(Uri, Payload, CallOptions, Consumer, ValueMemory.Share)}.
   *
   * @param passesJson whether a sole result may stay an {@link EncodedJson}, because the caller
   *     only passes it on
   */
  public RunningCall start(
      Uri procedure,
      Payload payload,
      CallOptions options,
      Consumer<CallOutcome.Result> progress,
      ValueMemory.Share memory,
      boolean passesJson) {
    RunningCall running = new RunningCall();
    request(
        new Request(
            running.outcome(),
            result -> PendingOutcome.passProgress(result, memory, progress),
            memory,
            passesJson,
            calling(procedure, payload, options, running)),
        false);
    return running;
  }

  private static BiConsumer<ActingSession, PendingOutcome> calling(
      Uri procedure, Payload payload, CallOptions options, RunningCall running) {
    return (acting, listener) -> {
      OpenCall call = acting.session.call(options, procedure, payload, listener, System.nanoTime());
      running.begun(() -> acting.interrupt(call));
    };
  }

  private void interrupt(OpenCall call) {
    local.execute(() -> session.cancel(call, CancelMode.KILLNOWAIT));
  }

  /**
   * A watch on a topic.
   *
   * @param begun completes when the subscription is active, or has failed
   * @param end stops the watch
   */
  public record Watched(CompletableFuture<@Nullable Void> begun, Runnable end) {}

  /**
   * Subscribes to a topic until the session ends; from any thread.
   *
   * @param action runs for each event, on the session's loop
   */
  public Watched watch(Uri topic, Runnable action) {
    CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
    Runnable adding =
        () -> {
          if (isOpen()) {
            watches.add(session, topic, action, () -> begun.complete(null));
          } else {
            begun.complete(null);
          }
        };
    if (!local.execute(adding)) {
      begun.complete(null);
    }
    return new Watched(begun, () -> local.execute(() -> watches.remove(session, topic, action)));
  }

  /** Resets the idle timeout, as a call does. */
  public void keep() {
    local.execute(() -> used = System.nanoTime());
  }

  /** Returns whether the session accepts calls. The value can be stale. */
  public boolean isOpen() {
    return !hasEnded && !isRetired && ends - System.nanoTime() > 0;
  }

  /** Returns this session while it is open, and otherwise logs in again. */
  CompletableFuture<ActingSession> current() {
    if (isOpen()) {
      return opened;
    }
    owner.forget();
    return owner.successor();
  }

  /**
   * A request to the router.
   *
   * @param progress receives progressive results
   * @param memory is charged with the outcome
   * @param sending sends the request in a session, on its loop
   */
  private record Request(
      CompletableFuture<CallOutcome> outcome,
      Consumer<Payload> progress,
      LongConsumer memory,
      boolean passesJson,
      BiConsumer<ActingSession, PendingOutcome> sending) {}

  private void request(
      CompletableFuture<CallOutcome> outcome,
      LongConsumer memory,
      BiConsumer<ActingSession, PendingOutcome> sending) {
    Consumer<Payload> progress =
        result -> {
          throw new IllegalStateException("progressive results were not requested");
        };
    request(new Request(outcome, progress, memory, false, sending), false);
  }

  private void request(Request request, boolean isRepeated) {
    CompletableFuture<CallOutcome> outcome = request.outcome;
    try {
      local
          .client()
          .execute(
              () -> {
                if (isOpen()) {
                  send(request);
                } else if (isRepeated) {
                  outcome.completeExceptionally(ApiError.busy("the session has ended"));
                } else {
                  repeat(request);
                }
              });
    } catch (RejectedExecutionException stopped) {
      outcome.completeExceptionally(ApiError.busy("the node has stopped"));
    }
  }

  private void send(Request request) {
    used = System.nanoTime();
    try {
      request.sending.accept(
          this,
          new PendingOutcome(
              request.outcome,
              this::answered,
              request.progress,
              request.memory,
              owner::work,
              request.passesJson));
    } catch (IllegalArgumentException unsound) { // Nothing was sent.
      request.outcome.completeExceptionally(ApiError.ofArgument(unsound));
    } catch (RuntimeException bug) {
      request.outcome.completeExceptionally(bug);
    }
  }

  /** Retries in the successor, because this session left after it was looked up. */
  @SuppressWarnings("FutureReturnValueIgnored") // Failures reach the outcome.
  private void repeat(Request request) {
    owner
        .successor()
        .whenComplete(
            (next, refused) -> {
              if (next == null) {
                request.outcome.completeExceptionally(refused);
              } else {
                next.request(request, true);
              }
            });
  }

  private void answered() {
    if (isRetired && session.pendingRequests() == 0 && (watches.isEmpty() || !isHeard)) {
      session.leave(WampUris.CLOSE_REALM);
    }
  }

  // ---------------------------------------------------------------------------- the login

  private void prove(Challenge challenge) {
    String signature = credential.answer(challenge);
    local.client().execute(() -> session.authenticate(signature, Map.of()));
  }

  private void refuse() {
    opened.completeExceptionally(ApiError.busy("too many logins at once"));
    local.client().disconnect();
  }

  private void joined(Welcome message) {
    welcome = message.details();
    clientId = credential.clientId();
    id = message.session();
    used = System.nanoTime();
    long life = (needsGrace ? GRACE : credential.timeLeft(times.life())).toNanos();
    handle = local.client().handle();
    ends = used + (handle == null ? life : Math.min(life, handle.leftAt(used)));
    if (handle != null) {
      handle.postponeExpiry(FINISHING);
    }
    lookLater(Math.min(times.idle().toNanos(), ends - used));
    opened.complete(this);
  }

  // ---------------------------------------------------------------------------- the end

  private void lookLater(long nanos) {
    local.client().schedule(Duration.ofNanos(nanos), this::look);
  }

  private void look() {
    if (hasEnded) {
      return;
    }
    long now = System.nanoTime();
    long idleLeft = times.idle().toNanos() - (now - used);
    long lifeLeft = ends - now;
    if (lifeLeft <= 0 || (idleLeft <= 0 && session.pendingRequests() == 0)) {
      retireHere();
    } else {
      lookLater(Math.max(1, Math.min(idleLeft <= 0 ? times.idle().toNanos() : idleLeft, lifeLeft)));
    }
  }

  /**
   * Stops accepting calls. Leaves once the open calls are answered, and the watchers have had time
   * to move to another session.
   */
  void retire() {
    if (!local.execute(this::retireHere)) {
      owner.forget();
    }
  }

  private void retireHere() {
    isRetired = true;
    owner.forget();
    answered();
    if (!watches.isEmpty()) {
      local.client().schedule(MOVING, this::leaveUnheard);
    }
  }

  private void leaveUnheard() {
    isHeard = false;
    answered();
  }

  private void ended(SessionEnd end) {
    hasEnded = true;
    owner.forget();
    opened.completeExceptionally(
        end instanceof SessionEnd.Aborted refused
            ? credential.refused(
                refused.reason(),
                refused.message().isEmpty() ? refused.reason().text() : refused.message())
            : ApiError.busy("logins are temporarily unavailable; try again later"));
    local.client().disconnect();
  }

  /** Handles the login, the events of watched topics, and the session's end. */
  private final class Observer implements SessionObserver {

    @Override
    public void challenged(Challenge challenge) {
      if (Credential.takesLong(challenge)) {
        owner.derive(() -> prove(challenge), ActingSession.this::refuse);
      } else {
        prove(challenge);
      }
    }

    @Override
    public void joined(Welcome message) {
      ActingSession.this.joined(message);
    }

    @Override
    public void received(Event event) {
      watches.received(event);
    }

    @Override
    public InvocationListener invoked(OpenInvocation open, Invocation invocation) {
      throw new IllegalStateException("nothing was registered");
    }

    @Override
    public void subscriptionRevoked(Revocation revocation) {
      watches.revoked(revocation.id());
    }

    @Override
    public void registrationRevoked(Revocation revocation) {}

    @Override
    public void ended(SessionEnd end) {
      ActingSession.this.ended(end);
    }
  }
}
