package io.starling.router;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.loop.RoutingShare;
import io.starling.router.loop.TimerWheel;
import io.starling.router.loop.Work;
import io.starling.router.node.NodeInbox;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Limits;
import io.starling.router.port.Link;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.RemoteNode;
import io.starling.router.session.Connection;
import io.starling.router.session.DrainScope;
import io.starling.router.session.LoadShedding;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.router.session.SessionHandle;
import io.starling.router.session.Sessions;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One loop of a router. It handles the inputs of its connections one at a time, and performs each
 * input's outputs before the method returns.
 *
 * <p>If handling a message throws, the loop logs and counts the exception, aborts only that
 * session, and continues.
 *
 * <p>Threads: all methods belong to the loop's thread, unless they say otherwise. Times are
 * nanoseconds of an arbitrary origin, the same for all loops.
 */
public final class RouterLoop {

  private static final Logger LOG = LoggerFactory.getLogger(RouterLoop.class);

  private final Router router;
  private final Ports ports;
  private final Loop loop;
  private final Sessions sessions;
  private final NodeInbox inbox;
  private final SessionHandle.Batches batches;
  private final Map<Uri, LocalRealm> realms = new HashMap<>();

  RouterLoop(
      Router router,
      int index,
      Limits limits,
      Ports ports,
      Router.Randomness randomness,
      long now) {
    this.router = router;
    this.ports = ports;
    this.loop =
        new Loop(index, limits, ports.nodes(), randomness.secret(), randomness.plain(), now);
    this.loop.setWallClock(router.wallClock());
    this.loop.setSlowCalls(router.slowCalls());
    this.loop.setObservers(router.observers());
    this.loop.setMemory(new RoutingShare(router.memory()));
    this.loop.setValues(ports.values());
    this.loop.setTracer(ports.tracer());
    this.sessions =
        new Sessions(
            loop,
            ports.authenticator(),
            this::realm,
            other -> other < router.loops() ? router.loop(other).sessions : null);
    this.inbox = router.otherNodes().add(loop, sessions, this::realm);
    this.batches = inbox::end;
  }

  @Nullable LocalRealm realm(Uri uri) {
    LocalRealm present = realms.get(uri);
    if (present == null) {
      Realm realm = router.realm(uri, loop.now());
      if (realm != null) {
        present = new LocalRealm(realm, loop, ports, sessions, inbox.calls(), router.addresses());
        realms.put(uri, present);
      }
    }
    return present;
  }

  /**
   * Sets the callback that signals work in this loop's mailbox.
   *
   * @param wakeup makes the loop's thread call {@link #drain} soon; called from any thread, at most
   *     once per batch
   */
  public void bind(Runnable wakeup) {
    loop.onWork(wakeup);
  }

  /**
   * Sets the callback that schedules the end of a round. Without it, mail wakes other loops at
   * once.
   *
   * @param request makes the loop's thread call {@link #endRound()} after the pending inputs;
   *     called on the loop's thread, at most once per round
   */
  public void onRoundEnd(Runnable request) {
    loop.onRoundEnd(request);
  }

  /**
   * Sets what runs the steps of long work, such as a replay. Without it, they go to the mailbox.
   *
   * @param executor runs a step on the loop's thread after it has served its sockets, and passes it
   *     the time; called on the loop's thread
   */
  public void onDeferredWork(Consumer<LongConsumer> executor) {
    loop.onDeferredWork(executor);
  }

  /** Sets the check that throws on any thread but the loop's. Only assertions run it. */
  public void setThreadCheck(Runnable check) {
    loop.setThreadCheck(check);
  }

  /** Wakes the loops that were sent mail in this round. */
  public void endRound() {
    loop.wakeOthers();
  }

  /** Records that this round's output has been written to the clients. */
  public void written(long now) {
    loop.endRound(now);
  }

  /** Adds a connection, and starts its HELLO timeout. */
  public Connection connect(Link link, Origin origin, long now) {
    loop.setNow(now);
    loop.count(Counter.CONNECTIONS_OPENED);
    return sessions.connect(link, origin);
  }

