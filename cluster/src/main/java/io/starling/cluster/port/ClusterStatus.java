package io.starling.cluster.port;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one node sees it at one moment.
 *
 * @param name the cluster's name
 * @param members this node first, then the others by name, with those that are not reached now
 * @param problems what an operator should know or mend
 */
public record ClusterStatus(String name, List<Member> members, List<Problem> problems) {

  /** Makes immutable copies. */
  public ClusterStatus {
    members = List.copyOf(members);
    problems = List.copyOf(problems);
  }

  /** Returns the same status with further problems. */
  public ClusterStatus with(List<Problem> more) {
    return new ClusterStatus(
        name, members, Stream.concat(problems.stream(), more.stream()).toList());
  }

  /** Returns the texts of the problems. */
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
   * Something between this node and another one.
   *
   * @param node the other one's name, or the address where it should be
   * @param text what is wrong, in a whole sentence
   */
  public record Problem(Kind kind, String node, String text) {

    /** What is wrong. */
    public enum Kind {
      /** The other node is up, and this one cannot reach it. */
      LINK_DOWN,
      /** A third node carries the link. */
      LINK_CARRIED,
      /** The clocks of the two differ by much. */
      CLOCKS_DIFFER,
      /** Both have other ids for the same registrations and subscriptions. */
      IDS_DIFFER,
      /** A check has recently found wrong routes of the other node, or of this one. */
      ROUTES_REPAIRED,
      /** Nothing is known by a name of the configuration. */
      ADDRESS_UNKNOWN
    }
  }

  /** What there is between this node and another one. */
  public enum State {
    /** A link that works; or this node itself. */
    UP,
    /** The node has said nothing for a while and gets no new calls. */
    SILENT,
    /** The node is about to stop and takes no new calls. */
    LEAVING,
    /** No link. */
    DOWN,
    /** One of the two refuses the other. */
    REFUSED
  }

  /**
   * A node.
   *
   * @param name its name; its address while it was never linked
   * @param id null while it was never linked
   * @param address where it is reached
   * @param version the version of its program; empty while it was never linked
   * @param zone its availability zone; empty if it has none, or was never linked
   * @param self whether it is this node
   * @param upSinceMillis when it started, in milliseconds since 1970; 0 when it is not up
   * @param heardMillis when this node heard from it last, in milliseconds since 1970; 0 for never
   * @param sessions its open sessions
   * @param roundTripNanos how long an answer takes; 0 when not known
   * @param clockOffsetMillis how far its clock is ahead of this node's
   * @param refused why the two are not linked, in words that help; null when neither refuses
   * @param traffic what went over the links to it since this node started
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
   * What went between two nodes.
   *
   * @param eventsSent events sent to it
   * @param eventsReceived events that came from it
   * @param eventsLost events that were under way, in either direction, when a link broke
   * @param callsSent calls offered to its callees
   * @param callsReceived calls that it offered to callees of this node
   * @param dropped events and calls that were not sent because too much waited for the network
   * @param queuedBytes what waits for the network now
   */
  public record Traffic(
      long eventsSent,
      long eventsReceived,
      long eventsLost,
      long callsSent,
      long callsReceived,
      long dropped,
      long queuedBytes) {

    /** No traffic. */
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0, 0);
  }
}
