package io.starling.router.session;

import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.SessionIds;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Counter;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections and open sessions of one loop.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Sessions {

  /** The name of this software in WELCOME. */
  static final String AGENT = "starling";

  private final Loop loop;
  private final Authenticator authenticator;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final IntFunction<@Nullable Sessions> others;
  private final Encoder encoder;
  private final ViolationLog violations = new ViolationLog();
  private final LongMap<Session> open = new LongMap<>();
  private @Nullable Connection first;
  private int connections;
  private @Nullable PendingLogins logins;
  private @Nullable Runnable whenEmpty;
  private final NodeRelays relays = new NodeRelays(this);
  private DrainScope drainScope = DrainScope.ALL;
  private Observer observer = (_, _) -> {};

  /**
   * Creates a loop's session table.
   *
   * @param realms returns this loop's part of a realm, or null if the realm does not exist
   * @param others returns another loop's sessions by its index, or null if there is no such loop
   */
  public Sessions(
      Loop loop,
      Authenticator authenticator,
      Function<Uri, @Nullable LocalRealm> realms,
      IntFunction<@Nullable Sessions> others) {
    this.loop = loop;
    this.encoder = new Encoder(() -> loop.count(Counter.INTEGERS_ROUNDED));
    this.authenticator = authenticator;
    this.realms = realms;
    this.others = others;
  }

  /** Adds a connection, and starts its HELLO timeout. */
  public Connection connect(Link link, Origin origin) {
    Connection connection = new Connection(loop, this, link, origin);
    connection.next = first;
    if (first != null) {
      first.previous = connection;
    }
    first = connection;
    connections++;
    return connection;
  }

  /** Removes a connection whose transport is lost, unless its session can be resumed. */
  public void disconnect(Connection connection) {
    connection.disconnected();
    if (!connection.isDetached()) {
      remove(connection);
    }
  }

  /** Removes a connection that may have been removed already. */
  void remove(Connection connection) {
    if (connection == first || connection.previous != null) {
      unlink(connection);
    }
  }

  private void unlink(Connection connection) {
    if (connection.previous == null) {
      first = connection.next;
    } else {
      connection.previous.next = connection.next;
    }
    if (connection.next != null) {
      connection.next.previous = connection.previous;
    }
    connection.next = null;
    connection.previous = null;
    connections--;
  }

  /** Returns the number of open sessions. */
  public int count() {
    return open.size();
  }

  /** Runs an action once, as soon as no session is open. */
  public void whenEmpty(Runnable action) {
    if (open.size() == 0) {
      action.run();
    } else {
      whenEmpty = action;
    }
  }

  /** Returns the number of connections, including those of detached sessions. */
  public int connections() {
    return connections;
  }

  /** Visits all connections; the visitor may close them. */
  public void forEachConnection(Consumer<Connection> visitor) {
    List<Connection> all = new ArrayList<>(connections);
    for (Connection connection = first; connection != null; connection = connection.next) {
      all.add(connection);
    }
    all.forEach(visitor);
  }

  /** Sets the connections to which the following steps of a drain apply. */
  public void setDrainScope(DrainScope scope) {
    drainScope = scope;
  }

  /** Like {@link #forEachConnection}, within the drain's scope. */
  public void forEachDrained(Consumer<Connection> visitor) {
    forEachConnection(
        connection -> {
          if (drainScope.includes(connection)) {
            visitor.accept(connection);
          }
        });
  }

  /**
   * Asks clients to move to another node, because this one stops.
   *
   * @param most the maximum number of clients to ask now
   * @return the number of sessions that are moving, or have yet to be asked
   */
  public int handOver(int most) {
    if (loop.nodes().nodes().isEmpty()) {
      return 0;
    }
    int asked = 0;
    int left = 0;
    for (Connection connection = first; connection != null; connection = connection.next) {
      if (connection.phase() instanceof Open phase
          && phase.session().acceptsHandover()
          && drainScope.includes(connection)) {
        SessionDrain drain = phase.session().drain();
        if (drain.isServing() && asked++ < most) {
          drain.offerHandover();
        }
        left += drain.isServing() || drain.isHandingOver() ? 1 : 0;
      }
    }
    return left;
  }

  /** Returns how many clients must move before this node stops; 0 if they have no other node. */
  public int clientsToMove() {
    if (loop.nodes().nodes().isEmpty()) {
      return 0;
    }
    return count(drainScope::includesClient);
  }

  private int count(Predicate<Connection> which) {
    int count = 0;
    for (Connection connection = first; connection != null; connection = connection.next) {
      count += which.test(connection) ? 1 : 0;
    }
    return count;
  }

  /**
   * Sends some clients to other nodes, while the rest keep working. A client that supports a
   * handover is asked to move, and any other is disconnected when it is at rest. The old sessions
   * of clients that have moved end too, and are not counted.
   *
   * @return the number of clients that were sent away, which is at most {@code most}
   */
  public int sendAway(int most, DisconnectMode disconnectMode) {
    List<Runnable> steps = new ArrayList<>();
    int count = 0;
    for (Connection next = first; next != null && count < most; next = next.next) {
      Connection connection = next;
      if (connection.phase() instanceof Open phase && drainScope.includesClient(connection)) {
        Session session = phase.session();
        boolean handsOver = session.acceptsHandover();
        if (handsOver && session.drain().isServing()) {
          steps.add(session.drain()::offerHandover);
          count++;
        } else if (!(handsOver && session.drain().isHandingOver()) && phase.isAtRest()) {
          steps.add(() -> connection.part(disconnectMode));
          count += handsOver ? 0 : 1;
        }
      }
    }
    steps.forEach(Runnable::run);
    return count;
  }

  /**
   * Closes idle sessions, because the router stops.
   *
   * @param most the maximum number to close
   * @return the number of open sessions left in the drain's scope
   */
  public int partFromIdle(int most, DisconnectMode disconnectMode) {
    List<Connection> resting = new ArrayList<>();
    for (Connection connection = first;
        connection != null && resting.size() < most;
        connection = connection.next) {
      if (drainScope.includes(connection) && connection.phase().isAtRest()) {
        resting.add(connection);
      }
    }
    resting.forEach(connection -> connection.part(disconnectMode));
    return drainScope == DrainScope.ALL ? open.size() : count(drainScope::includesClient);
  }

  /**
   * Refuses the new calls of busy sessions, because the router stops.
   *
   * @param evenInCall whether to include sessions with calls in flight
   */
  public void comeToRest(boolean evenInCall) {
    forEachDrained(connection -> connection.phase().comeToRest(evenInCall));
  }

  /** Returns the number of sessions that have a call in flight. */
  public int inCall() {
    int[] found = {0};
    open.forEach(
        (id, session) ->
            found[0] += session.isInCall() && drainScope.includes(session.connection()) ? 1 : 0);
    return found[0];
  }

  /** Passes each open session to a visitor, which must not open or end sessions. */
  void forEachSession(Consumer<Session> visitor) {
    open.forEach((_, session) -> visitor.accept(session));
  }

  /** Returns the open session of an id, or null. */
  public @Nullable Session find(long id) {
    return open.get(id);
  }

  /** Returns this loop's relays to and from other nodes. */
  public NodeRelays relays() {
    return relays;
  }

  /** Notified when a session opens or ends, or its testaments change. */
  @FunctionalInterface
  public interface Observer {

    /** Called for each change, which can include the publication of testaments. */
    void changed(Session session, boolean publishesTestaments);
  }

  /** Sets the only observer. */
  public void observe(Observer next) {
    observer = next;
  }

  void changed(Session session, boolean publishesTestaments) {
    observer.changed(session, publishesTestaments);
  }

  /** Visits the ids of all open sessions. */
  public void forEachId(LongConsumer consumer) {
    open.forEach((id, session) -> consumer.accept(id));
  }

  Loop loop() {
    return loop;
  }

  /** Returns the sessions of a session id's home loop, or null. Only that loop may use them. */
  @Nullable Sessions homeOf(long session) {
    return others.apply(SessionIds.loopOf(session));
  }

  /** Returns the sessions of all loops. Each element is confined to its loop. */
  List<Sessions> ofAllLoops() {
    List<Sessions> all = new ArrayList<>();
    for (Sessions each = others.apply(0); each != null; each = others.apply(all.size())) {
      all.add(each);
    }
    return all;
  }

  /** Returns the memory of pending logins. It is created late, because all loops must exist. */
  PendingLogins logins() {
    if (logins == null) {
      logins = new PendingLogins(loop.values().node().logins(), ofAllLoops().size());
    }
    return logins;
  }

  ViolationLog violations() {
    return violations;
  }

  Encoder encoder() {
    return encoder;
  }

  Authenticator authenticator() {
    return authenticator;
  }

  @Nullable LocalRealm realm(Uri uri) {
    return realms.apply(uri);
  }

  long drawSessionId() {
    long id;
    do {
      id = loop.drawSessionId();
    } while (open.get(id) != null);
    return id;
  }

  void opened(Session session) {
    open.put(session.id(), session);
    session.realm().opened(session);
    changed(session, false);
  }

  /** Removes a session and ends it. */
  void end(Session session) {
    open.remove(session.id());
    session.realm().closed(session);
    changed(session, session.hasTestaments());
    Runnable action = whenEmpty;
    if (open.size() == 0 && action != null) {
      whenEmpty = null;
      action.run();
    }
    session.end();
  }
}
