package io.starling.cluster.wire;

import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.relay.Parcel;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.UUID;

/** What two nodes tell each other about themselves, on the control connection of their link. */
public sealed interface ControlMessage {

  /**
   * Says that the node is there. Each heartbeat answers the last one of the other node, so that
   * both know the round trip and how far their clocks are apart.
   *
   * @param sentNanos the sender's {@link System#nanoTime()}, which the answer repeats
   * @param answeredNanos what the last heartbeat of the receiver said; 0 when none has come yet
   * @param heldNanos how long ago that heartbeat came; -1 when none has come yet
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

    /** Makes an immutable copy. */
    public Suspects {
      suspicions = List.copyOf(suspicions);
    }
  }

  /** Messages of links without connections, to be delivered or forwarded by the receiver. */
  @SuppressWarnings("exports") // Only the cluster itself reads it.
  record Forwarded(List<Parcel<Octets>> parcels) implements ControlMessage {

    /** Makes an immutable copy. */
    public Forwarded {
      parcels = List.copyOf(parcels);
    }
  }

  /** The node is about to stop: it takes no new calls, those in flight go on. */
  record Leaving() implements ControlMessage {}

  /** Whether the node's disk has room for jobs, sent when the link begins and after each change. */
  record DiskState(boolean hasRoom) implements ControlMessage {}

  /**
   * The node has ended its sessions and waits for the same message, by which the other one says
   * that all its calls are answered. Then the link ends.
   */
  record Parting() implements ControlMessage {}

  /** The node ends the link without the reply to {@link Parting}, after so many events on it. */
  record EventsSent(long events) implements ControlMessage {}

  /** The nodes that the sender knows, so that the receiver can link to them as well. */
  record Peers(List<Peer> peers) implements ControlMessage {

    /** Makes an immutable copy. */
    public Peers {
      peers = List.copyOf(peers);
    }
  }

  /**
   * A node that another one knows.
   *
   * @param start rises with each start of the same id
   * @param addresses where it is reached: {@code HOST:PORT}
   */
  record Peer(String name, UUID id, long start, List<String> addresses) {

    /** Makes an immutable copy. */
    public Peer {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * Routes of the sender in a realm. First all that there are, then {@link RoutesTold}, then each
   * change.
   *
   * @param gone routes that are no more, to be taken away first
   * @param come routes that are there now
   */
  record Routes(Uri realm, List<Route> gone, List<Route> come) implements ControlMessage {

    /**
     * The most routes of one message, since a realm's tables are locked while they are taken up.
     */
    public static final int MAX = 256;

    /** Makes immutable copies. */
    public Routes {
      gone = List.copyOf(gone);
      come = List.copyOf(come);
    }
  }

  /** The receiver knows all routes of the sender; what comes later are changes. */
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

    /** Makes an immutable copy. */
    public RouteDigestWanted {
      skipped = List.copyOf(skipped);
    }
  }

  /** Some of the routes that the next {@link RouteDigest} covers. No change comes in between. */
  record ListedRoutes(Uri realm, List<Route> routes) implements ControlMessage {

    /** Makes an immutable copy. */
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

    /** Makes an immutable copy. */
    public RouteDigest {
      skipped = List.copyOf(skipped);
    }
  }

  /**
   * What the sender makes its ids with, told when the link begins and whenever it changes.
   *
   * @param origin the node that has drawn the key
   * @param key the secret of the ids of subscriptions and registrations
   * @param keyInUse whether a node with clients has this key
   * @param tag the sender's number in session ids
   * @param tagInUse whether the sender keeps it
   */
  record Ids(UUID origin, Octets key, boolean keyInUse, int tag, boolean tagInUse)
      implements ControlMessage {}

  /** Something about who belongs to the cluster; ignored by nodes that keep no table of members. */
  @SuppressWarnings("exports") // Only the cluster itself reads it.
  record Members(MemberMessage message) implements ControlMessage {}

  /**
   * Something about the durable state.
   *
   * @param content as {@code io.starling.cluster.antientropy.DurableCodec} writes it
   */
  record Durable(Octets content) implements ControlMessage {}
}
