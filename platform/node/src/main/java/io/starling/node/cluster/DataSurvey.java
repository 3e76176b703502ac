package io.starling.node.cluster;

import io.starling.cluster.port.ClusterMember;
import io.starling.kit.data.Absence;
import io.starling.kit.data.DataReport;
import io.starling.kit.data.DataReport.Risk;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Inventory;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Subject;
import io.starling.node.storage.LocalData;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the holdings of all nodes, and remembers them for the time when a node is down.
 *
 * <p>Threads: safe for all; waits for other nodes.
 */
public final class DataSurvey {

  /** Why the holdings of a stopping node are unknown, before and after its clients have left. */
  private static final String STOPPING = "it is stopping";

  private static final String HANDING_OVER = "it is stopping, and hands its data over";

  private static final String HOLDINGS = "data.holdings";
  private static final String REPAIR = "repair";
  private static final String EVEN_IF_STOPPING = "even_if_stopping";

  /** The time that new items get to reach their replicas. */
  private static final Duration SETTLING = Duration.ofMillis(200);

  /** One round of answers. See {@link DataReport} for the components. */
  private record Round(
      List<ClusterMember> members,
      Map<String, List<Holding>> holdings,
      Map<String, String> unknown) {}

  private final NodeReports reports;
  private final DownMembers members;
  private final LocalData local;

  private volatile @Nullable String stopping;

  // Guarded by this.
  private final Map<UUID, List<Holding>> lastSeen = new HashMap<>();

  /** The members that were down already when this node last knew where all items are. */
  private final Set<UUID> accountedFor = new HashSet<>();

  DataSurvey(NodeReports reports, DownMembers members, LocalData local, BooleanSupplier hasRoom) {
    this.reports = reports;
    this.members = members;
    this.local = local;
    reports.addQuery(HOLDINGS, query -> answer(query, hasRoom));
  }

  /** Returns this node's holdings, or the reason why they are unknown. */
  private Object answer(Map<?, ?> query, BooleanSupplier hasRoom) {
    if (!local.isStarted()) {
      return "it is starting";
    }
    if (Boolean.TRUE.equals(query.get(REPAIR))) {
      local.repair();
    }
    String reason = stopping;
    if (reason != null && !Boolean.TRUE.equals(query.get(EVEN_IF_STOPPING))) {
      return reason;
    }
    try {
      boolean isFree = hasRoom.getAsBoolean();
      return local.holdings().stream().map(it -> it.withRoomOnlyIf(isFree).toJson()).toList();
    } catch (IOException failure) {
      return "it cannot list its data: " + FailureText.of(failure);
    }
  }

  /**
   * Withholds this node's holdings from all reports, because its disk may be gone after its exit.
   * Other nodes can still copy from it. A copy does not make it dispensable, because its waiting
   * clients keep adding items, so nodes that wait for replicas also wait for those clients.
   */
  public void announceStop() {
    stopping = STOPPING;
  }

  /** Like {@link #announceStop}, when no client is left to add items. */
  void announceHandOver() {
    stopping = HANDING_OVER;
  }

  /** Returns whether a report lacks a node because that node is stopping. */
  public static boolean isStopping(DataReport report, String node) {
    return report.unknown().getOrDefault(node, "").startsWith(STOPPING);
  }

  /** Returns the report as if the nodes that only hand their data over had exited. */
  static DataReport withoutHandOvers(DataReport report) {
    Map<String, String> unknown = new TreeMap<>(report.unknown());
    unknown.values().removeIf(HANDING_OVER::equals);
    return new DataReport(report.subjects(), report.answered(), unknown, report.missing());
  }

  /**
   * Measures what this stopping node has yet to copy. An item counts twice while no other node has
   * it, and once while too few have. Other stopping nodes count as holders. It blocks.
   */
  List<Risk> replicasToHandOver() {
    Map<String, List<Holding>> all = ask(Map.of(EVEN_IF_STOPPING, true)).holdings;
    Map<Subject, Long> replicas = new LinkedHashMap<>();
    countsOf(all).lostWithout(ownName()).forEach(it -> replicas.put(it.subject(), 2 * it.items()));
    all.remove(ownName());
    countsOf(all)
        .underReplicated()
        .forEach(it -> replicas.merge(it.subject(), it.items(), Long::sum));
    return replicas.entrySet().stream().map(it -> new Risk(it.getKey(), it.getValue())).toList();
  }

  /** Returns whether this stopping node may store an item that no staying node does. It blocks. */
  boolean mayHoldOnlyCopy() {
    try {
      Map<String, List<Holding>> all = holdings();
      all.put(ownName(), local.holdings());
      return !countsOf(all).lostWithout(ownName()).isEmpty();
    } catch (IOException | IllegalStateException _) {
      return true;
    }
  }

  private static DataReport countsOf(Map<String, List<Holding>> holdings) {
    Inventory inventory = new Inventory(holdings);
    List<DataReport.Row> rows = inventory.rows(inventory, _ -> new Absence(0, 0, 0, false));
    return new DataReport(rows, holdings.keySet(), Map.of(), List.of());
  }

