package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.Quantity.Kind.TIMERS;

import io.starling.distribution.endurance.Readings.Reading;
import io.starling.distribution.load.ClassHistogram;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Endurance} in virtual time. */
@LongTier
@Tag("endurance")
@InVirtualTime
class EnduranceTest {

  private static final int FIRST_PORT = 1000;

  /** Nothing listens there in the simulated network. */
  private static final int PARTNER_PORT = 1;

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS)
  void nothingGrowsWithAge(@TempDir Path folder) throws Exception {
    List<NodeLayout> layouts =
        NodeLayout.cluster(folder.toRealPath(), new AtomicInteger(FIRST_PORT)::getAndIncrement);
    SimulatedNodes nodes = new SimulatedNodes();
    for (NodeLayout layout : layouts) {
      nodes.start(layout.name(), layout.configure(layouts.getFirst()));
    }

    new Endurance("virtual", layouts, nodes).run(PARTNER_PORT);
  }

  private static final class SimulatedNodes implements Endurance.RunningNodes {
    private final List<Node> nodes = new ArrayList<>();
    private final List<Executor> processes = new ArrayList<>();

    void start(String name, Path file) {
      SimulatedProcess process = Simulation.current().newProcess(name);
      ConfigurationSources sources = ConfigurationSources.none().withFile(file);
      processes.add(process::start);
      nodes.add(
          CompletableFuture.supplyAsync(
                  () -> Node.start(Configurations.load(sources), "simulated"), process::start)
              .join());
    }

    @Override
    public String metrics(int node) {
      return CompletableFuture.supplyAsync(
              () -> NodeInternals.metrics(nodes.get(node)), processes.get(node))
          .join();
    }

    @Override
    public void inspect(Reading reading) throws Exception {
      Simulation.current().renewSteps();
      Probe.addHeap(ClassHistogram.ofThisJvm(), reading);
      reading.add(TIMERS.of("of the simulator"), Simulation.current().pendingTimers());
    }
  }
}
