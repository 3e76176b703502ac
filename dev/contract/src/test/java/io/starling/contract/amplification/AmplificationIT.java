package io.starling.contract.amplification;

import static io.starling.contract.amplification.Shape.Dimension.COUNT;
import static io.starling.contract.amplification.Shape.Dimension.DEPTH;
import static io.starling.contract.amplification.Shape.Dimension.NAME;
import static io.starling.contract.amplification.Shape.Dimension.REPETITION;
import static io.starling.contract.amplification.Shape.Dimension.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.amplification.EntryPoint.Attempt;
import io.starling.contract.amplification.EntryPoint.Input;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.WithDrivers;
import io.starling.contract.node.Cost;
import io.starling.contract.node.Tenant;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Searches for input whose cost grows faster than the input. Each entry point gets a shape at scale
 * 1 and at scale 10. The long tier tries three fixed shapes, and compares only allocated bytes.
 * With {@code -Dseconds=N}, the search tries random shapes for that time, and compares CPU time
 * too.
 */
@LongTier
class AmplificationIT extends WithDrivers {

  /** Ten times the input may cost this many times as much. A quadratic cost is 100. */
  private static final int FACTOR = 30;

  /** Covers what the node does in the background while an input is handled. */
  private static final Cost NOISE = new Cost(4_000_000, Duration.ofMillis(200));

  /** What a quick refusal may cost in addition: the work until the input reaches a limit. */
  private static final Cost REFUSAL = new Cost(64_000_000, Duration.ofMillis(500));

  private static final int MEASUREMENTS = 3;
  private static final int SHAPES = 8;
  private static final long SEED = Long.getLong("seed", 1);
  private static final long SECONDS = Long.getLong("seconds", 0);

  private List<EntryPoint> entryPoints() {
    List<EntryPoint> all = new ArrayList<>(Requests.all());
    all.addAll(Documents.all());
    drivers.all().stream()
        .filter(Driver::canSend)
        .forEach(driver -> all.addAll(Messages.of(driver)));
    all.removeIf(entry -> !entry.name().matches(System.getProperty("entries", ".*")));
    return all;
  }

  @Test
  void everyDriverTakesPart() {
    drivers.all().forEach(Driver::assumeCanSend);
  }

  @TestFactory
  Stream<DynamicTest> costGrowsLikeTheInput() {
    List<EntryPoint> entries = entryPoints();
    if (SECONDS == 0) {
      List<Shape> shapes =
          List.of(
              Shape.of(SEED, NAME, REPETITION), Shape.of(SEED, COUNT, SIZE), Shape.of(SEED, DEPTH));
      return entries.stream().map(entry -> test(entry, shapes, SEED));
    }
    Instant end = Instant.now().plusSeconds(SECONDS);
    return LongStream.iterate(SEED, _ -> Instant.now().isBefore(end), seed -> seed + 1)
        .mapToObj(
            seed -> {
              EntryPoint entry = entries.get(Math.floorMod(seed, entries.size()));
              Random random = new Random(new SplittableRandom(seed).nextLong());
              return test(
                  entry, Stream.generate(() -> Shape.random(random)).limit(SHAPES).toList(), seed);
            });
  }

  private DynamicTest test(EntryPoint entry, List<Shape> shapes, long seed) {
    return DynamicTest.dynamicTest(
        entry + " with -Dseed=" + seed,
        () ->
            testbed.run(
                tenant -> {
                  Input input = entry.opener().open(tenant);
                  // This also loads classes, and fills caches.
                  assertThat(input.of(Shape.SMALLEST).send())
                      .as("the smallest input is accepted")
                      .isTrue();
                  for (Shape shape : shapes.stream().filter(entry::has).toList()) {
                    compare(tenant, input, shape);
                  }
                }));
  }

  private static void compare(Tenant tenant, Input input, Shape shape) throws IOException {
    Cost small = measure(tenant, input.of(shape)).cost();
    Cost limit = small.times(FACTOR).plus(NOISE);
    Attempt attempt = input.of(shape.times(10));
    Measurement large = measure(tenant, attempt);
    for (int i = 1; i < MEASUREMENTS && large.exceeds(limit); i++) {
      large = measure(tenant, attempt);
    }
    assertThat(large.exceeds(limit))
        .withFailMessage(
            "growing %s tenfold raises the cost from %s to %s", shape, small, large.cost())
        .isFalse();
  }

  private record Measurement(Cost cost, boolean isAccepted) {

    boolean exceeds(Cost limit) {
      Cost allowed = isAccepted ? limit : limit.plus(REFUSAL);
      return cost.bytes() > allowed.bytes()
          || (SECONDS > 0 && cost.cpu().compareTo(allowed.cpu()) > 0);
    }
  }

  private static Measurement measure(Tenant tenant, Attempt attempt) throws IOException {
    Cost before = tenant.node().cost();
    boolean isAccepted = attempt.send();
    return new Measurement(tenant.node().cost().minus(before), isAccepted);
  }
}
