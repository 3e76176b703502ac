package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.GuardedWork;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/**
 * Throws an exception into each kind of periodic work of a whole node. {@link GuardedWork} traces
 * the start of every round, so a log watcher finds all of them, and can make a round fail.
 */
@Sweep
@FullTier
class PeriodicFailuresTest {

  @Test
  void allPeriodicWorkReportsAFailureAndRunsAgain(@TempDir Path folder) {
    Sweeps.run(Injection.class, folder, "node-0");
  }

  /** Lets the next round of all work on one node fail. */
  public record Injection(Path folder, String victim) implements Callable<Void> {

    @Override
    public Void call() throws Exception {
      Fleet fleet = new Fleet(folder, 2, new Random());
      StoredItems items = new StoredItems(fleet.cluster, EnumSet.allOf(ItemKind.class));
      Host host = fleet.hosts.getFirst();
      items.writeAt(host);
      items.tryDeleteAt(host);
      Map<String, Long> before = GuardedWork.failures();

      Map<String, Integer> rounds = new TreeMap<>();
      String trace = victim + ": TRACE running ";
      Simulation.current()
          .watchLog(
              Level.TRACE,
              line -> {
                if (line.startsWith(trace)
                    && rounds.merge(line.substring(trace.length()), 1, Integer::sum) == 1) {
                  throw new IllegalStateException("injected");
                }
              });
      Thread.sleep(Duration.ofSeconds(1));
      items.writeAt(host);
      Thread.sleep(Duration.ofSeconds(125));

      assertThat(rounds)
          .containsKeys(
              "memory-watch", "starling-alarms", "loop-timers", "store-replication", "tasks-tick")
          .allSatisfy(
              (work, count) -> {
                assertThat(count).as("rounds of " + work).isGreaterThan(1);
                assertThat(GuardedWork.failures())
                    .containsEntry(work, before.getOrDefault(work, 0L) + 1);
              });
      assertThat(fleet.hasAlarm("alarm_check_failed.*")).isFalse();
      assertThat(items.missing(host)).isEmpty();
      return null;
    }
  }
}
