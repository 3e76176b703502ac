package io.starling.client;

import io.starling.client.mapping.Mapper;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.MessageTooLongException;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.SessionEnd;
import io.starling.client.transport.Connector;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's lifecycle: its link, the subscriptions and registrations that outlive a link, and
 * reconnection.
 *
 * <pre>
 *   start           joined            ended, to be retried
 *  ------> JOINING ---------> JOINED ----------------------> WAITING
 *           |  ^  |             |                             |  |
 *           |  |  |             | ended for good              |  |
 *           |  |  |             v                             |  |
 *           |  |  +--------> CLOSED &lt;-- close ---------------|--+
 *           |  |                                              |
 *           |  +---------------- the delay is over -----------+
 *           |                                                 ^
 *           +------------- ended, to be retried --------------+
 * </pre>
 *
 * <p>{@link #execute}, {@link #offer}, {@link #submit}, {@link #session()} and {@link #close} may
 * be called from any thread; everything else is confined to the home loop.
 */
final class ClientCore implements Link.Owner, Mailbox.Owner {

  private enum State {
    JOINING,
    JOINED,
    WAITING,
    CLOSED
  }

  /** The backoff for resuming a session. It starts fast, because most outages are short. */
  private static final ReconnectPolicy RETURN =
      new ReconnectPolicy(Duration.ofMillis(50), Duration.ofSeconds(5), Integer.MAX_VALUE);

  private final ClientConfig config;
  private final Mapper mapper;
  private final Routers routers;
  private final HomeLoop loop;
  private final Dispatcher dispatcher;
  private final RandomGenerator random;
  private final Mailbox mailbox;
  private final Subscriptions subscriptions = new Subscriptions();
  private final Registrations registrations = new Registrations();
  private final UnfinishedWork unfinished = new UnfinishedWork();
  private final SessionNews news;
  private final ConnectionMonitor monitor;
  private final Deliveries deliveries;
  private final Verbs verbs;
  private final Restoration restoration;
  private final Retries retries;
  private final OfflineQueue offline;
  private final Handover handover;
  private final CompletableFuture<@Nullable Void> firstJoin = new CompletableFuture<>();
  private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
  private State state = State.WAITING;
  private @Nullable Link link;
  private HomeLoop.@Nullable Timer retryTimer;
  private @Nullable Renewal renewal;
  private @Nullable String firstUser;

  /** The reason for GOODBYE, while closing waits for unfinished work. */
  private @Nullable Uri leavingReason;

  private boolean isDraining;
  private boolean hasUnregistered;
  private boolean isRestored;
  private boolean everJoined;
  private boolean closing;
  private int attempts;
  private volatile @Nullable SessionInfo session;

  ClientCore(
      ClientConfig config,
      List<Connector> connectors,
      HomeLoop loop,
      Dispatcher dispatcher,
      RandomGenerator random) {
    this.config = config;
    this.mapper = new Mapper(config.mapper(), config.serializers().getFirst());
    this.routers = new Routers(connectors);
    this.handover = new Handover(routers, this::connectSuccessor);
    this.loop = loop;
    this.dispatcher = dispatcher;
    this.random = random;
    this.mailbox = new Mailbox(loop, config.limits().requestsWaiting(), this);
    this.offline = new OfflineQueue(loop, dispatcher, config.limits().requestsWaiting());
    Logger log = LoggerFactory.getLogger(WampClient.class);
    this.news = new SessionNews(config.listener(), dispatcher.lane(), log);
    this.monitor = new ConnectionMonitor(config, log);
    this.deliveries = new Deliveries(this, subscriptions, registrations, news, config.limits());
    this.verbs = new Verbs(this, subscriptions, registrations);
    IntFunction<Optional<Duration>> delays = attempt -> config.reconnect().delay(attempt, random);
    this.restoration = new Restoration(subscriptions, registrations, verbs, news, loop, delays);
    this.retries = new Retries(this, loop, delays);
  }

  Retries retries() {
    return retries;
  }

  ClientConfig config() {
    return config;
  }

  Restoration restoration() {
    return restoration;
  }

  Dispatcher dispatcher() {
    return dispatcher;
  }

  Verbs verbs() {
    return verbs;
  }

  /** Adds a listener that is called on the home loop, and must not block. From any thread. */
  void addListener(SessionListener listener) {
    news.internal.add(listener);
  }

  void removeListener(SessionListener listener) {
    news.internal.remove(listener);
  }

  long nowNanos() {
    return loop.nowNanos();
  }

  /** Returns the current session, or empty if there is none. */
  Optional<SessionInfo> session() {
    return Optional.ofNullable(session);
  }

  /** Returns the state that the application sees. From any thread. */
  ConnectionState connectionState() {
    return monitor.state();
  }

  /** Completes when the client is permanently closed. */
  CompletableFuture<@Nullable Void> closed() {
    return closed;
  }

  /** Makes the first connection, and returns its outcome. */
  CompletableFuture<@Nullable Void> start() {
    if (!loop.execute(this::connect)) {
      dispatcher.fail(firstJoin, new ConnectionException("the client's event loops are closed"));
    }
    return firstJoin;
  }

  /** Runs a task on the loop, after all earlier requests. A closed client drops it. */
  void execute(Runnable task) {
    mailbox.post(task::run);
  }

  /** Like {@code execute}, but returns false if the mailbox is full. */
  boolean offer(Runnable task) {
    return mailbox.offer(task::run);
  }

  /** Runs a task on the loop, or completes its future at once when the client is closed. */
  void execute(CompletableFuture<@Nullable Void> future, Runnable task) {
    mailbox.post(
        new Mailbox.Request() {
          @Override
          public void run() {
            task.run();
          }

          @Override
          public void abandon() {
            dispatcher.complete(future, null);
          }
        });
  }

  /** Runs a request on the loop with the established link, or fails its future. */
  void submit(CompletableFuture<?> future, Consumer<Link> request) {
    boolean accepted =
        mailbox.offer(
            new Mailbox.Request() {
              @Override
              public void run() {
                if (config.recovering() && (!isRestored || handover.holdsRequests())) {
                  offline.add(new OfflineQueue.Entry(future, request, loop.nowNanos(), false));
                } else {
                  ClientCore.this.run(future, request);
                }
              }

              @Override
              public void abandon() {
                dispatcher.fail(future, ConnectionException.unsent("the client is closed"));
              }
            });
    if (!accepted) {
      dispatcher.fail(
          future,
          ConnectionException.unsent(
              "more than "
                  + config.limits().requestsWaiting()
                  + " requests are waiting to be sent"));
    }
  }

  /** Submits a request whose objects are mapped first, on the calling thread. */
  void submit(CompletableFuture<?> future, Payload payload, BiConsumer<Link, Payload> request) {
    try {
      Payload encoded = mapper.encode(payload);
      submit(future, current -> request.accept(current, encoded));
    } catch (IllegalArgumentException unmappable) {
      dispatcher.fail(future, unmappable);
    }
  }

  /** Queues a request of the session that has just ended for the next one. */
  void retry(OfflineQueue.Entry request) {
    offline.add(request);
    if (state == State.CLOSED) {
      offline.close();
    } else if (isRestored) { // A retired session has ended, and its successor is ready.
      loop.execute(this::sendHeldRequests);
    }
  }

  Mapper mapper() {
    return mapper;
  }

  private void run(CompletableFuture<?> future, Consumer<Link> request) {
    Link current = establishedLink();
    if (current == null) {
      dispatcher.fail(
          future, ConnectionException.unsent("the client is not connected, so it has no session"));
      return;
    }
    try {
      request.accept(current);
    } catch (UnrepresentableException e) {
      dispatcher.fail(future, new IllegalArgumentException(e.getMessage(), e));
    } catch (MessageTooLongException e) {
      dispatcher.fail(future, refusedHere(WampUris.PAYLOAD_SIZE_EXCEEDED, e));
    } catch (UnsupportedOperationException e) {
      dispatcher.fail(future, refusedHere(WampUris.FEATURE_NOT_SUPPORTED, e));
    } catch (RuntimeException e) {
      dispatcher.fail(future, e);
    }
  }

  private static WampException refusedHere(Uri error, RuntimeException cause) {
    return new WampException(
        new WampException.Caused(
            error.text(),
            List.of(String.valueOf(cause.getMessage())),
            Map.of("dispatched", "no"),
            null));
  }

  /** Leaves the realm and closes the client permanently. */
  CompletableFuture<@Nullable Void> close(String reason) {
    Lane closer = Lane.current();
    boolean drains = !config.timing().drain().isZero();
    // Bypasses the mailbox, which stalls while the router is not reading.
    if (!loop.execute(drains ? () -> drain(Uri.of(reason), closer) : this::limitClosing)) {
      dispatcher.complete(closed, null);
    } else if (!drains) {
      execute(closed, () -> leave(Uri.of(reason)));
    }
    return closed;
  }

  /** Makes a client with a drain timeout wait for a request when it closes. From any thread. */
  void finishBeforeClosing(CompletableFuture<?> request) {
    if (!config.timing().drain().isZero()) {
      unfinished.add(request);
    }
  }

  /** Takes no new work. The client still reconnects until the remaining work is finished. */
  private void drain(Uri reason, @Nullable Lane closer) {
    if (isDraining || state == State.CLOSED) {
      return;
    }
    isDraining = true;
    leavingReason = reason;
    cancelHandover();
    unfinished.await(subscriptions.wanted(), closer, () -> loop.execute(this::leaveIfDrained));
    execute(
        () -> {
          registrations.wanted().forEach(it -> verbs.unregister(it, new CompletableFuture<>()));
          hasUnregistered = true;
        });
    loop.after(config.timing().drain(), this::giveUpDraining);
    leaveIfDrained();
  }

  private void leaveIfDrained() {
    if (leavingReason != null && unfinished.isFinished() && isSessionDrained()) {
      stopDraining();
    }
  }

  private boolean isSessionDrained() {
    Link current = establishedLink();
    if (current == null) {
      return true;
    }
    return current.session().openInvocations() == 0
        && !handover.hasOpenInvocations()
        && (current.isDetached() || (hasUnregistered && current.session().awaitsOnlyCalls()));
  }

  private void stopDraining() {
    Uri reason = leavingReason;
    if (reason != null) {
      leavingReason = null;
      closing = true;
      leave(reason);
      batchEnded();
    }
  }

  /** Requests that are still unsent get the close timeout, as in a client that does not drain. */
  private void giveUpDraining() {
    Uri reason = leavingReason;
    if (reason != null) {
      leavingReason = null;
      limitClosing();
      execute(closed, () -> leave(reason));
    }
  }

  private void leave(Uri reason) {
    if (link != null) {
      link.leave(reason);
    } else if (state != State.CLOSED) {
      finish(new SessionEnd.Left());
    }
  }

  private void limitClosing() {
    closing = true;
    cancelHandover();
    if (link != null && link.isDetached()) {
      link.leave(WampUris.CLOSE_REALM);
      return;
    }
    loop.after(
        config.timing().close(),
        () -> {
          if (link != null) {
            link.drop();
          }
        });
  }

  @Nullable Link establishedLink() {
    return link != null && link.isEstablished() ? link : null;
  }

  private void connect() {
    retryTimer = null;
    connect(routers.first());
  }

  private void connect(Connector router) {
    state = State.JOINING;
    Link next = new Link(config, loop, dispatcher, this);
    link = next;
    next.connect(router);
  }

  private Link connectSuccessor(Connector router) {
    Link next = new Link(config, loop, dispatcher, this);
    // Later, because an attempt can fail at once, and the handover must know its link by then.
    loop.execute(() -> next.connect(router));
    return next;
  }

  @Override
  public void askedToMove(Link asked) {
    if (asked == link && !closing && !isDraining) {
      handover.begin();
    }
  }

  private void cancelHandover() {
    handover.cancel();
    sendHeldRequests();
  }

  private void sendHeldRequests() {
    if (isRestored && !handover.holdsRequests() && link != null && !link.isDetached()) {
      offline.drain(this::run);
      batchEnded();
    }
  }

  @Override
  public void progressed() {
    leaveIfDrained();
    Link current = establishedLink();
    if (current == null) {
      return;
    }
    Link next = handover.takeOver(current, registrations);
    if (next != null) {
      forgetSession();
      news.handedOver();
      link = next;
      joined(next, next.info());
      next.flush();
    }
  }

  @Override
  public void joined(Link joined, SessionInfo info) {
    if (joined != link) {
      return; // It takes over in progressed().
    }
    if (isAnotherUser(info)) {
      joined.abandon(
          new SessionEnd.Aborted(
              WampUris.AUTHENTICATION_DENIED,
              "the token belongs to another user; create a new client for each user"));
      return;
    }
    state = State.JOINED;
    session = info;
    mapper.writeAs(info.serializer());
    everJoined = true;
    attempts = 0;
    renewal = Renewal.start(this, loop, info, this::returnDelay);
    CompletableFuture<?> ignored =
        restoration
            .begin(joined)
            .whenComplete((done, failure) -> execute(() -> restored(joined, info)));
  }

  /** Queued requests, positions and presence states belong to the user of the first token. */
  private boolean isAnotherUser(SessionInfo info) {
    if (!config.recovering() || !info.authmethod().equals("oauth2")) {
      return false;
    }
    if (firstUser == null) {
      firstUser = info.authid();
    }
    return !firstUser.equals(info.authid());
  }

  private void restored(Link joined, SessionInfo info) {
    if (link == joined && joined.isEstablished()) {
      isRestored = true;
      handover.restored();
      offline.drain(this::run);
      monitor.connected();
      news.joined(info);
      dispatcher.complete(firstJoin, null);
    }
  }

  @Override
  public boolean detached(Link detached, @Nullable Throwable cause) {
    if (closing || detached != link) {
      return false;
    }
    // Later, when the link counts as detached, so that held requests wait for its return.
    loop.execute(handover::cancel);
    loop.execute(this::leaveIfDrained);
    RuntimeException loss = SessionEnds.exception(new SessionEnd.TransportLost(cause));
    monitor.interrupted(loss);
    news.detached(loss);
    return true;
  }

  @Override
  public Duration returnDelay(int attempt) {
    return RETURN.delay(attempt, random).orElseThrow();
  }

  @Override
  public Connector returnBy(Connector own, int attempt) {
    return routers.toReturn(own, attempt);
  }

  @Override
  public void resumed(Link resumed) {
    if (isRestored) {
      monitor.connected();
    }
    if (session != null) {
      news.resumed(session);
    }
    sendHeldRequests();
    mailbox.wake();
  }

  @Override
  public void ended(Link ended, SessionEnd end) {
    if (ended != link) {
      handover.ended(ended, end, link);
      sendHeldRequests();
      progressed();
      return;
    }
    forgetSession();
    handover.cancel();
    boolean isRetried = !closing && SessionEnds.isWorthRetrying(end, config.recovering());
    if (isRetried && state == State.JOINING && routers.hasAnother()) {
      if (everJoined) {
        news.lost(SessionEnds.exception(end), Duration.ZERO);
      }
      connect(routers.another());
      return;
    }
    link = null;
    session = null;
    Optional<Duration> delay =
        isRetried ? policyAfter(end).delay(++attempts, random) : Optional.empty();
    if (delay.isEmpty()) {
      finish(end);
      return;
    }
    state = State.WAITING;
    RuntimeException cause = causeOf(end);
    monitor.interrupted(cause);
    news.lost(cause, delay.get());
    retryTimer = loop.after(delay.get(), this::connect);
    mailbox.wake();
  }

  /**
   * Retries an unknown realm only if the client has joined it before. Otherwise its name is wrong.
   */
  private ReconnectPolicy policyAfter(SessionEnd end) {
    if (everJoined) {
      return config.reconnect();
    }
    return SessionEnds.isUnknownRealm(end)
        ? ReconnectPolicy.never()
        : config.reconnect().beforeFirstSession();
  }

  private RuntimeException causeOf(SessionEnd end) {
    return everJoined ? SessionEnds.exception(end) : SessionEnds.firstLoginException(end);
  }

  private void forgetSession() {
    isRestored = false;
    if (renewal != null) {
      renewal.stop();
    }
    subscriptions.lost();
    registrations.lost();
  }

  private void finish(SessionEnd end) {
    state = State.CLOSED;
    handover.close();
    if (retryTimer != null) {
      retryTimer.cancel();
    }
    subscriptions.closed();
    registrations.closed();
    RuntimeException cause = causeOf(end);
    if (closing || isDraining) {
      monitor.closed();
    } else {
      monitor.failed(cause);
    }
    news.closed(cause);
    mailbox.close();
    retries.close();
    offline.close();
    dispatcher.fail(firstJoin, cause);
    dispatcher.complete(closed, null);
  }

  @Override
  public void received(Link source, io.starling.wamp.message.Event event) {
    if (!isDraining) {
      deliveries.deliver(source, event);
    }
  }

  @Override
  public InvocationListener invoked(
      Link source, OpenInvocation open, io.starling.wamp.message.Invocation invocation) {
    long id = invocation.registration();
    Registration registration =
        source == link ? registrations.get(id) : handover.registration(source, id);
    return deliveries.invoke(source, registration, open, invocation);
  }

  @Override
  public void subscriptionRevoked(Revocation revocation) {
    deliveries.subscriptionRevoked(revocation);
  }

  @Override
  public void registrationRevoked(Revocation revocation) {
    deliveries.registrationRevoked(revocation);
  }

  @Override
  public void writable() {
    mailbox.wake();
  }

  @Override
  public boolean isReady() {
    return link == null || link.isWritable();
  }

  @Override
  public void batchEnded() {
    progressed();
    handover.flush();
    if (link != null) {
      link.flush();
    }
  }
}
