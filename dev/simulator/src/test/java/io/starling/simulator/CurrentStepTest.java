package io.starling.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Simulated threads that meet real ones. */
class CurrentStepTest {

  @Test
  void aThreadWaitsForAMonitorThatARealThreadHolds() throws Exception {
    Object monitor = new Object();
    CompletableFuture<Object> held = new CompletableFuture<>();
    CompletableFuture<Thread> simulated = new CompletableFuture<>();
    Runnable holdUntilContended =
        () -> {
          synchronized (monitor) {
            held.complete(monitor);
            while (simulated.join().getState() != Thread.State.BLOCKED) {
              Thread.onSpinWait();
            }
          }
        };
    Thread.ofPlatform().daemon().start(holdUntilContended);
    held.join();

    String outcome =
        Simulation.run(
            1,
            _ -> {},
            () -> {
              simulated.complete(Thread.currentThread());
              synchronized (monitor) {
                return "entered";
              }
            });

    assertThat(outcome).isEqualTo("entered");
  }
}
