package io.starling.cluster.wire;

import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.relay.Parcel;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.UUID;

/** The messages on a link's control connection. */
public sealed interface ControlMessage {

  /**
   * Shows that the node is alive. Each heartbeat echoes the other node's last one, so that both can
   * measure the round-trip time and the clock offset.
   *
   * @param sentNanos the sender's {@link System#nanoTime()}, which the answer echoes
   * @param answeredNanos the {@code sentNanos} of the receiver's last heartbeat; 0 if none yet
   * @param heldNanos how long ago that heartbeat arrived; -1 if none yet
   * @param clockMillis the sender's clock, in milliseconds since 1970
   * @param sessions the open sessions of the sender
   * @param isReply whether it only answers a heartbeat, and needs no answer itself
   */
  record Heartbeat(
      long sentNanos,
      long answeredNanos,
      long heldNanos,
      long clockMillis,
      long sessions,
      boolean isReply)
      implements ControlMessage {}

  /** Nodes that are overdue or lost. The receiver probes them, and informs its neighbours. */
  @SuppressWarnings("exports") // Only the cluster itself reads it.
  record Suspects(List<Suspicion> suspicions) implements ControlMessage {

    public Suspects {
      suspicions = List.copyOf(suspicions);
    }
  }

  /** Messages of links without connections, to be delivered or forwarded by the receiver. */
  @SuppressWarnings("exports") // Only the cluster itself reads it.
  record Forwarded(List<Parcel<Octets>> parcels) implements ControlMessage {

    public Forwarded {
      parcels = List.copyOf(parcels);
    }
  }

  /** The node is about to stop. It takes no new calls, but finishes those in flight. */
  record Leaving() implements ControlMessage {}

  /** Whether the node's disk has room for jobs, sent when the link begins and after each change. */
  record DiskState(boolean hasRoom) implements ControlMessage {}

  /**
   * The node has ended its sessions. The other node replies with the same message once all its
   * calls are answered. Then the link ends.
   */
  record Parting() implements ControlMessage {}

  /** The link's total of sent events, if the node ends it without a reply to {@link Parting}. */
  record EventsSent(long events) implements ControlMessage {}

  /** The nodes that the sender knows, so that the receiver can link to them as well. */
  record Peers(List<Peer> peers) implements ControlMessage {

    public Peers {
      peers = List.copyOf(peers);
    }
  }

  /**
   * A node that the sender knows.
   *
   * @param start increases with each start of the same id
   * @param addresses its cluster addresses: {@code HOST:PORT}
   */
  record Peer(String name, UUID id, long start, List<String> addresses) {

    public Peer {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * A batch of the sender's routes in a realm. A link carries a snapshot, then {@link RoutesTold},
   * then the changes.
   *
   * @param gone the removed routes, to be applied first
   * @param come the added or updated routes
   */
  record Routes(Uri realm, List<Route> gone, List<Route> come) implements ControlMessage {

    /** The maximum routes per message, because installing them locks the realm's tables. */
    public static final int MAX = 256;

    public Routes {
      gone = List.copyOf(gone);
      come = List.copyOf(come);
    }
  }

  /** Ends the snapshot of routes. Later batches are changes. */
  record RoutesTold() implements ControlMessage {}

  /** Asks for {@link RoutesConfirmed}. */
  record ConfirmRoutes() implements ControlMessage {}

  /** The sender has installed all routes that it received before {@link ConfirmRoutes}. */
  record RoutesConfirmed() implements ControlMessage {}

  /** Asks for all routes of a realm once more, since the sender has just begun to use it. */
  record RealmWanted(Uri realm) implements ControlMessage {}

  /**
   * Asks for a {@link RouteDigest}.
   *
   * @param skipped realms to leave out, because the sender has refused their routes
   * @param withRoutes whether all routes must precede the digest, as {@link ListedRoutes}
   */
  record RouteDigestWanted(List<Uri> skipped, boolean withRoutes) implements ControlMessage {

    public RouteDigestWanted {
      skipped = List.copyOf(skipped);
    }
  }

  /** Some of the routes that the next {@link RouteDigest} covers. No change comes in between. */
  record ListedRoutes(Uri realm, List<Route> routes) implements ControlMessage {

    public ListedRoutes {
      routes = List.copyOf(routes);
    }
  }

  /**
   * Describes the sender's routes after all changes that it has sent so far.
   *
   * @param hash the sum of the routes' hashes
   * @param skipped the realms that were left out on request, if the sender has routes in them
   */
  record RouteDigest(long count, long hash, List<Uri> skipped) implements ControlMessage {

    public RouteDigest {
      skipped = List.copyOf(skipped);
    }
  }

  /**
   * The sender's id key and tag, sent when the link begins and after each change.
   *
   * @param origin the node that generated the key
   * @param key the secret from which subscription and registration ids are derived
   * @param keyInUse whether a node with clients has this key
   * @param tag the sender's number in session ids
   * @param tagInUse whether the sender's tag is fixed
   */
  record Ids(UUID origin, Octets key, boolean keyInUse, int tag, boolean tagInUse)
      implements ControlMessage {}

  /** A membership message; ignored by nodes that keep no member table. */
  @SuppressWarnings("exports") // Only the cluster itself reads it.
  record Members(MemberMessage message) implements ControlMessage {}

  /**
   * A message of store replication.
   *
   * @param content encoded by {@code io.starling.cluster.antientropy.DurableCodec}
   */
  record Durable(Octets content) implements ControlMessage {}
}
