package io.starling.node.cluster;

import io.starling.cluster.port.ClusterMember;
import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.data.DataReport;
import io.starling.kit.data.DataReport.Risk;
import io.starling.kit.report.LostRange;
import io.starling.kit.report.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives alarms, metrics and the cause of readers' losses from the latest {@link DataReport}.
 *
 * <p>Threads: safe for all.
 */
final class DataAlarms implements Feature {

  private static final Metrics METRICS = new Metrics("starling.data");
  private static final Metric UNDER_REPLICATED =
      METRICS.gauge("under.replicated", "Stored items in the cluster that have too few replicas.");
  private static final Metric UNREACHABLE =
      METRICS.gauge("unreachable", "Stored items that were last seen only on nodes that are down.");

  private final DownMembers members;
  private final String node;
  private final List<ClusterMember> abandoned;
  private volatile List<Risk> underReplicated = List.of();
  private volatile List<Risk> unreachable = List.of();

  private volatile Map<Subject, List<LostRange>> gaps = Map.of();
  private volatile Set<Subject> wereUnderReplicated = Set.of();
  private volatile Map<String, String> notJoined = Map.of();

  /**
   * Creates the alarms.
   *
   * @param abandoned the other members, if this member has started without its cluster settings
   */
  DataAlarms(DownMembers members, String node, List<ClusterMember> abandoned) {
    this.members = members;
    this.node = node;
    this.abandoned = abandoned;
  }

  /** Takes a new report. One that lacks a running node neither raises nor clears an alarm. */
  void show(DataReport report) {
    if (report.unknown().isEmpty()) {
      unreachable = report.unreachable();
      gaps =
          subjectsOf(unreachable).stream()
              .collect(Collectors.toMap(it -> it, it -> report.gapsWithout(it, Set.of())));
      // Two reports must agree, because a slow disk can delay the replicas of new items.
      underReplicated =
          report.underReplicated().stream()
              .filter(risk -> wereUnderReplicated.contains(risk.subject()))
              .toList();
      wereUnderReplicated = subjectsOf(report.underReplicated());
    }
  }

  void setJoinObstacle(@Nullable String obstacle) {
    notJoined = obstacle == null ? Map.of() : Map.of(node, obstacle);
  }

  /** Returns what may have lost all replicas of some items with replaced disks. */
  Map<Subject, List<LostRange>> onLostDisks() {
    return !gaps.isEmpty() && members.all().stream().anyMatch(ClusterMember::replaced)
        ? gaps
        : Map.of();
  }

  private static Set<Subject> subjectsOf(List<Risk> risks) {
    return risks.stream().map(Risk::subject).collect(Collectors.toSet());
  }

  @Override
  public List<Condition> conditions() {
    return List.of(
        new Condition(
                "data_under_replicated",
                Severity.WARNING,
                () -> texts(underReplicated, DataAlarms::underReplicatedText))
            .causedBy(AlarmCause.UNAVAILABLE_NODE),
        new Condition("data_unreachable", Severity.CRITICAL, this::unreachableData),
        new Condition("cluster_not_joined", Severity.WARNING, () -> notJoined),
        new Condition("cluster_settings_missing", Severity.CRITICAL, this::abandonedCluster));
  }

  private static Map<String, String> texts(List<Risk> risks, Function<Risk, String> text) {
    Map<String, String> texts = new TreeMap<>();
    risks.forEach(risk -> texts.put(risk.subject().toString(), text.apply(risk)));
    return texts;
  }

  private static String underReplicatedText(Risk risk) {
    return "some items have too few replicas ("
        + risk.items()
        + " in total); do not stop another node until the cluster has rebuilt them";
  }

  /** The report can be older than the return of the last missing member. */
  private Map<String, String> unreachableData() {
    List<ClusterMember> down = members.all().stream().filter(member -> !member.up()).toList();
    return down.isEmpty() ? Map.of() : texts(unreachable, risk -> unreachableText(risk, down));
  }

  private String unreachableText(Risk risk, List<ClusterMember> down) {
    List<ClusterMember> stopped = down.stream().filter(member -> !member.replaced()).toList();
    List<ClusterMember> unfinished =
        stopped.stream().filter(members::hasUnfinishedHandOver).toList();
    String keep =
        unfinished.isEmpty()
            ? ""
            : "the hand-over of " + namesOf(unfinished) + " did not finish, so prune no volumes; ";
    boolean isKnown = risk.items() > 0;
    String finding =
        isKnown
            ? "some items (at least " + risk.items() + ") were last seen only on "
            : "no item is known to be missing, but this node cannot know whether some are only on ";
    return stopped.isEmpty()
        ? finding
            + "the replaced disks of "
            + namesOf(down)
            + "; start those nodes with their old disks, or "
            + (isKnown ? "accept the loss" : "stop waiting for them")
            + " with: "
            + down.stream().map(it -> it.forgetCommand(down)).collect(Collectors.joining("; "))
        : finding
            + "nodes that are down, where readers do not get them; "
            + keep
            + "start "
            + namesOf(stopped);
  }

  private Map<String, String> abandonedCluster() {
    return abandoned.isEmpty()
        ? Map.of()
        : Map.of(
            node,
            "this node is still a member of a cluster with "
                + namesOf(abandoned)
                + ", and lacks the data that only those nodes store. Restore the cluster settings,"
                + " and run 'starling cluster leave' for each of them. To do without their data,"
                + " delete the file cluster-members in the data directory, and restart");
  }

  private static String namesOf(List<ClusterMember> members) {
    return members.stream()
        .map(ClusterMember::name)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  @Override
  public List<Measure> measures() {
    return List.of(UNDER_REPLICATED.of(sumOf(underReplicated)), UNREACHABLE.of(sumOf(unreachable)));
  }

  private static long sumOf(List<Risk> risks) {
    return risks.stream().mapToLong(Risk::items).sum();
  }
}
