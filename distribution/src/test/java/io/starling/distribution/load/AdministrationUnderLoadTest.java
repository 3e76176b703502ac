package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.simulation.SimulatingClassLoader;
import io.starling.distribution.simulation.Simulation;
import io.starling.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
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
class AdministrationUnderLoadTest {

  private static final Logger LOG = LoggerFactory.getLogger(AdministrationUnderLoadTest.class);
  private static final ClassLoader SIMULATED = new SimulatingClassLoader();
  private static final int SEEDS = 14;

  /** Seeds that have found a bug. */
  private static final long[] REGRESSIONS = {40, 684, 4972};

  private static final int SEEDS_PER_REPORT = 100;

  /** What a seed has led to; {@code failure} is null if the invariant holds. */
  private record Outcome(List<String> log, int acknowledged, Throwable failure) {}

  @TempDir private static Path folder;

  @Test
  void noAcknowledgedEventIsLostSilently() throws Exception {
    Long replayed = Long.getLong("seed");
    long first = replayed == null ? 1 : replayed;
    int seeds = Seeds.count(SEEDS);
    List<String> failures = new ArrayList<>();
    long acknowledged = 0;
    Outcome ofFirst = run(first);
    for (long seed = first; seed < first + seeds; seed++) {
      Outcome outcome = seed == first ? ofFirst : run(seed);
      acknowledged += outcome.acknowledged;
      if (seeds == 1) {
        outcome.log.forEach(LOG::warn);
      }
      if (outcome.failure != null) {
        failures.add("-Dseed=" + seed + ", " + outcome.log.getFirst() + ": " + outcome.failure);
        LOG.error(failures.getLast(), seeds == 1 ? outcome.failure : null);
      }
      long done = seed - first + 1;
      if (done == seeds || done % SEEDS_PER_REPORT == 0) {
        LOG.warn(
            "{} seeds, {} failed, {} acknowledged events", done, failures.size(), acknowledged);
      }
    }
    assertThat(run(first).log).as("replay of the first seed").isEqualTo(ofFirst.log);
    assertThat(failures).as("seeds to replay").isEmpty();
    assertThat(acknowledged).as("acknowledged events").isGreaterThan(seeds);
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
