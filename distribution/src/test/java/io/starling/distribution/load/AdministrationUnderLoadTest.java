package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.SimulatingClassLoader;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Administers whole nodes at random while events flow, in a deterministic {@link Simulation}, and
 * checks that no acknowledged event is lost silently. See {@link Operation} and {@link Invariant}.
 *
 * <p>Nodes, cluster links, the bridge and the clients are the product's own classes. Threads,
 * clocks, sockets and disk syncs are simulated. WebSockets, orderly stops and real threads are left
 * to {@code dev/e2e/cluster/test_administration_under_load.py}.
 *
 * <p>{@code -Dseeds=10000} runs more seeds, and {@code -Dseed=7} replays one with its log. {@code
 * -Doperations=REGEX} selects operations by name, and {@code -Dnodes=3} sets the size of the site.
 */
@FullTier
class AdministrationUnderLoadTest {

  private static final Logger LOG = LoggerFactory.getLogger(AdministrationUnderLoadTest.class);
  private static final ClassLoader SIMULATED = new SimulatingClassLoader();
  private static final int SEEDS = 3;

  /** Seeds that have found a bug. */
  private static final long[] REGRESSIONS = {40, 684, 4972};

  private static final int SEEDS_PER_REPORT = 100;

  /** What a seed has led to; {@code failure} is null if the invariant holds. */
  private record Outcome(List<String> log, int acknowledged, Throwable failure) {}

  @TempDir private static Path folder;

  @Test
  @Sweep
  @LongTier
  void noAcknowledgedEventIsLostSilently() {
    IntSummaryStatistics acknowledged = new IntSummaryStatistics();
    Seeds.sweep(
        SEEDS,
        seed -> {
          Outcome outcome = run(seed);
          acknowledged.accept(outcome.acknowledged);
          if (Seeds.isReplay()) {
            outcome.log.forEach(LOG::warn);
          }
          if (acknowledged.getCount() % SEEDS_PER_REPORT == 0) {
            LOG.warn(
                "{} seeds, {} acknowledged events", acknowledged.getCount(), acknowledged.getSum());
          }
          if (outcome.failure != null) {
            throw new AssertionError(
                outcome.log.getFirst() + ": " + outcome.failure, outcome.failure);
          }
          if (seed == Seeds.first()) {
            assertThat(run(seed).log).as("replay of the first seed").isEqualTo(outcome.log);
          }
        });
    assertThat(acknowledged.getAverage()).as("acknowledged events per seed").isGreaterThan(1);
  }

  @ParameterizedTest
  @FieldSource("REGRESSIONS")
  void aSeedThatHasFoundABugPasses(long seed) throws Exception {
    assertThat(run(seed).failure).isNull();
  }

  private static Outcome run(long seed) throws Exception {
    Callable<?> scenario =
        (Callable<?>)
            SIMULATED
                .loadClass(Scenario.class.getName())
                .getConstructor(Path.class)
                .newInstance(folder.toRealPath());
    List<String> log = new ArrayList<>();
    try {
      return new Outcome(log, (Integer) Simulation.run(seed, log::add, scenario), null);
    } catch (ExecutionException failed) {
      return new Outcome(log, 0, failed.getCause());
    }
  }
}
