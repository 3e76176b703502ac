package io.starling.distribution.load;

import io.starling.simulator.SimulatingClassLoader;
import io.starling.simulator.Simulation;
import io.starling.testing.Seeds;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs scenarios in virtual time. They share one simulated copy of the product's classes. */
final class Sweeps {
  private static final Logger LOG = LoggerFactory.getLogger(Sweeps.class);
  private static final ClassLoader SIMULATED = new SimulatingClassLoader();

  private Sweeps() {}

  /** Runs a scenario with the tier's seeds. Its constructor takes the other two arguments. */
  static void run(Class<? extends Callable<?>> scenario, Path folder, String variant) {
    Seeds.sweep(1, seed -> runOnce(scenario, folder, variant, seed));
  }

  /** Like {@link #run}, with one seed. */
  static void runOnce(Class<? extends Callable<?>> scenario, Path folder, String variant, long seed)
      throws Exception {
    Callable<?> run =
        (Callable<?>)
            SIMULATED
                .loadClass(scenario.getName())
                .getConstructor(Path.class, String.class)
                .newInstance(folder.toRealPath(), variant);
    Simulation.run(seed, Seeds.isReplay() ? LOG::warn : LOG::debug, run);
  }
}
