package io.starling.node.admin;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.data.DataReport;
import io.starling.kit.data.DataReport.Risk;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import io.starling.node.admin.Departure.Request;
import io.starling.node.admin.Departure.Stage;
import io.starling.node.cluster.DataRisks;
import io.starling.node.cluster.DataSurvey;
import io.starling.node.cluster.DownMembers;
import io.starling.node.cluster.NodeReports;
import io.starling.node.storage.LossReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * One call that removes a member. It refuses to lose data unless it is forced, and then counts the
 * loss.
 *
 * <p>Threads: belongs to the call's thread, which it blocks.
 */
final class MemberRemoval {

  private static final LossCause FORCED =
      LossCause.durable(
          "node_removed",
          "a node that held their only replica was removed with --force",
          "if its disk still exists, start that node with node.rejoin; remove nodes without"
              + " --force");

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final int ATTEMPTS = 8;

  private final NodeParts node;
  private final ClusterNode cluster;
  private final NodeReports reports;
  private final DataSurvey survey;
  private final Losses losses;
  private final AdminCall call;
  private final ClusterMember member;
  private final boolean isForced;
  private final String id = UUID.randomUUID().toString();

  MemberRemoval(NodeParts node, AdminCall call, ClusterMember member) {
    this.node = node;
    this.cluster = Objects.requireNonNull(node.cluster().node());
    this.reports = node.cluster().reports();
    this.survey = node.cluster().survey();
    this.losses = node.storage().losses();
    this.call = call;
    this.member = member;
    this.isForced = call.flagKeyword("force");
  }

  /** Removes a member that is down. */
  void forget() {
    DataReport report = survey.report();
    boolean isReplaced =
        cluster.members().stream().anyMatch(it -> it.up() && it.name().equals(member.name()));
    List<Risk> risks =
        report.missing().contains(member.name())
            ? DataRisks.unreachable(report)
            : DataRisks.unreplicated(report);
    if (!isReplaced) {
      requireForce(
          risks.stream().map(DataRisks::describeUnreachable).toList(),
          "Start the missing nodes, and run 'starling cluster leave " + member.name() + "'");
    }
    if (!DataRisks.unreplicated(report).containsAll(risks)) {
      survey.members().markLastHolders(member);
    }
    markGaps(risks, report, Set.of());
    if (!isReplaced && !survey.members().hasHandedOver(member)) {
      call.warn(
          "if "
              + member.name()
              + " kept running while it was unreachable, it can hold data that no other node has;"
              + " to bring that back, keep its disk and start it with --set node.rejoin="
              + member.id());
    }
    boolean mayBeAhead = survey.members().mayBeAhead(member);
    cluster.forget(member.id());
    if (!risks.isEmpty()) {
      Map<Subject, Long> recoverable = recoverable();
      if (mayBeAhead) {
        risks.stream()
            .filter(it -> it.items() == 0 && !recoverable.containsKey(it.subject()))
            .forEach(it -> losses.count(it.subject(), LossReports.POSSIBLY_LOST, 1));
      }
      count(without(risks, recoverable), isReplaced ? LossCause.DISK_LOST : FORCED);
    }
  }

  private void markGaps(List<Risk> risks, DataReport report, Set<String> leaving) {
    risks.forEach(
        it -> losses.markLostReplicas(it.subject(), report.gapsWithout(it.subject(), leaving)));
  }

  /** Waits for the removal, and returns the items that other members can still bring back. */
  private Map<Subject, Long> recoverable() {
    for (int i = 0; i < ATTEMPTS && !isRemoved(); i++) {
      pause();
    }
    return survey.report().unreachable().stream()
        .collect(Collectors.toMap(Risk::subject, Risk::items));
  }

  private static List<Risk> without(List<Risk> risks, Map<Subject, Long> rest) {
    return risks.stream()
        .map(it -> new Risk(it.subject(), it.items() - rest.getOrDefault(it.subject(), 0L)))
        .toList();
  }

  private boolean isRemoved() {
    return cluster.members().stream().noneMatch(it -> it.id().equals(member.id()));
  }

  /** Moves the data off a member that is up, and removes it. */
  void leave() {
    try {
      HandOver handOver = prepare();
      List<String> problems = new ArrayList<>(handOver.problems);
      show("checking the replicas");
      List<Risk> risks = leftBehind();
      if (handOver.isDiskFull && risks.isEmpty()) { // It accepts nothing more, so the count holds.
        problems.forEach(problem -> call.warn("the hand-over from a full disk failed: " + problem));
        problems.clear();
      }
      risks.forEach(risk -> problems.add(DataRisks.describeOnlyOn(risk, member.name())));
      requireForce(problems, "Fix the cause and try again");
      if (!risks.isEmpty()) {
        markGaps(risks, survey.report(), Set.of(member.name()));
      }
      count(risks, FORCED);
      forgetPredecessors();
    } catch (RuntimeException failure) {
      if (!isStopping()) {
        send(Request.STAY);
      }
      throw failure;
    }
    commit();
  }

