package io.starling.cluster.link;

import io.starling.cluster.port.Core;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.cluster.routes.RemoteRouteCheck;
import io.starling.cluster.routes.RouteConfirmations;
import io.starling.cluster.routes.RouteCorrection;
import io.starling.cluster.routes.RouteFeed;
import io.starling.cluster.routes.RouteIntake;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.ConfirmRoutes;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.WireViolation;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's routes over one link, and installs the routes of the node at its other end.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class RouteExchange {

  private final OwnRoutes own;
  private final Core core;
  private final LinkedNode node;
  private final ControlLine control;
  private final RouteIntake intake;
  private final RouteConfirmations confirmations = new RouteConfirmations();

  /** Null unless the link is up. */
  private @Nullable RouteFeed feed;

  /** Null unless a check is running. */
  private @Nullable RemoteRouteCheck check;

  private long checkedAt;
  private boolean isComplete;
  private long received;
  private long sent;

  RouteExchange(OwnRoutes own, Core core, LinkedNode node, ControlLine control) {
    this.own = own;
    this.core = core;
    this.node = node;
    this.control = control;
    this.intake = new RouteIntake(core, node);
  }

  /** Starts with a snapshot of this node's routes. */
  void begin() {
    feed = own.feed();
    checkedAt = System.nanoTime();
    feed();
  }

  void close() {
    feed = null;
    confirmations.ended();
  }

  /** Sends pending routes for as long as the connection accepts them. */
  void feed() {
    while (feed != null && control.isWritable()) {
      ControlMessage next = feed.next();
      if (next == null) {
        if (confirmations.beginRequest()) {
          control.send(new ConfirmRoutes());
        }
        return;
      }
      sent += next instanceof RouteDigest ? 0 : 1;
      control.send(next);
    }
  }

  /** Calls back when the other node has installed the present routes, or the link is not up. */
  void whenInstalled(Runnable then) {
    if (feed != null) {
      confirmations.add(then);
      feed();
    } else {
      then.run();
    }
  }

  void confirmed() {
    confirmations.confirmed();
    feed();
  }

  void install(Routes routes) {
    received += isComplete ? 0 : routes.come().size();
    intake.take(routes);
  }

  /** Called when the other node has sent its whole snapshot. */
  void completed() {
    isComplete = true;
  }

  /** Sends all routes of a realm again. */
  void resend(Uri realm) {
    if (feed != null) {
      feed.wanted(realm);
      feed();
    }
  }

  /** Requests the routes of realms that this node did not have when they arrived. */
  void requestRefused() {
    List<RealmWanted> wanted = intake.again();
    if (feed != null && !wanted.isEmpty()) {
      isComplete = false;
      wanted.forEach(control::send);
    }
  }

  /** Called when this node has opened a realm, or has closed it and dropped its remote routes. */
  void realmChanged(Uri realm, boolean opened) {
    RealmWanted wanted = opened ? intake.opened(realm) : intake.closed(realm);
    if (wanted != null && feed != null) {
      control.send(wanted);
    }
  }

  /** Returns whether the other node's routes can be checked now. */
  boolean canCheck() {
    return feed != null && isComplete && check == null;
  }

  /** Returns when the last check began, or else the link. */
  long checkedAt() {
    return checkedAt;
  }

  /** Compares the other node's routes with this node's tables, and repairs them. */
  void check(RouteChecks.Turn turn) {
    checkedAt = System.nanoTime();
    check =
        new RemoteRouteCheck(
            core,
            node,
            intake,
            new RemoteRouteCheck.Surroundings() {
              @Override
              public void send(ControlMessage message) {
                if (feed != null) {
                  control.send(message);
                }
              }

              @Override
              public <T> void compute(Supplier<T> work, Consumer<T> then) {
                turn.compute(work, then);
              }

              @Override
              public void compared(List<RouteCorrection> repaired) {
                turn.compared(repaired);
              }

              @Override
              public void ended() {
                check = null;
                turn.ended();
              }
            });
    check.start();
  }

  void answer(RouteDigestWanted request) {
    if (feed != null) {
      feed.wanted(request);
      feed();
    }
  }

  void compare(ListedRoutes listed) {
    runningCheck().take(listed);
  }

  void compare(RouteDigest digest) {
    runningCheck().take(digest);
  }

  private RemoteRouteCheck runningCheck() {
    if (check == null) {
      throw new WireViolation("expected no answer to a route check, found one");
    }
    return check;
  }

  /** Returns the number of messages with routes that were sent. */
  long sent() {
    return sent;
  }

  /** Returns whether all routes of the other node have arrived. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns a number that grows while the snapshot arrives. */
  long progress() {
    return received + (isComplete ? 1 : 0);
  }
}
