package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.SimulatingClassLoader;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link ChatRooms} in a {@link Simulation}, for {@code -Dseeds} from {@code -Dseed} on. */
@FullTier
class ChatRoomsTest {

  private static final ClassLoader SIMULATED = new SimulatingClassLoader();

  @TempDir private static Path folder;

  @Test
  @Sweep
  @LongTier
  void pagesAndLiveEventsHaveNoGapOrDuplicate() {
    Seeds.sweep(1, ChatRoomsTest::run);
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 16})
  @LongTier
  void fixedSeedsPass(long seed) throws Exception {
    run(seed);
  }

  private static void run(long seed) throws Exception {
    Callable<?> scenario =
        (Callable<?>)
            SIMULATED
                .loadClass(ChatRooms.class.getName())
                .getConstructor(Path.class)
                .newInstance(folder.toRealPath());

    assertThat((Integer) Simulation.run(seed, _ -> {}, scenario)).isPositive();
  }
}
