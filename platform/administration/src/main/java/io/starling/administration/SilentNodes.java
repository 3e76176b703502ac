package io.starling.administration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells the reader of a running trace which nodes it is missing.
 *
 * <p>Threads: belongs to one trace.
 */
final class SilentNodes {

  private List<String> before = List.of();

  static String warning(String node) {
    return node + " does not answer, so it is not included";
  }

  /** Returns a line for each node that has stopped or resumed answering since the last call. */
  List<Map<String, @Nullable Object>> changes(List<String> silent) {
    List<Map<String, @Nullable Object>> lines = new ArrayList<>();
    silent.stream().filter(it -> !before.contains(it)).forEach(it -> lines.add(line(it, true)));
    before.stream().filter(it -> !silent.contains(it)).forEach(it -> lines.add(line(it, false)));
    before = silent;
    return lines;
  }

  private static Map<String, @Nullable Object> line(String node, boolean isSilent) {
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("time", System.currentTimeMillis());
    line.put("node", node);
    line.put("unreachable", isSilent);
    line.put("text", isSilent ? warning(node) : node + " answers again");
    return line;
  }
}