  /** Without their successor, the members that it has replaced would count as down again. */
  private void forgetPredecessors() {
    DownMembers members = survey.members();
    List<ClusterMember> predecessors =
        members.all().stream()
            .filter(it -> it.replaced() && it.name().equals(member.name()))
            .toList();
    for (ClusterMember predecessor : predecessors) {
      if (members.isRebuilt(predecessor) && DataRisks.unreplicated(survey.report()).isEmpty()) {
        cluster.forget(predecessor.id());
      } else {
        call.warn(
            "an earlier disk of "
                + member.name()
                + " may still hold data, so it stays a member; when all other nodes are up, run:"
                + " starling cluster forget "
                + predecessor.id());
      }
    }
  }

  private record HandOver(List<String> problems, boolean isDiskFull) {}

  /** Starts the hand-over, and waits for it. */
  private HandOver prepare() {
    for (int silent = 0; silent < ATTEMPTS; pause()) {
      Map<?, ?> answer = send(Request.PREPARE);
      silent = answer.isEmpty() ? silent + 1 : 0;
      if (answer.get("problems") instanceof List<?> problems) {
        return new HandOver(
            problems.stream().map(String::valueOf).toList(),
            Boolean.TRUE.equals(answer.get("disk_full")));
      } else if (is(Stage.REFUSED, answer)) {
        throw AdminException.invalid(
            member.name() + " is already handing over its data; try again later");
      } else if (answer.get("step") instanceof String step && !step.isEmpty()) {
        show("handing over " + step);
      }
    }
    throw AdminException.invalid(
        member.name()
            + " does not answer, or runs an older version; run 'starling cluster leave' on that"
            + " node");
  }

  /** Returns what only the member stores. New items get a moment to reach their replicas. */
  private List<Risk> leftBehind() {
    if (cluster.members().stream().filter(it -> !it.replaced()).count() == 1) {
      call.warn(member.name() + " is the last member, so all data stays in its data directory");
      return List.of();
    }
    DataReport report = survey.report();
    for (int i = 1; i < ATTEMPTS && !report.isSafeWithout(member.name()); i++) {
      pause();
      report = survey.report();
    }
    if (!report.answered().contains(member.name())) {
      requireForce(
          List.of(
              "its data is unknown: " + report.unknown().getOrDefault(member.name(), "it is down")),
          "Try again");
      return List.of();
    }
    return report.lostWithout(member.name());
  }

  /** The member's links close when it leaves, so its answer may not arrive. */
  private void commit() {
    for (int i = 0; i < ATTEMPTS; i++) {
      if (is(Stage.LEAVING, send(Request.LEAVE)) && member.self()) {
        return;
      }
      pause();
      if (isRemoved()) {
        return;
      }
    }
    throw AdminException.invalid(
        member.name() + " has not confirmed that it left; check 'starling cluster members'");
  }

  private void requireForce(List<String> problems, String remedy) {
    if (!problems.isEmpty() && !isForced) {
      throw AdminException.invalid(
          "removing "
              + member.name()
              + " could lose data: "
              + String.join("; ", problems)
              + ". The node stays in the cluster. "
              + remedy
              + ", or use --force to accept that risk");
    }
    problems.forEach(problem -> call.warn("forced: " + problem));
  }

  /** The counts must reach another node before this one can be the one that leaves. */
  private void count(List<Risk> lost, LossCause cause) {
    if (!lost.isEmpty()) {
      call.record("at_risk", lost.stream().map(risk -> risk.subject().toString()).toList());
      lost.forEach(risk -> losses.count(risk.subject(), cause, risk.items()));
      losses.flush();
      if (member.self() && !cluster.awaitHolders()) {
        call.warn("no other node has confirmed the count of this loss");
      }
    }
  }

  /** Returns the member's answer, which is empty if there is none. */
  private Map<?, ?> send(Request request) {
    try {
      return reports.askNode(
          member.name(),
          Departure.QUERY,
          Map.of("attempt", id, "request", request.name(), Departure.UNFORCED, !isForced));
    } catch (AdminException _) {
      return Map.of();
    }
  }

  private static boolean is(Stage stage, Map<?, ?> answer) {
    return stage.name().equals(answer.get("stage"));
  }

  private void show(String step) {
    if (call.call().takesProgress()) {
      call.call().progress(List.of(member.name() + ": " + step));
    }
  }

  private void pause() {
    LockSupport.parkNanos(PAUSE.toNanos());
    if (isStopping()) {
      throw AdminException.invalid(
          "node "
              + node.storage().nodeName()
              + " is stopping; check 'starling cluster members' on another node");
    }
  }

  private boolean isStopping() {
    return node.features().readiness().isStopping();
  }
}
