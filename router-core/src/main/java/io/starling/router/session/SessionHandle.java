package io.starling.router.session;

import io.starling.router.broker.IngressBatch;
import io.starling.router.loop.Loop;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Fate;
import io.starling.router.port.IngressWait;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What the adapter of another protocol needs from its session besides WAMP messages.
 *
 * <p>Threads: belongs to the session's home loop.
 */
public final class SessionHandle {

  /** Ends a batch on all nodes that got events of it. */
  @FunctionalInterface
  public interface Batches {
    /** Calls {@code then} on any loop, once all subscribers have room again. */
    @SuppressWarnings("exports") // Only the core implements it.
    void end(Uri realm, IngressBatch batch, Runnable then);
  }

  private final Session session;
  private final Batches batches;

  private SessionHandle(Session session, Batches batches) {
    this.session = session;
    this.batches = batches;
  }

  /** Returns the handle of a connection's session, or null if it has none. */
  public static @Nullable SessionHandle of(Connection connection, Batches batches) {
    Session session = connection.session();
    return session == null ? null : new SessionHandle(session, batches);
  }

  public long id() {
    return session.id();
  }

  /** Returns the {@linkplain Realm#incarnation incarnation} of the realm that the client joined. */
  public int realmIncarnation() {
    return session.realm().incarnation();
  }

  public Principal principal() {
    return session.principal();
  }

  /** Returns the nanoseconds until the session expires, or the largest value if it does not. */
  public long leftAt(long now) {
    return session.leftAt(now);
  }

  /** Lets the session outlive its credential. The caller must then admit no new work with it. */
  public void postponeExpiry(Duration time) {
    session.postponeExpiry(time.toNanos());
  }

  /** Returns whether {@link #admitRequest} can refuse anything; from any thread. */
  public boolean hasQuota() {
    return session.allowance().hasQuota();
  }

  /**
   * Counts a request that the adapter serves itself as one message without a payload.
   *
   * @return the rate limit for which it must be refused, or null
   */
  public @Nullable LimitExceeded admitRequest(long now) {
    assert loop().checkThread();
    return session.allowance().takeRequest(now);
  }

  /** Returns the grants' decision on an action. An invalid or reserved URI is denied. */
  public Access decide(Action action, Uri uri) {
    return rules().isOpenToClients(uri, MatchPolicy.EXACT)
        ? rules().decide(session, action, uri)
        : Access.DENY;
  }

  /**
   * Returns whether the session may receive a topic through a subscription of {@link
   * #addSubscription}.
   */
  public boolean mayReceive(String subscription, Uri topic) {
    return switch (decide(Action.SUBSCRIBE, topic)) {
      case ALLOW -> true;
      case ASK -> session.access().external.containsKey(subscription);
      case DENY -> false;
    };
  }

  /**
   * Returns whether a grant allows a topic, or a dynamic authorizer has allowed a matching
   * subscription.
   */
  public boolean mayReceive(Uri topic) {
    return rules().isOpenToClients(topic, MatchPolicy.EXACT)
        && session.realm().broker().mayReceive(session.subscriber(), topic);
  }

  /** Returns whether a subscription is accepted, but gets only the topics that the grants allow. */
  public boolean filtersSubscription(Uri pattern, MatchPolicy match) {
    return rules().filtersSubscription(session, pattern, match);
  }

  /** Returns whether the grants rule out a pattern as a whole. It records no refusal. */
  public boolean refusesSubscription(Uri pattern, MatchPolicy match) {
    return rules().isRefusedByGrants(session, Action.SUBSCRIBE, pattern, match);
  }

  /** Returns whether the grants rule out a registration. It records no refusal. */
  public boolean refusesRegistration(Uri pattern, MatchPolicy match) {
    return rules().isRefusedByGrants(session, Action.REGISTER, pattern, match);
  }

  /**
   * Adds a subscription that the router has just allowed, and that the adapter keeps itself. It
   * counts against the quotas. If a dynamic authorizer refuses it later, the adapter gets a
   * revocation.
   *
   * @return the refusal, or null
   */
  public @Nullable Error addSubscription(String name, Uri pattern, MatchPolicy match) {
    assert loop().checkThread();
    LimitExceeded limit = session.isOpen() ? session.subscriber().addExternal() : null;
    if (limit == null && rules().hasAuthorizer(session)) {
      session.access().external.put(name, AccessRequest.of(Action.SUBSCRIBE, pattern, match));
    }
    return limit == null ? null : Errors.of(MessageType.SUBSCRIBE, Ids.MAX, limit);
  }

  /** Reverts {@link #addSubscription}. */
  public void removeSubscription(String name) {
    assert loop().checkThread();
    session.access().external.remove(name);
    session.subscriber().removeExternal();
  }

  /**
   * Sends the retained events of a subscription that the session has, after a SUBSCRIBED for the
   * request {@link Ids#MAX}. Must not be called while the router is running.
   */
  public void replayRetained(Uri pattern, MatchPolicy match) {
    SubscribeOptions options = SubscribeOptions.DEFAULT.withMatch(match).withGetRetained(true);
    session
        .realm()
        .broker()
        .resubscribe(session.subscriber(), new Subscribe(Ids.MAX, options, pattern));
    loop().drainOutputs();
  }

  /** Returns whether retained events, or live events that follow them, are still to be sent. */
  public boolean isReplaying() {
    return session.subscriber().isReplaying();
  }

