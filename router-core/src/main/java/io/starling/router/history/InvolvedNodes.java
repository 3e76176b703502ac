package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.NumberedHistory.Writers;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a large cluster that write or hold events of a history. A reader that has caught up
 * asks only these, so the links to all others stay idle.
 *
 * <p>A read from all members is a survey: it shows which nodes are empty. It is valid while the
 * links are the same. An empty node is asked again once it has announced its first event, or once
 * the {@link HistoryWatch} has seen it change. The watch finds new replicas, and makes up for a
 * lost announcement.
 *
 * <p>Threads: belongs to one loop.
 */
final class InvolvedNodes {

  private final Loop loop;
  private final NumberedHistory events;

  /** The links at the last survey. A node that restarts or reconnects is another object. */
  private Set<RemoteNode> surveyed = Set.of();

  /** The names of the nodes that were empty at the survey, and have not changed since. */
  private final Set<String> empty = new HashSet<>();

  private long changes;
  private @Nullable CompletableFuture<?> awaitedWriter;
  private Runnable onNewWriter = () -> {};

  InvolvedNodes(Loop loop, NumberedHistory events) {
    this.loop = loop;
    this.events = events;
  }

  /** Sets what runs when a read may have skipped a node that has events now. */
  void onNewWriter(Runnable action) {
    onNewWriter = action;
  }

  /** Returns whether a survey of these nodes would be used. */
  static boolean isWorthSurveying(List<RemoteNode> nodes) {
    return !RemoteRoutes.isSmallCluster(nodes.size());
  }

  /** Returns the nodes to ask for the events after a position; null for all. */
  @SuppressWarnings("ReferenceEquality") // Futures have only identity.
  @Nullable List<RemoteNode> select(Place place) {
    if (empty.isEmpty() || !place.scope().isComplete() || !loop.nodes().isWhole()) {
      return null;
    }
    List<RemoteNode> nodes = loop.nodes().nodes();
    Writers writers = events.writers();
    if (writers == null || nodes.size() != surveyed.size() || !surveyed.containsAll(nodes)) {
      return null;
    }
    empty.removeAll(writers.names());
    if (writers.next() != awaitedWriter) {
      awaitedWriter = writers.next();
      CompletableFuture<?> _ =
          writers.next().thenRun(() -> Loop.postFromOutside(loop, () -> onNewWriter.run(), 0));
    }
    return nodes.stream().filter(node -> !empty.contains(node.name())).toList();
  }

  /**
   * Returns a page from the selected nodes if it continues a position without a gap. Otherwise it
   * returns null, because a new replica may have the events that are damaged or missing.
   */
  static @Nullable EventPage confirmed(Place place, EventPage page) {
    Place start = page.start();
    boolean isSeamless =
        page.missed() == 0 && place.numbers().entrySet().containsAll(start.numbers().entrySet());
    // A long position has lost the sequences of the nodes that were not asked.
    return isSeamless ? page.withStart(start.withNumbers(place.numbers())) : null;
  }

  /** Returns a number that each change raises. Take it before a survey. */
  long changes() {
    return changes;
  }

  /** Takes the result of a survey, unless a node may have changed after it answered. */
  void surveyed(List<RemoteNode> nodes, Set<String> emptyNodes, long changesBefore) {
    if (changes == changesBefore) {
      surveyed = Set.copyOf(nodes);
      empty.clear();
      empty.addAll(emptyNodes);
    }
  }

  /** Notes that the logs of a node have changed. */
  void changed(RemoteNode node) {
    changes++;
    empty.remove(node.name());
  }

  /** Discards the survey, because any node may have changed since. */
  void invalidate() {
    changes++;
    empty.clear();
  }
}
