package io.starling.client;

import io.starling.client.session.SessionEnd;
import io.starling.client.transport.Connector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Moves a client away from a node that stops, without a moment in which it has no session.
 *
 * <ol>
 *   <li>The client logs in to another node, and keeps using its old session.
 *   <li>New requests wait until the old session has only calls open, so that no publication
 *       overtakes an earlier one.
 *   <li>The new session takes over. The old one is <i>retired</i>: it serves invocations and
 *       receives the results of its calls, until its node closes it.
 * </ol>
 *
 * <p>Confined to the home loop.
 */
final class Handover {

  /**
   * A load balancer may still choose the stopping node, so one refused connection proves little.
   */
  private static final int ATTEMPTS_PER_ROUTER = 3;

  private final Routers routers;
  private final Function<Connector, Link> connect;

  /** The retired sessions, with their registrations by id. */
  private final Map<Link, Map<Long, Registration>> retired = new HashMap<>();

  private @Nullable Link successor;
  private int attemptsLeft;

  Handover(Routers routers, Function<Connector, Link> connect) {
    this.routers = routers;
    this.connect = connect;
  }

  void begin() {
    if (successor == null) {
      attemptsLeft = ATTEMPTS_PER_ROUTER * routers.size();
      attempt();
    }
  }

  private void attempt() {
    attemptsLeft--;
    successor = connect.apply(routers.first());
  }

  /** Returns whether a new session is waiting to take over. */
  boolean holdsRequests() {
    return successor != null && successor.isEstablished();
  }

  /** Retires the current session and returns its successor; null if it is too early for that. */
  @Nullable Link takeOver(Link current, Registrations registrations) {
    Link next = successor;
    if (next == null
        || !next.isEstablished()
        || current.isDetached()
        || !current.session().awaitsOnlyCalls()) {
      return null;
    }
    successor = null;
    current.retire();
    retired.put(current, registrations.byId());
    return next;
  }

  /** Called when the current session has its registrations, so that the retired ones can drain. */
  void restored() {
    retired.keySet().forEach(link -> link.drain(true));
  }

  /** Called when a link other than the current one has ended. */
  void ended(Link ended, SessionEnd end, @Nullable Link current) {
    retired.remove(ended);
    if (ended != successor) {
      return;
    }
    successor = null;
    if (end instanceof SessionEnd.TransportLost && attemptsLeft > 0) {
      attempt();
    } else if (current != null) {
      current.drain(false);
    }
  }

  /** Drops the new session, if it has not taken over yet. */
  void cancel() {
    Link unused = successor;
    successor = null;
    if (unused != null) {
      unused.drop();
    }
  }

  /** Returns a retired session's registration, or null. */
  @Nullable Registration registration(Link link, long id) {
    return retired.getOrDefault(link, Map.of()).get(id);
  }

  boolean hasOpenInvocations() {
    return retired.keySet().stream().anyMatch(link -> link.session().openInvocations() > 0);
  }

  void flush() {
    if (!retired.isEmpty()) {
      retired.keySet().forEach(Link::flush);
    }
  }

  void close() {
    cancel();
    List.copyOf(retired.keySet()).forEach(Link::drop);
  }
}