  /**
   * Handles a message of a client. A connection that is closed ignores it.
   *
   * @param message borrowed: its payload may be released when the method has returned
   */
  public void receive(Connection connection, Message message, long now) {
    loop.setNow(now);
    loop.count(Counter.MESSAGES_RECEIVED);
    try {
      connection.receive(message);
    } catch (RuntimeException | VirtualMachineError e) {
      failed(connection, message, e);
    }
    loop.drainOutputs();
  }

  private void failed(Connection connection, Message message, Throwable e) {
    loop.count(Counter.INTERNAL_ERRORS);
    LOG.atError()
        .setCause(e)
        .addKeyValue("session", connection.sessionId())
        .addKeyValue("message", message.type())
        .log("Handling a message failed; its session ends");
    fail(connection);
  }

  /** Runs work for a connection. An exception closes only that connection. */
  private void attempt(Connection connection, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | VirtualMachineError e) {
      loop.count(Counter.INTERNAL_ERRORS);
      LOG.atError()
          .setCause(e)
          .addKeyValue("session", connection.sessionId())
          .log("Work for a connection failed; it is closed");
      fail(connection);
    }
    loop.drainOutputs();
  }

  private void fail(Connection connection) {
    try {
      connection.fail();
    } catch (RuntimeException | VirtualMachineError e) {
      loop.count(Counter.INTERNAL_ERRORS);
      LOG.atError().setCause(e).log("Ending a session failed");
    }
  }

  /**
   * Handles a message of another node.
   *
   * @param message borrowed: its payload may be released when the method has returned
   */
  public void receive(RemoteNode from, NodeMessage message, long now) {
    loop.setNow(now);
    try {
      inbox.receive(from, message);
    } catch (RuntimeException | VirtualMachineError e) {
      loop.count(Counter.INTERNAL_ERRORS);
      LOG.atError()
          .setCause(e)
          .addKeyValue("node", from.name())
          .addKeyValue("message", message.getClass().getSimpleName())
          .log("Handling a message from another node failed");
      inbox.failed(from, message);
    }
    loop.drainOutputs();
  }

  /**
   * Drops an event or rejects a call of another node, because its realm's queue is full.
   *
   * @param queue later gets the report that causes a gap notice; returns false while it has no room
   */
  public void shed(RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue, long now) {
    loop.setNow(now);
    inbox.shed(from, message, queue);
  }

  /**
   * Returns a condition, if the last message of another node has filled another loop's mailbox.
   * Further messages of its realm should wait until that condition holds.
   */
  public @Nullable BooleanSupplier takeAwaitedRoom() {
    return loop.remoteFanOut().takeAwaited();
  }

  /** Returns the handle of a connection's session, or null if it has none. */
  public @Nullable SessionHandle handle(Connection connection) {
    return SessionHandle.of(connection, batches);
  }

  /** See {@link Router#takesEvents(Uri)}. */
  public boolean takesEvents(Uri realm) {
    return router.takesEvents(realm);
  }

  /**
   * Waits until the subscriptions and registrations of this node are active on all linked nodes. A
   * node that does not respond delays this until its link is closed.
   *
   * @param then is called on this loop: at once if no node is linked, otherwise later, while the
   *     router is running
   */
  public void whenRoutesActive(Runnable then) {
    loop.whenRoutesActive(then);
  }

  /**
   * Runs an action on any loop, once all nodes have routed the events of a realm that this loop has
   * routed so far. A node that stops or fails delays it by about two seconds. From any thread.
   */
  public void afterDelivery(Uri realm, Runnable action) {
    inbox.afterDelivery(realm, action);
  }

  /** See {@link Router#afterArrival}; for all linked nodes. */
  public void afterArrival(Uri realm, Runnable action) {
    router.afterArrival(realm, loop.nodes().nodes(), action);
  }

  /** Returns whether the mailbox is less than half full; from any thread. */
  boolean keepsUp() {
    return loop.mailbox().hasRoom(loop.limits().mailboxBytes() / 2);
  }

  /** Applies the node's memory pressure to this loop; from any thread. */
  void relieve(LoadShedding loadShedding) {
    post(() -> loadShedding.reach(sessions));
  }

  /**
   * Handles a malformed message. Its request fails if it can be identified. Otherwise the session
   * ends with ABORT.
   */
  public void violated(Connection connection, ProtocolViolation violation, long now) {
    loop.setNow(now);
    attempt(connection, () -> connection.violated(violation));
  }

  /**
   * Ends a connection, and its session if it has one, with ABORT.
   *
   * @param text a human-readable message
   */
  public void refuse(Connection connection, Uri reason, String text, long now) {
    loop.setNow(now);
    attempt(connection, () -> connection.refuse(reason, text));
  }

  /** Closes a connection without ABORT, so that its client retries the login. */
  public void postpone(Connection connection, long now) {
    loop.setNow(now);
    attempt(connection, connection::postpone);
  }

  /** Ends a connection, and its session, because too much is queued for its client. */
  public void overflow(Connection connection, long now) {
    loop.setNow(now);
    attempt(connection, connection::overflow);
  }

  /** Records that the transport is closing a connection because of an oversized message. */
  public void oversized(Connection connection, long now) {
    loop.setNow(now);
    attempt(connection, connection::oversized);
  }

  /** Handles the end of a transport. */
  public void disconnected(Connection connection, long now) {
    loop.setNow(now);
    loop.count(Counter.CONNECTIONS_CLOSED);
    attempt(connection, () -> sessions.disconnect(connection));
  }

  /** Reports that a link's queue, once above its soft limit, has shrunk to less than half of it. */
  public void writable(Connection connection, long now) {
    loop.setNow(now);
    attempt(connection, connection::writable);
  }

  /**
   * Handles up to 256 waiting mails of other loops.
   *
   * @return whether more may be waiting; if so, the wake-up has been called again
   */
  public boolean drain(long now) {
    return drain(now, () -> false);
  }

  /** Like {@link #drain(long)}, but also stops as soon as a condition holds. */
  public boolean drain(long now, BooleanSupplier isEnough) {
    loop.setNow(now);
    return loop.drainMailbox(isEnough);
  }

  /** Fires the timers that are due. If one throws, the rest fire at the next call. */
  public void advance(long now) {
    advance(now, Long.MAX_VALUE);
  }

  /** Fires due timers, with bounded work; see {@link TimerWheel#advance(long, long)}. */
  public boolean advance(long now, long movesMax) {
    loop.setNow(now);
    boolean isWorkLeft = false;
    try {
      isWorkLeft = loop.timers().advance(now, movesMax);
    } catch (RuntimeException | VirtualMachineError e) {
      loop.count(Counter.INTERNAL_ERRORS);
      LOG.atError().setCause(e).log("A timer failed");
    }
    loop.drainOutputs();
    return isWorkLeft;
  }

  /**
   * Sends GOODBYE to a client, or ABORT if it has no session yet.
   *
   * @param message a human-readable message, or null
   */
  public void sayGoodbye(Connection connection, Uri reason, @Nullable String message, long now) {
    loop.setNow(now);
    attempt(connection, () -> connection.sayGoodbye(reason, message));
  }

  /** Ends all connections because the router stops; open calls are answered first. */
  public void partFromAll(DisconnectMode disconnectMode, long now) {
    loop.setNow(now);
    sessions.forEachDrained(
        connection -> attempt(connection, () -> connection.part(disconnectMode)));
  }

  /**
   * Runs an action once, on the loop, as soon as it has no open session. Replaces any pending
   * action.
   */
  public void whenNoSessions(Runnable action) {
    sessions.whenEmpty(action);
  }

  /** See {@link Sessions#setDrainScope}. */
  public void setDrainScope(DrainScope scope) {
    sessions.setDrainScope(scope);
  }

  /** See {@link Sessions#handOver}. Call it every few milliseconds, until it returns 0. */
  public int handOver(int most, long now) {
    loop.setNow(now);
    int left = sessions.handOver(most);
    loop.drainOutputs();
    return left;
  }

  /** See {@link Sessions#clientsToMove}. */
  public int clientsToMove() {
    return sessions.clientsToMove();
  }

  /** See {@link Sessions#sendAway}. */
  public int sendAway(int most, DisconnectMode disconnectMode, long now) {
    loop.setNow(now);
    int count = sessions.sendAway(most, disconnectMode);
    loop.drainOutputs();
    return count;
  }

  /**
   * Closes idle sessions: those with no call in flight, as caller or callee, and no recent message.
   * To stop without interrupting calls, call this every few milliseconds until no session is left.
   *
   * @param most the maximum number to close, so that clients do not all reconnect at once
   * @return the number of open sessions left in the drain's scope
   */
  public int partFromIdle(int most, DisconnectMode disconnectMode, long now) {
    loop.setNow(now);
    int left = sessions.partFromIdle(most, disconnectMode);
    loop.drainOutputs();
    return left;
  }

  /**
   * Forces busy sessions to become idle. Their new calls are refused with {@code
   * wamp.error.unavailable}, and calls of their procedures go to other callees. Calls in flight
   * continue.
   *
   * @param evenInCall whether to include sessions with calls in flight. Such a call can take long,
   *     and its client cannot make other calls during that time
   */
  public void comeToRest(boolean evenInCall, long now) {
    loop.setNow(now);
    sessions.comeToRest(evenInCall);
    loop.drainOutputs();
  }

  /** Returns the number of sessions that have a call in flight. */
  public int sessionsInCall() {
    return sessions.inCall();
  }

  /** Records whose input the loop's thread is handling, or null when it has finished. */
  public void serve(@Nullable Connection connection) {
    loop.setWork(connection);
  }

  /** Returns whom the loop is working for, or null if that is unknown; from any thread. */
  public Work.@Nullable Owner currentOwner() {
    Work work = loop.work();
    return work == null ? null : work.owner();
  }

  /** Returns the timers of this loop, which transports use as well. */
  public TimerWheel timers() {
    return loop.timers();
  }

  /** Returns this loop's counters; from any thread. */
  public Counters counters() {
    return loop.counters();
  }

  /** Returns the number of open sessions on this loop. */
  public int sessions() {
    return sessions.count();
  }

  /** Returns the number of connections on this loop. */
  public int connections() {
    return sessions.connections();
  }

  Loop state() {
    return loop;
  }

  /** See {@link Router#nodesKeepUp}. */
  boolean nodesKeepUp(Uri realm) {
    return router.nodesKeepUp(realm);
  }

  SessionHandle.Batches batches() {
    return batches;
  }

  /** Posts mail that holds no payload; from any thread. */
  void post(Mail mail) {
    Loop.postFromOutside(loop, mail, 0);
  }

  /** Posts work for a realm, which is skipped if this loop has not opened it; from any thread. */
  void post(Uri realm, Consumer<LocalRealm> work) {
    post(
        () -> {
          LocalRealm local = realms.get(realm);
          if (local != null) {
            work.accept(local);
          }
        });
  }

  /** Sends GOODBYE to the sessions of the selected principals. */
  void closeSessions(LocalRealm local, Predicate<Principal> whose, GoodbyeNotice goodbyeNotice) {
    local.connectionsOf(whose).forEach(connection -> sayGoodbye(connection, goodbyeNotice));
  }

  /**
   * Closes a realm's sessions, and then deletes its diagnostics, so that a new realm of the same
   * name cannot see them; from any thread.
   */
  void postClose(Uri realm, GoodbyeNotice goodbyeNotice) {
    post(
        () -> {
          LocalRealm local = realms.remove(realm);
          if (local != null) {
            close(local, goodbyeNotice);
          }
          loop.losses().removeRealm(realm);
          loop.traffic().removeRealm(realm);
        });
  }

  private void close(LocalRealm local, GoodbyeNotice goodbyeNotice) {
    inbox.closed(local);
    local.close();
    sessions.forEachConnection(
        connection -> {
          if (connection.isIn(local)) {
            sayGoodbye(connection, goodbyeNotice);
          }
        });
  }

  private void sayGoodbye(Connection connection, GoodbyeNotice goodbyeNotice) {
    if (!goodbyeNotice.exempts(connection.sessionId())) {
      attempt(
          connection, () -> connection.sayGoodbye(goodbyeNotice.reason(), goodbyeNotice.message()));
    }
  }
}
