package io.starling.router.diagnostics.traffic;

import io.starling.router.port.DurationHistogram;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of one realm's selected procedures. Callers can name any URI, so a name gets its
 * own counts only if it was served or was selected exactly.
 *
 * <p>Threads: safe for all; only a new name takes a lock.
 */
public final class MeasuredProcedures {

  /** The maximum number of names in a realm, besides {@link #OTHERS}. */
  public static final int NAMES_MAX = 100;

  private static final Uri OTHERS = Uri.of("others");

  /**
   * The completed calls under one name.
   *
   * @param first the procedure of the first call; the counts last while it is selected
   * @param times excludes calls that were refused on arrival
   */
  public record Counts(Uri first, LongAdder calls, LongAdder errors, DurationHistogram times) {

    /** Counts a call without its time. */
    public void add(boolean isError) {
      calls.increment();
      if (isError) {
        errors.increment();
      }
    }
  }

  private final Map<Uri, Counts> byName = new ConcurrentHashMap<>();

  /** Null while nothing is selected. */
  private volatile @Nullable PatternTable<MatchPolicy> selected;

  /** Creates counts with no procedure selected. */
  public MeasuredProcedures() {}

  /**
   * Applies the selections that concern a realm. Procedures that stay selected keep their counts.
   */
  public synchronized void select(Uri realm, List<ProcedureSelection> selections) {
    PatternTable<MatchPolicy> table = null;
    for (ProcedureSelection it : selections) {
      if (it.realm() == null || it.realm().equals(realm)) {
        table =
            (table == null ? PatternTable.<MatchPolicy>empty() : table)
                .put(it.match(), it.uri(), it.match());
      }
    }
    selected = table;
    byName.values().removeIf(counts -> !isSelected(counts.first));
  }

  /** Returns whether the calls of a procedure are counted. */
  public boolean isSelected(Uri procedure) {
    return matchOf(procedure) != null;
  }

  private @Nullable MatchPolicy matchOf(Uri procedure) {
    PatternTable<MatchPolicy> table = selected;
    return table == null ? null : table.matchBest(procedure);
  }

  /**
   * Returns the counts for a call of a procedure that {@link #isSelected}.
   *
   * @param served the URI or pattern under which the call was served; null if it was not
   */
  public Counts countsOf(Uri procedure, @Nullable Uri served) {
    Uri name = matchOf(procedure) == MatchPolicy.EXACT ? procedure : served;
    Counts counts = byName.get(name == null ? procedure : name);
    if (counts == null && (name == null || isFull())) {
      counts = byName.get(OTHERS);
    }
    return counts != null ? counts : open(name, procedure);
  }

  private boolean isFull() {
    return byName.size() - (byName.containsKey(OTHERS) ? 1 : 0) >= NAMES_MAX;
  }

  private synchronized Counts open(@Nullable Uri name, Uri procedure) {
    Counts empty = new Counts(procedure, new LongAdder(), new LongAdder(), new DurationHistogram());
    return isSelected(procedure) // The selection may just have changed.
        ? byName.computeIfAbsent(name == null || isFull() ? OTHERS : name, _ -> empty)
        : empty;
  }

  /** Returns the counts by the name of the procedure or pattern. */
  public Map<Uri, Counts> byName() {
    return Collections.unmodifiableMap(byName);
  }
}
