package io.starling.router.loop;

import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps one failure from logging a line for each of many subjects. The first lines of a kind in
 * each minute keep their level. The others are logged at debug level, and one line counts them.
 *
 * <p>Threads: safe for all.
 */
public final class SimilarLines {

  private static final Logger LOG = LoggerFactory.getLogger(SimilarLines.class);

  private static final int LINES_MAX = 3;
  private static final int PERIOD_TICKS = 60;

  private final Map<String, Integer> counts = new TreeMap<>();
  private int ticks;

  public SimilarLines() {}

  /** Counts a line, and returns the level to log it at. The kind must not contain a subject. */
  public synchronized Level levelFor(String kind, Level wanted) {
    return counts.merge(kind, 1, Integer::sum) <= LINES_MAX ? wanted : Level.DEBUG;
  }

  /** Call it once a second. */
  public synchronized void tick() {
    if (!counts.isEmpty() && ++ticks == PERIOD_TICKS) {
      counts.values().removeIf(count -> count <= LINES_MAX);
      counts.forEach(
          (kind, count) ->
              LOG.atInfo()
                  .addKeyValue("like", kind)
                  .addKeyValue("count", count - LINES_MAX)
                  .log("similar lines were omitted in the last minute"));
      counts.clear();
      ticks = 0;
    }
  }
}
