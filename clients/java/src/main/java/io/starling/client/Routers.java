package io.starling.client;

import io.starling.client.transport.Connector;
import java.util.List;

/**
 * The routers that a client can join. Each attempt to join tries each router once, in order, and
 * starts after the router that was tried last. Confined to the home loop.
 */
final class Routers {

  private final List<Connector> connectors;
  private int next;
  private int untried;

  Routers(List<Connector> connectors) {
    this.connectors = List.copyOf(connectors);
  }

  /** Returns the first router of a new attempt. */
  Connector first() {
    untried = connectors.size();
    return another();
  }

  int size() {
    return connectors.size();
  }

  /** Returns whether this attempt has untried routers. */
  boolean hasAnother() {
    return untried > 0;
  }

  /**
   * Returns the router for a resumption attempt: first the session's own, and then the others,
   * which can reach the session if they are in the same cluster.
   *
   * @param attempt counted from 1
   */
  Connector toReturn(Connector own, int attempt) {
    return connectors.get((connectors.indexOf(own) + attempt - 1) % connectors.size());
  }

  /** Returns the next router of this attempt. */
  Connector another() {
    Connector chosen = connectors.get(next);
    next = (next + 1) % connectors.size();
    untried--;
    return chosen;
  }
}
