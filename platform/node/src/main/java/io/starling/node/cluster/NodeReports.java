package io.starling.node.cluster;

import io.starling.administration.AdminException;
import io.starling.administration.MetaApi;
import io.starling.cluster.port.ClusterMember;
import io.starling.documents.json.Json;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Reporter;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves this node's reports to other nodes, and collects theirs.
 *
 * <p>Threads: safe for all.
 */
public final class NodeReports implements Reporter {

  private static final Uri REPORT = Uri.of("starling.nodes.report");
  private static final String ADDRESSEE = "node";

  private final String node;
  private final Uri masterRealm;
  private final MetaApi allNodes;
  private final Supplier<List<ClusterMember>> members;
  private final RealmIncarnations incarnations;
  private final Map<String, Function<Map<?, ?>, Object>> reports = new ConcurrentHashMap<>();

  NodeReports(
      String node,
      Uri masterRealm,
      MetaApi allNodes,
      Supplier<List<ClusterMember>> members,
      RealmIncarnations incarnations) {
    this.node = node;
    this.masterRealm = masterRealm;
    this.allNodes = allNodes;
    this.members = members;
    this.incarnations = incarnations;
  }

  /** Adds a report that takes parameters; see {@link #ask(String, Map)}. */
  public void addQuery(String name, Function<Map<?, ?>, Object> report) {
    reports.put(name, report);
  }

  /** Adds a report that only the addressed node produces; see {@link #askNode}. */
  public void addAddressed(String name, Function<Map<?, ?>, Map<String, ?>> report) {
    addQuery(name, query -> node.equals(query.get(ADDRESSEE)) ? report.apply(query) : Map.of());
  }

  /**
   * Returns one node's report. It blocks.
   *
   * @throws AdminException if that node does not provide it
   */
  public Map<?, ?> askNode(String addressee, String name, Map<String, Object> query) {
    Map<String, Object> addressed = new HashMap<>(query);
    addressed.put(ADDRESSEE, addressee);
    NodeAnswers answers =
        addressee.equals(node)
            ? NodeAnswers.of(node, Objects.requireNonNull(reports.get(name), name).apply(addressed))
            : ask(name, addressed);
    if (answers.byNode().get(addressee) instanceof Map<?, ?> report) {
      return report;
    }
    if (!memberNames().contains(addressee)) {
      throw unknownMember(addressee);
    }
    throw AdminException.unavailable(
        "node "
            + addressee
            + (answers.outdated().contains(addressee)
                ? " runs an older version"
                : " did not answer"));
  }

  /** A request is a report's name, optionally followed by a space and a JSON object. */
  private @Nullable Supplier<Object> find(String request) {
    String[] parts = request.split(" ", 2);
    Function<Map<?, ?>, Object> report = reports.get(parts[0]);
    return report == null
        ? null
        : () ->
            incarnations.answer(
                parts.length > 1 && Json.read(parts[1]) instanceof Map<?, ?> query
                    ? query
                    : Map.of(),
                report);
  }

  @Override
  public @Nullable CompletionStage<Object> report(String name) {
    Supplier<Object> report = find(name);
    return report == null
        ? null
        : CompletableFuture.supplyAsync(report, Thread::startVirtualThread);
  }

  /**
   * Collects a report that tenants can see. A node that has another incarnation of a realm counts
   * as silent until both nodes have caught up.
   */
  public NodeAnswers askAboutRealms(String name, Map<String, Object> query) {
    NodeAnswers all = ask(name, incarnations.addTo(query));
    Map<String, Object> byNode = new TreeMap<>();
    Set<String> silent = new TreeSet<>(all.silent());
    all.byNode()
        .forEach(
            (member, answer) -> {
              if (!member.equals(node) && incarnations.differFrom(answer)) {
                silent.add(member);
              } else {
                byNode.put(member, RealmIncarnations.reportOf(answer));
              }
            });
    return new NodeAnswers(byNode, List.copyOf(silent), all.outdated(), all.offline());
  }

  /** Collects a report with parameters, which must be JSON values. */
  public NodeAnswers ask(String name, Map<String, Object> query) {
    return ask(name + " " + Json.write(query));
  }

  /** Collects a report from all nodes, including this one. It blocks. */
  public NodeAnswers ask(String name) {
    CallOutcome outcome = allNodes.call(masterRealm, REPORT, List.of(), Map.of("name", name));
    if (outcome instanceof CallOutcome.Failure
        || !(outcome.args().getFirst() instanceof Map<?, ?> others)) {
      throw new IllegalStateException("the report " + name + " cannot be collected: " + outcome);
    }
    Map<String, Object> byNode = new TreeMap<>();
    others.forEach((other, report) -> byNode.put(String.valueOf(other), report));
    byNode.put(node, Objects.requireNonNull(find(name), name).get());
    List<String> silent =
        names(outcome, "unreachable").stream().filter(other -> !byNode.containsKey(other)).toList();
    List<String> outdated = names(outcome, "outdated");
    List<String> offline =
        members.get().stream()
            .map(ClusterMember::name)
            .filter(
                member ->
                    !byNode.containsKey(member)
                        && !silent.contains(member)
                        && !outdated.contains(member))
            .sorted()
            .toList();
    return new NodeAnswers(byNode, silent, outdated, offline);
  }

  public static AdminException unknownMember(String name) {
    return AdminException.invalid("there is no cluster member \"" + name + '"');
  }

  /** Returns all members, or none on a standalone node. */
  public List<ClusterMember> members() {
    return members.get();
  }

  /** Returns the names of this node and of all other members. */
  public Set<String> memberNames() {
    Set<String> names = new HashSet<>(Set.of(node));
    members.get().forEach(member -> names.add(member.name()));
    return names;
  }

  private static List<String> names(CallOutcome outcome, String keyword) {
    return outcome.kwargs().get(keyword) instanceof List<?> names
        ? names.stream().map(String::valueOf).sorted().toList()
        : List.of();
  }
}
