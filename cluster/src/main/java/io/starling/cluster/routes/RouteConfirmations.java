package io.starling.cluster.routes;

import java.util.ArrayList;
import java.util.List;

/**
 * The callbacks that wait until the peer of one link has installed this node's routes. One request
 * is in flight at a time. Callbacks that are added in that time share the next request.
 *
 * <p>Threads: belongs to one thread.
 */
public final class RouteConfirmations {

  private List<Runnable> unrequested = new ArrayList<>();
  private List<Runnable> requested = List.of();

  /** Adds a callback for the route changes that were made so far. */
  public void add(Runnable then) {
    unrequested.add(then);
  }

  /**
   * Called when the link's {@link RouteFeed} has nothing left to send.
   *
   * @return whether the link must now send a request for a confirmation
   */
  public boolean beginRequest() {
    if (unrequested.isEmpty() || !requested.isEmpty()) {
      return false;
    }
    requested = unrequested;
    unrequested = new ArrayList<>();
    return true;
  }

  /** The peer has confirmed the request in flight. */
  public void confirmed() {
    List<Runnable> done = requested;
    requested = List.of();
    done.forEach(Runnable::run);
  }

  /** The link has ended, so no callback has to wait for it. */
  public void ended() {
    confirmed();
    if (beginRequest()) {
      confirmed();
    }
  }
}
