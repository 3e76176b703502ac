package io.starling.cluster.port;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the cluster, as one node sees it.
 *
 * @param name the cluster's name
 * @param members this node first, then the others by name, including unreachable ones
 * @param problems warnings for the operator
 */
public record ClusterStatus(String name, List<Member> members, List<Problem> problems) {

  public ClusterStatus {
    members = List.copyOf(members);
    problems = List.copyOf(problems);
  }

  /** Returns a copy with further problems. */
  public ClusterStatus with(List<Problem> more) {
    return new ClusterStatus(
        name, members, Stream.concat(problems.stream(), more.stream()).toList());
  }

  /** Returns the problems' messages. */
  public List<String> warnings() {
    return problems.stream().map(Problem::text).toList();
  }

  /** Returns this node, and the nodes that it has a link to. */
  public Set<UUID> linkedIds() {
    return members.stream()
        .filter(member -> member.state != State.DOWN && member.state != State.REFUSED)
        .map(Member::id)
        .filter(Objects::nonNull)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * A problem between this node and another.
   *
   * @param node the other node's name, or its expected address
   * @param text a whole sentence that describes the problem
   */
  public record Problem(Kind kind, String node, String text) {

    public enum Kind {
      /** The other node is up, and this one cannot reach it. */
      LINK_DOWN,
      /** A third node relays the link. */
      LINK_CARRIED,
      /** The two nodes' clocks are far apart. */
      CLOCKS_DIFFER,
      /** The two nodes use different ids for the same registrations and subscriptions. */
      IDS_DIFFER,
      /** A check has recently found wrong routes of the other node, or of this one. */
      ROUTES_REPAIRED,
      /** A configured name cannot be resolved. */
      ADDRESS_UNKNOWN
    }
  }

  /** The state of the link to a node. */
  public enum State {
    /** A link that works; or this node itself. */
    UP,
    /** The node has been silent for a while, and gets no new calls. */
    SILENT,
    /** The node is about to stop and takes no new calls. */
    LEAVING,
    /** No link. */
    DOWN,
    /** One of the two refuses the other. */
    REFUSED
  }

  /**
   * The status of one node.
   *
   * @param name its name; its address if only that is known
   * @param id null if only its address is known
   * @param address its cluster address
   * @param version its Starling version; empty if it was never linked
   * @param zone its availability zone; empty if it has none, or was never linked
   * @param self whether it is this node
   * @param upSinceMillis when it started, in milliseconds since 1970; 0 if it is not up
   * @param heardMillis when this node last heard from it, in milliseconds since 1970; 0 for never
   * @param sessions its open sessions
   * @param roundTripNanos the round-trip time; 0 if unknown
   * @param clockOffsetMillis how far its clock is ahead of this node's
   * @param refused why one node refuses the other, for the operator; null if neither does
   * @param traffic the traffic on its links since this node started
   */
  public record Member(
      String name,
      @Nullable UUID id,
      State state,
      String address,
      String version,
      String zone,
      boolean self,
      long upSinceMillis,
      long heardMillis,
      long sessions,
      long roundTripNanos,
      long clockOffsetMillis,
      @Nullable String refused,
      Traffic traffic) {}

  /**
   * The traffic between this node and another.
   *
   * @param eventsSent events sent to it
   * @param eventsReceived events received from it
   * @param eventsLost events that were in flight, in either direction, when a link broke
   * @param callsSent calls offered to its callees
   * @param callsReceived calls that it offered to callees of this node
   * @param dropped events and calls dropped because a queue was full
   * @param queuedBytes the bytes that are queued now
   */
  public record Traffic(
      long eventsSent,
      long eventsReceived,
      long eventsLost,
      long callsSent,
      long callsReceived,
      long dropped,
      long queuedBytes) {

    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0, 0);
  }
}
