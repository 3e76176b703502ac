package io.starling.contract.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.node.Bystander;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the longest wait of another realm's client under each mandatory heap load. */
@LongTier
class QuietClientIT {

  private static final int REPETITIONS = Integer.getInteger("repetitions", 60);

  @Test
  void anotherRealmIsServedUnderEachLoad(@TempDir Path directory, @TempDir Path files)
      throws Exception {
    String pattern = System.getProperty("loads", "task .*");
    List<Load> loads =
        Stream.concat(Scene.loads().stream(), HttpLoads.all().stream())
            .filter(it -> it.name().matches(pattern))
            .toList();
    assertThat(loads).isNotEmpty();
    System.out.println("| load | repetitions | longest wait, ms | load, ms |\n|---|--:|--:|--:|");
    try (Testbed testbed = new Testbed(directory, HttpLoads.prepare(files))) {
      for (Load load : loads) {
        testbed.run(tenant -> measure(tenant, load));
      }
    }
  }

  private static void measure(Tenant tenant, Load load) throws IOException {
    Load.Repetition repetition = LiveHeapIT.largestAccepted(tenant, load);
    tenant.node().awaitQuiet();
    try (Bystander quiet = new Bystander(tenant.node(), "timed", Duration.ofMillis(1))) {
      long start = System.nanoTime();
      int accepted = LiveHeapIT.repeat(repetition, load.warmUp() + 1, REPETITIONS);
      Duration length = Duration.ofNanos(System.nanoTime() - start);
      quiet.assertServed();
      System.out.printf(
          "| %s | %d | %d | %d |%n",
          load.name(), accepted, quiet.longestWait().toMillis(), length.toMillis());
    }
  }
}
