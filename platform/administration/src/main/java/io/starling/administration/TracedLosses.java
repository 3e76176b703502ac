package io.starling.administration;

import io.starling.router.port.UriPatterns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the losses of features to a trace. A feature such as a bridge loses a message after the
 * router has delivered it, so only the feature's loss count shows what happened.
 *
 * <p>Threads: belongs to one trace.
 */
final class TracedLosses {

  private final Supplier<List<DurableLoss>> losses;
  private final Map<String, Object> filters;
  private Map<List<?>, Long> totals = Map.of();

  /** Starts at the current counts. */
  TracedLosses(Supplier<List<DurableLoss>> losses, Map<String, Object> filters) {
    this.losses = losses;
    this.filters = filters;
    List<?> _ = poll();
  }

  /** Returns a line for each count that has risen since the last call. */
  List<Map<String, @Nullable Object>> poll() {
    List<Map<String, @Nullable Object>> lines = new ArrayList<>();
    Map<List<?>, Long> current = new HashMap<>();
    for (DurableLoss loss : losses.get()) {
      List<?> key = Arrays.asList(loss.realm(), loss.node(), loss.loser(), loss.cause());
      current.put(key, loss.events());
      long added = loss.events() - totals.getOrDefault(key, 0L);
      if (added > 0 && isTraced(loss)) {
        Map<String, @Nullable Object> line = loss.view();
        line.remove("remedy");
        line.put("outcome", "lost");
        line.put("number", added);
        lines.add(line);
      }
    }
    totals = current;
    return lines;
  }

  private boolean isTraced(DurableLoss loss) {
    return Stream.of("user", "session", "address").noneMatch(filters::containsKey)
        && (!(filters.get("realm") instanceof String realm) || realm.equals(loss.realm().text()))
        && (!(filters.get("uri") instanceof String glob)
            || (loss.topic() != null && UriPatterns.matchesGlob(glob, loss.topic().text())));
  }
}
