package io.starling.events;

import io.starling.events.DiskRun.Source;
import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.Place;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Leaves out the runs that would make a reader skip events that another log has, or may have. */
final class UsableRuns {

  private UsableRuns() {}

  /**
   * Returns the runs from which a page can be read.
   *
   * @param missing the number of members whose runs are lacking
   * @param copies the number of nodes that store each event
   */
  static List<DiskRun> of(List<DiskRun> runs, Place position, int missing, int copies) {
    List<DiskRun> intact = withoutDamage(runs, missing == 0 || copies == 1);
    if (missing == 0) {
      return intact;
    }
    Set<Long> unknownStarts =
        intact.stream().collect(Collectors.groupingBy(DiskRun::sequence)).entrySet().stream()
            .filter(sequence -> !position.has(sequence.getKey()))
            .filter(sequence -> mayStartEarlier(sequence.getValue(), missing >= copies))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return intact.stream().filter(run -> !unknownStarts.contains(run.sequence())).toList();
  }

  /** Keeps a run that begins with damaged events only if no other log can supply them. */
  static List<DiskRun> withoutDamage(List<DiskRun> runs, boolean areAll) {
    return runs.stream()
        .filter(
            run -> !run.isDamaged() || (areAll && runs.stream().noneMatch(it -> replaces(it, run))))
        .toList();
  }

  private static boolean replaces(DiskRun other, DiskRun damaged) {
    long firstIntact =
        damaged.from() + damaged.entries().stream().takeWhile(LocalLog::isLost).count();
    return other.sequence() == damaged.sequence()
        && other.from() < firstIntact
        && !other.entries().isEmpty()
        && !other.isDamaged();
  }

  /**
   * Returns whether only a missing member may have the first events of a sequence. A replica can
   * start at any number. It reports that it started late, unless it has no record of its start.
   * Without that report, the earlier events count as evicted, unless all of their replicas can be
   * missing and none proves the eviction.
   */
  private static boolean mayStartEarlier(Collection<DiskRun> runs, boolean canAllBeMissing) {
    if (runs.stream().anyMatch(run -> run.isOwn() || run.from() == 1 || run.previous() != null)) {
      return false;
    }
    List<DiskRun> lateRuns =
        runs.stream().filter(run -> run.source() == Source.LATE_REPLICA).toList();
    if (lateRuns.isEmpty()) {
      return canAllBeMissing && runs.stream().noneMatch(DiskRun::provesEviction);
    }
    return canAllBeMissing
        || lateRuns.stream().anyMatch(late -> runs.stream().noneMatch(it -> precedes(it, late)));
  }

  /** A replica that has evicted all of its events still shows where they ended. */
  private static boolean precedes(DiskRun other, DiskRun late) {
    return other.from() < late.from()
        || (other.source() != Source.LATE_REPLICA && other.last() == late.from() - 1);
  }
}
