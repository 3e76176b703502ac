package io.starling.distribution.load;

import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;

/**
 * One run: it starts a {@link Deployment}, begins and ends random operations, ends the remaining
 * ones, and checks the {@link Invariant}. It returns the number of acknowledged events.
 */
public final class Scenario implements Callable<Integer> {

  private static final int STEPS = 10;
  private static final int PAUSE_MILLIS_MAX = 2000;

  /** A run uses few kinds of operations, so that they repeat and overlap. */
  private static final int KINDS_MAX = 5;

  /** Clusters cost several times as much as single nodes, so they are rarer. */
  private static final int[] SITE_SIZES = {1, 1, 1, 1, 1, 1, 2, 3};

  private static final Duration AFTERMATH = Duration.ofSeconds(2);

  private final Path folder;
  private final Map<Operation, Operation.End> lasting = new EnumMap<>(Operation.class);

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public Scenario(Path folder) {
    this.folder = folder;
  }

  @Override
  public Integer call() throws Exception {
    RandomGenerator shared = new Random(); // The simulation seeds it.
    // A generator of its own keeps the operations of a seed the same when the product changes.
    RandomGenerator random = new SplittableRandom(shared.nextLong());
    int nodes = Integer.getInteger("nodes", SITE_SIZES[random.nextInt(SITE_SIZES.length)]);
    List<Operation> kinds = chooseKinds(random);
    Simulation.current().log("a site of " + nodes + " with " + kinds);
    Deployment deployment = new Deployment(folder, nodes, shared);
    deployment.start();
    for (int i = 0; i < STEPS; i++) {
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
      toggle(kinds.get(random.nextInt(kinds.size())), deployment);
    }
    for (Operation operation : List.copyOf(lasting.keySet())) {
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
      toggle(operation, deployment);
    }
    Thread.sleep(AFTERMATH);
    deployment.publishers.forEach(Publisher::stop);
    new Invariant(deployment).check();
    return deployment.ledger.acknowledged();
  }

  private static List<Operation> chooseKinds(RandomGenerator random) {
    List<Operation> kinds = new ArrayList<>(Arrays.asList(Operation.values()));
    kinds.removeIf(kind -> !kind.name().matches(System.getProperty("operations", ".*")));
    Collections.shuffle(kinds, random);
    return kinds.subList(0, Math.min(kinds.size(), random.nextInt(2, KINDS_MAX + 1)));
  }

  /** Ends an operation if it lasts, and otherwise begins it. */
  private void toggle(Operation operation, Deployment deployment) throws Exception {
    Operation.End end = lasting.remove(operation);
    Simulation.current()
        .log(
            (end == null ? "begin " : "end ")
                + operation
                + " before event "
                + deployment.ledger.sent());
    if (end != null) {
      end.run();
      return;
    }
    Operation.End begun = operation.begin(deployment);
    if (begun != Operation.End.NOTHING) {
      lasting.put(operation, begun);
    }
  }
}
