package io.starling.contracts;

import io.starling.kit.report.NodeAnswers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the live nodes whose release has no contracts. Messages that enter there are not validated.
 *
 * <p>Threads: safe for all.
 */
final class UncheckedNodes {

  private final Supplier<NodeAnswers> ask;
  private final Executor background;
  private final AtomicBoolean isStale = new AtomicBoolean(true);
  private final AtomicBoolean isAsking = new AtomicBoolean();
  private volatile List<String> names = List.of();

  UncheckedNodes(Supplier<NodeAnswers> ask, Executor background) {
    this.ask = ask;
    this.background = background;
  }

  void nodesChanged() {
    isStale.set(true);
  }

  /** Returns the last known warning for each node, and refreshes them in the background. */
  Map<String, String> knownWarnings() {
    if (isStale.get() && isAsking.compareAndSet(false, true)) {
      background.execute(
          () -> {
            try {
              refresh();
            } finally {
              isAsking.set(false);
            }
          });
    }
    return names.stream().collect(Collectors.toMap(name -> name, UncheckedNodes::warning));
  }

  /** Asks the nodes, and returns a warning for each one without contracts. It blocks. */
  List<String> currentWarnings() {
    refresh();
    return names.stream().map(UncheckedNodes::warning).toList();
  }

  private synchronized void refresh() {
    isStale.set(false);
    try {
      NodeAnswers answers = ask.get();
      names = answers.outdated();
      if (!names.isEmpty() || !answers.silent().isEmpty()) {
        isStale.set(true); // A node can be upgraded before the others notice that it was down.
      }
    } catch (IllegalStateException unanswered) {
      isStale.set(true);
    }
  }

  private static String warning(String node) {
    return "node "
        + node
        + " runs an older version, and does not validate its clients' messages: upgrade it, or move"
        + " its clients to other nodes";
  }
}
