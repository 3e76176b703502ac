package io.starling.bench.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** One operation is a session's whole life. */
@Command(name = "churn", description = "Repeatedly connects, registers, unregisters and leaves.")
final class Churn extends SteadyScenario {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  @Option(
      names = {"--parallel", "--procs"},
      description = "Number of concurrent sessions, each with its own procedure.")
  int parallel = 16;

  private int inFlight;

  @Override
  void run(Driver driver, Result result) throws Exception {
    require(parallel > 0, "--parallel must be positive");
    Target target = target(endpoint, serializer, new Workload(parallel, 0));
    driver.run(() -> IntStream.range(0, parallel).forEach(i -> cycle(driver, target, i)));
    measure(driver, result, 1);
  }

  @Override
  long inFlight() {
    return inFlight;
  }

  private void cycle(Driver driver, Target target, int procedure) {
    if (isStopping()) {
      return;
    }
    inFlight++;
    long startNanos = System.nanoTime();
    var _ =
        driver
            .connect(target)
            .thenCompose(client -> registerAndLeave(client, procedure))
            .whenComplete(
                (_, failure) -> {
                  inFlight--;
                  if (failure == null) {
                    completed(System.nanoTime() - startNanos);
                    cycle(driver, target, procedure);
                  } else { // The driver has counted the failure.
                    driver.schedule(RETRY_NANOS, () -> cycle(driver, target, procedure));
                  }
                });
  }

  private static CompletableFuture<Long> registerAndLeave(Client client, int procedure) {
    return client
        .register(procedure)
        .thenCompose(client::unregister)
        .thenCompose(_ -> client.leave());
  }
}
