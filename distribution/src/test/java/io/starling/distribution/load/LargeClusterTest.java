package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.SimulatingClassLoader;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link LargeCluster} in a {@link Simulation}, with {@code -Dnodes} and {@code -Dseed}. */
@LongTier
class LargeClusterTest {

  private static final Logger LOG = LoggerFactory.getLogger(LargeClusterTest.class);

  /** The two publishers' nodes, their replicas, the reader's node and a consumer's owner. */
  private static final int INVOLVED_MAX = 6;

  @Test
  void durableTrafficLeavesUninvolvedNodesIdle(@TempDir Path folder) throws Exception {
    int nodes = Integer.getInteger("nodes", 18);
    Callable<?> scenario =
        (Callable<?>)
            new SimulatingClassLoader()
                .loadClass(LargeCluster.class.getName())
                .getConstructor(Path.class, int.class)
                .newInstance(folder.toRealPath(), nodes);

    List<?> ratios = (List<?>) Simulation.run(Long.getLong("seed", 1), LOG::debug, scenario);

    double uninvolved =
        ratios.stream()
            .mapToDouble(Double.class::cast)
            .sorted()
            .limit(nodes - INVOLVED_MAX)
            .average()
            .orElseThrow();
    LOG.warn("uninvolved nodes handle {} times their idle packets", uninvolved);
    assertThat(uninvolved).isLessThanOrEqualTo(1.2);
  }
}
