package io.starling.kit.outbox;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Dseed=} sets the first seed, and {@code -Dseeds=} their number. */
@Sweep
class OutboxSimulationTest {

  @ParameterizedTest(name = "durable: {0}")
  @ValueSource(booleans = {true, false})
  void everyEventIsDeliveredWaitingOrCounted(boolean isDurable) {
    Seeds.sweep(
        30,
        seed -> {
          SimulatedBridge bridge = new SimulatedBridge(seed, isDurable);
          for (int step = 0; step < 500; step++) {
            bridge.step();
          }
          bridge.drain();
        });
  }
}
