package io.starling.kit.data;

import io.starling.kit.report.LostRange;
import io.starling.kit.report.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * How safe the cluster's stored data is at one moment. Readiness, alarms, metrics and the commands
 * that remove nodes all decide by it.
 *
 * @param subjects sorted by name
 * @param answered the nodes whose holdings are included
 * @param unknown the running nodes whose holdings are not included, each with the reason
 * @param missing the members that are down, unless their replicas have been rebuilt
 */
public record DataReport(
    List<Row> subjects, Set<String> answered, Map<String, String> unknown, List<String> missing) {

  /** A report without nodes. */
  public static final DataReport EMPTY = new DataReport(List.of(), Set.of(), Map.of(), List.of());

  /**
   * The state of one subject. Counts are estimates for a subject whose numbering has gaps, but are
   * never 0 by rounding.
   *
   * @param copies the number of nodes that should store each item
   * @param isSpread see {@link Holding#isSpread}
   * @param items the items that the answering nodes store
   * @param underReplicated the items on fewer nodes than {@code copies}, although more have
   *     answered
   * @param repairable the under-replicated items for which another answering node has room
   * @param isUncertain whether so many nodes are missing or unknown that they can hold all replicas
   *     of some items
   * @param unreachable the items that are known to exist, and that no answering node stores. There
   *     can be more
   * @param byReplicas the items that have had time to reach their replicas, by the number of
   *     answering nodes that store them
   * @param onlyOn the items that one answering node stores and no other does, by that node
   * @param gaps the ranges before a stored item that at most one answering node stores, by their
   *     holders
   */
  public record Row(
      Subject subject,
      int copies,
      boolean isSpread,
      long items,
      long underReplicated,
      long repairable,
      boolean isUncertain,
      long unreachable,
      Map<Integer, Long> byReplicas,
      Map<String, Long> onlyOn,
      Map<Set<String>, List<LostRange>> gaps) {}

  /** A number of items of one subject. */
  public record Risk(Subject subject, long items) {}

  /** Returns the number of items that lack a replica which some disk can take. */
  public long repairableItems() {
    return subjects.stream().mapToLong(Row::repairable).sum();
  }

  /** Returns what has too few replicas, although enough nodes have answered. */
  public List<Risk> underReplicated() {
    return risks(Row::underReplicated);
  }

  /**
   * Returns what may be stored only on missing or unknown nodes. Each count is a lower bound, and
   * can be 0.
   */
  public List<Risk> unreachable() {
    return subjects.stream()
        .filter(Row::isUncertain)
        .map(row -> new Risk(row.subject, row.unreachable))
        .toList();
  }

  /**
   * Returns what would be lost if a node never returned. For a node that has not answered, that is
   * {@link #unreachable}. Unknown nodes do not count as replicas.
   */
  public List<Risk> lostWithout(String node) {
    return answered.contains(node)
        ? risks(row -> row.onlyOn.getOrDefault(node, 0L))
        : unreachable();
  }

  /** Returns the gaps that readers of a subject find without some of the answering nodes. */
  public List<LostRange> gapsWithout(Subject subject, Set<String> nodes) {
    return subjects.stream()
        .filter(row -> row.subject.equals(subject))
        .flatMap(row -> row.gaps.entrySet().stream())
        .filter(it -> nodes.containsAll(it.getKey()))
        .flatMap(it -> it.getValue().stream())
        .toList();
  }

  /** Returns whether it is known that nothing would be lost if a node never returned. */
  public boolean isSafeWithout(String node) {
    return !unknown.containsKey(node) && lostWithout(node).isEmpty();
  }

  /** Returns whether each item that should have several replicas is on an answering node. */
  public boolean reachesAllReplicatedItems() {
    return unknown.isEmpty()
        && subjects.stream().noneMatch(row -> row.isUncertain && row.copies > 1);
  }

  /** Returns whether the cluster has data that only some of its nodes store. */
  public boolean hasPartialReplicas() {
    return subjects.stream().anyMatch(row -> row.isSpread || row.copies == 1);
  }

  /** Returns whether anything is under-replicated or may be unreachable. */
  public boolean hasRisks() {
    return subjects.stream().anyMatch(row -> row.underReplicated > 0 || row.isUncertain);
  }

  private List<Risk> risks(ToLongFunction<Row> items) {
    return subjects.stream()
        .map(row -> new Risk(row.subject, items.applyAsLong(row)))
        .filter(risk -> risk.items > 0)
        .toList();
  }
}