  /**
   * Returns the receiver lists of a retained event that the session has just been sent. If the
   * event has been replaced since, only the session's current role is known to be eligible.
   */
  public Receivers receiversOfRetained(Uri topic, long publication) {
    KeptEvent event = findRetained(topic, publication);
    return event != null
        ? event.receivers()
        : new Receivers(null, null, null, null, null, Set.of(principal().authrole()));
  }

  /** Returns whether a topic currently retains a publication. */
  public boolean isRetained(Uri topic, long publication) {
    return findRetained(topic, publication) != null;
  }

  private @Nullable KeptEvent findRetained(Uri topic, long publication) {
    for (RetainedEvents.Change change : session.realm().retained().changes(topic, loop().now())) {
      KeptEvent event = change.event();
      if (event != null && event.id() == publication) {
        return event;
      }
    }
    return null;
  }

  /** Returns whether messages of the client still wait for a dynamic authorizer. */
  public boolean isWaiting() {
    return session.waiting() != null;
  }

  /** Returns whether a client on any node has registered a procedure. */
  public boolean isRegistered(Uri procedure) {
    return session.realm().isRegistered(procedure);
  }

  /**
   * Charges memory that the adapter keeps for the client to the session's routing memory.
   *
   * @return false if there is not enough
   */
  public boolean reserve(long bytes) {
    assert loop().checkThread();
    boolean isTaken = session.isOpen() && session.keep(bytes);
    session.adapterBytes += isTaken ? bytes : 0;
    return isTaken;
  }

  /** Releases reserved memory. The end of the session releases all of it. */
  public void release(long bytes) {
    assert loop().checkThread();
    long returned = Math.min(bytes, session.adapterBytes);
    session.adapterBytes -= returned;
    session.letGo(returned);
  }

  /**
   * Adds a testament, which is published when the session ends, even if its node dies. The grants
   * are checked then. A dynamic authorizer is asked now, without a wait for its answer.
   *
   * @param testament with a payload on the heap
   * @return the error for which it is refused, or null
   */
  public @Nullable Uri addTestament(Publish testament) {
    assert loop().checkThread();
    Uri topic = testament.topic();
    if (!rules().isOpenToClients(topic, MatchPolicy.EXACT)) {
      return WampUris.INVALID_URI;
    }
    if (!session.testaments().hasRoom(testament, rules().limits().events())
        || !session.isOpen()
        || !session.testaments().add(Testaments.Scope.DESTROYED, testament)) {
      return WampUris.LIMIT_EXCEEDED;
    }
    session.testamentsChanged();
    if (decide(Action.PUBLISH, topic) != Access.ALLOW) {
      rules().review(session, AccessRequest.of(topic, testament.options()));
    }
    return null;
  }

  /** Discards the testaments that {@link #addTestament} added. */
  public void discardTestaments() {
    assert loop().checkThread();
    if (session.testaments().flush(Testaments.Scope.DESTROYED) > 0) {
      session.testamentsChanged();
    }
  }

  /**
   * Ends the session's subscriptions, registrations and calls, and keeps only its testaments. Must
   * not be called while the router is running.
   */
  public void withdraw() {
    assert loop().checkThread();
    session.withdraw();
    loop().drainOutputs();
  }

  /**
   * Starts a batch. Until {@link #endBatch}, acknowledged publications are never dropped between
   * loops or nodes, and slow subscribers delay the batch instead of missing them.
   *
   * @param patience how long one slow subscriber can delay the batch
   */
  public void beginBatch(Duration patience) {
    assert loop().checkThread();
    session.batch =
        new IngressBatch(new IngressWait(session.loop().drawPublicationId(), patience.toMillis()));
  }

  /**
   * Asks all nodes for the deduplication ids of publications that a failed node may have stored.
   * Only their topics and options matter. Publish them after the result has completed.
   */
  public CompletableFuture<?> lookUpIds(List<Publish> planned) {
    assert loop().checkThread();
    return session.realm().broker().lookUpIds(session, planned);
  }

  /**
   * Ends the batch.
   *
   * @param then is called once all subscribers have its events queued and have room again. That can
   *     happen at once, on any loop, and while the router handles something else
   */
  public void endBatch(Runnable then) {
    assert loop().checkThread();
    IngressBatch batch = session.batch;
    if (batch == null) {
      throw new IllegalStateException("no batch has begun");
    }
    session.batch = null;
    batches.end(realm(), batch, then);
  }

  /** Records that the adapter refused a message of the client, for {@code starling why}. */
  public void refused(Uri uri, Message message, Fate fate, String detail) {
    loop().lost(new Passage(realm(), uri, message, session.party(), Party.ROUTER, fate, detail));
  }

  /** Records that the adapter dropped a message for the client, for {@code starling why}. */
  public void dropped(Uri uri, Message message, Fate fate) {
    session.missed(1);
    loop().lost(new Passage(realm(), uri, message, Party.UNKNOWN, session.party(), fate));
  }

  /** Returns whether the session's realm is traced. */
  public boolean isTraced() {
    return loop().isObserved(realm());
  }

  /** Reports to the traces that the adapter has sent an event from a queue of its own. */
  public void traceDelivery(Uri topic, long publication, Payload payload) {
    loop()
        .tell(
            Passage.ofStored(
                realm(), topic, publication, payload, session.party(), Fate.DELIVERED));
  }

  private Loop loop() {
    return session.loop();
  }

  private Rules rules() {
    return session.realm().rules();
  }

  private Uri realm() {
    return rules().settings().uri();
  }
}