  private String ownName() {
    return members.all().getFirst().name();
  }

  public DownMembers members() {
    return members;
  }

  /** Asks all nodes what they hold. It blocks, for a few seconds if a node is silent. */
  public DataReport report() {
    return report(false);
  }

  /** Like {@link #report()}, and can have all nodes repair their data first. */
  DataReport report(boolean repairs) {
    Round first = ask(repairs);
    DataReport report = reportOf(first, first);
    if (report.underReplicated().isEmpty()) {
      return report;
    }
    try {
      Thread.sleep(SETTLING);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return report;
    }
    Round second = ask(false);
    boolean hasNewNode = !first.holdings.keySet().containsAll(second.holdings.keySet());
    return reportOf(second, hasNewNode ? second : first);
  }

  /** Returns the holdings of the nodes that answer, by node. */
  public Map<String, List<Holding>> holdings() {
    return ask(false).holdings;
  }

  private Round ask(boolean repairs) {
    return ask(Map.of(REPAIR, repairs));
  }

  private Round ask(Map<String, Object> query) {
    NodeAnswers answers = reports.ask(HOLDINGS, query);
    List<ClusterMember> all = members.all();
    Map<String, List<Holding>> holdings = new TreeMap<>();
    Map<String, String> unknown = new TreeMap<>();
    answers.outdated().forEach(node -> unknown.put(node, "it runs an older version"));
    answers
        .byNode()
        .forEach(
            (node, answer) -> {
              if (answer instanceof List<?> list) {
                holdings.put(node, list.stream().map(Holding::fromJson).toList());
              } else {
                unknown.put(node, String.valueOf(answer));
              }
            });
    Set<String> up =
        all.stream().filter(ClusterMember::up).map(ClusterMember::name).collect(Collectors.toSet());
    up.stream()
        .filter(node -> !holdings.containsKey(node))
        .forEach(node -> unknown.putIfAbsent(node, "it did not answer"));
    // A node that has failed since its answer holds no replica.
    all.stream()
        .map(ClusterMember::name)
        .filter(node -> !up.contains(node))
        .forEach(holdings::remove);
    return new Round(all, holdings, unknown);
  }

  private synchronized DataReport reportOf(Round round, Round earlier) {
    remember(round);
    List<ClusterMember> down =
        round.members.stream().filter(it -> !it.up() && !members.hasHandedOver(it)).toList();
    List<ClusterMember> missing = down.stream().filter(it -> !members.isRebuilt(it)).toList();
    Map<List<ClusterMember>, Absence> byHolders = new HashMap<>();
    Function<Subject, Absence> absence =
        subject ->
            byHolders.computeIfAbsent(
                down.stream().filter(it -> members.mayHold(it, subject)).toList(),
                holders -> absenceOf(holders, round.unknown.size()));
    DataReport report =
        new DataReport(
            inventoryOf(round).rows(inventoryOf(earlier), absence),
            round.holdings.keySet(),
            round.unknown,
            missing.stream().map(ClusterMember::name).toList());
    if (report.reachesAllReplicatedItems()) {
      missing.forEach(member -> accountedFor.add(member.id()));
    }
    return report;
  }

  private Absence absenceOf(List<ClusterMember> down, int unknown) {
    List<ClusterMember> missing = down.stream().filter(it -> !members.isRebuilt(it)).toList();
    int together =
        members.mostAtOnce(
            missing.stream()
                .filter(it -> !accountedFor.contains(it.id()) && !members.isCovered(it))
                .toList());
    if (missing.stream().anyMatch(members::isLastHolder)) {
      together = Short.MAX_VALUE; // More than any number of copies.
    }
    return new Absence(
        together + unknown, missing.size() + unknown, down.size() + unknown, mayBeAhead(missing));
  }

  /** One replaced disk is an ordinary failure, and no refusal can bring its data back. */
  private boolean mayBeAhead(List<ClusterMember> missing) {
    List<ClusterMember> ahead = missing.stream().filter(members::mayBeAhead).toList();
    return ahead.size() > 1
        || ahead.stream().anyMatch(it -> !it.replaced() || members.isLastHolder(it));
  }

  private void remember(Round round) {
    lastSeen.keySet().retainAll(round.members.stream().map(ClusterMember::id).toList());
    for (ClusterMember member : round.members) {
      List<Holding> holdings = round.holdings.get(member.name());
      if (member.up()) {
        accountedFor.remove(member.id());
        if (holdings != null) {
          lastSeen.put(member.id(), holdings);
        }
      }
    }
  }

  private Inventory inventoryOf(Round round) {
    Inventory inventory = new Inventory(round.holdings);
    for (ClusterMember member : round.members) {
      if (!member.up() || round.unknown.containsKey(member.name())) {
        lastSeen.getOrDefault(member.id(), List.of()).stream()
            .filter(holding -> holding.copies() == 1 || !members.isRebuilt(member))
            .forEach(inventory::addLastSeen);
      }
    }
    return inventory;
  }
}
