package io.starling.bench.inprocess;

import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.WhenFull;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.lang.ref.Reference;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Measures the heap that one node needs for the subscriptions of all other nodes. Each device has
 * its own topic of 24 characters.
 *
 * <p>Arguments: nodes, and subscriptions per node.
 */
public final class RouteMemory {

  private static final Uri REALM = Uri.of("bench");

  private RouteMemory() {}

  /** Runs it. */
  public static void main(String[] arguments) {
    int nodes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 100;
    int each = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 10_000;
    Ports ports = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))));
    Router router = new Router(Limits.DEFAULT, ports, Router.Randomness.secure(), 1, 0);
    long empty = Million.liveHeap();
    int routes = 0;
    for (int tag = 1; tag < nodes; tag++) {
      RemoteNode owner = new Owner("n" + tag, tag, UUID.randomUUID());
      for (int i = 0; i < each; i++) {
        Uri topic = Uri.of(String.format(Locale.ROOT, "devices.%07d.commands", routes++));
        router.install(
            owner, REALM, List.of(new Interest(MatchPolicy.EXACT, topic, 1)), List.of(), 0);
      }
    }
    long bytes;
    try {
      bytes = Million.liveHeap() - empty;
    } finally {
      Reference.reachabilityFence(router);
    }
    Report.line(
        "%,d remote subscriptions: %.0f MB, %d bytes each", routes, bytes / 1e6, bytes / routes);
  }

  /** A node that only owns routes. */
  private record Owner(String name, int tag, UUID process) implements RemoteNode {

    @Override
    public boolean isReachable() {
      return true;
    }

    @Override
    public boolean takesCalls() {
      return true;
    }

    @Override
    public boolean keepsUp() {
      return true;
    }

    @Override
    public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
      throw new IllegalStateException("nothing is published");
    }
  }
}
