package io.starling.node.admin;

import io.starling.cluster.port.ClusterStatus;
import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.Traffic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code starling.cluster.status}. Times are epoch seconds, and unknown values are
 * null.
 */
final class ClusterView {

  static final String SHAPE =
      """
      Cluster {
        cluster: string | null, warnings: string[],
        nodes: ClusterNode {name: string, id: string | null, self: boolean, state: string,
          refused: string | null, address: string | null, version: string | null,
          zone: string | null, started_at: integer | null, heard_at: integer | null,
          sessions: integer | null, round_trip_us: integer | null, clock_ahead_ms: integer | null,
          behind: integer | null, events_sent: integer, events_received: integer,
          events_lost: integer, calls_sent: integer, calls_received: integer, dropped: integer,
          queued_bytes: integer}[]
      }
      """;

  private ClusterView() {}

  /**
   * Returns the cluster as a node sees it.
   *
   * @param behind the number of changes that a node lacks; -1 if unknown
   */
  static Map<String, @Nullable Object> of(ClusterStatus status, ToLongFunction<UUID> behind) {
    return view(
        status.name(),
        status.members().stream().map(member -> node(member, behind)).toList(),
        status.warnings());
  }

  /** Returns the result for a standalone node. */
  static Map<String, @Nullable Object> alone() {
    return view(
        null, List.of(), List.of("this node is not in a cluster: no cluster is configured"));
  }

  private static Map<String, @Nullable Object> view(
      @Nullable String name, List<?> nodes, List<String> warnings) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("cluster", name);
    view.put("nodes", nodes);
    view.put("warnings", warnings);
    return view;
  }

  private static Map<String, @Nullable Object> node(Member member, ToLongFunction<UUID> behindOf) {
    Map<String, @Nullable Object> node = new LinkedHashMap<>();
    node.put("name", member.name());
    node.put("id", member.id() == null ? null : member.id().toString());
    node.put("self", member.self());
    node.put("state", member.state().name().toLowerCase(Locale.ROOT));
    node.put("refused", member.refused());
    node.put("address", textOrNull(member.address()));
    node.put("version", textOrNull(member.version()));
    node.put("zone", textOrNull(member.zone()));
    node.put("started_at", secondsOrNull(member.upSinceMillis()));
    node.put("heard_at", secondsOrNull(member.heardMillis()));
    boolean isUp = member.upSinceMillis() != 0;
    node.put("sessions", isUp ? member.sessions() : null);
    node.put("round_trip_us", isUp && !member.self() ? member.roundTripNanos() / 1_000 : null);
    node.put("clock_ahead_ms", isUp && !member.self() ? member.clockOffsetMillis() : null);
    UUID id = member.id();
    long behind = id == null || member.self() ? -1 : behindOf.applyAsLong(id);
    node.put("behind", behind < 0 ? null : behind);
    Traffic traffic = member.traffic();
    node.put("events_sent", traffic.eventsSent());
    node.put("events_received", traffic.eventsReceived());
    node.put("events_lost", traffic.eventsLost());
    node.put("calls_sent", traffic.callsSent());
    node.put("calls_received", traffic.callsReceived());
    node.put("dropped", traffic.dropped());
    node.put("queued_bytes", traffic.queuedBytes());
    return node;
  }

  private static @Nullable String textOrNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static @Nullable Long secondsOrNull(long millis) {
    return millis == 0 ? null : millis / 1_000;
  }
}
