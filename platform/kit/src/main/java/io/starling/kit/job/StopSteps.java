package io.starling.kit.job;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs steps of a stop at the same time, so that the waits for silent partners do not add up. */
public final class StopSteps {

  /** How long a stopping node waits for the partners of one feature. */
  public static final Duration PARTNER_WAIT = Duration.ofSeconds(3);

  private final CompletableFuture<Void> all;

  private StopSteps(CompletableFuture<Void> all) {
    this.all = all;
  }

  /** Starts a step for each part, each on its own thread. */
  public static <T> StopSteps start(Collection<T> parts, Consumer<T> step) {
    return new StopSteps(
        CompletableFuture.allOf(
            parts.stream()
                .map(
                    part ->
                        CompletableFuture.runAsync(
                            () -> step.accept(part), Thread::startVirtualThread))
                .toArray(CompletableFuture<?>[]::new)));
  }

  /** Waits for steps that limit their own time, and throws if one has failed. */
  public void await() {
    all.join();
  }

  /** Like {@link #await()}, but leaves the unfinished steps running after a time. */
  public void await(Duration limit) {
    all.copy().completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS).join();
  }
}
