package io.starling.distribution.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.endurance.Readings.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs {@link Rounds} at a steady pace, and requires that all that the nodes hold levels off. */
final class Endurance {

  /** What differs between simulated and packaged nodes. */
  interface RunningNodes {

    /** Returns a node's metrics in the Prometheus text format. */
    String metrics(int node) throws Exception;

    /** Adds the live objects, and whatever else this form knows about the nodes' processes. */
    void inspect(Reading reading) throws Exception;
  }

  private static final Duration ROUND = Duration.ofSeconds(20);
  private static final int ROUNDS_PER_MINUTE = 3;

  /** Longer than the five minutes for which the nodes remember recent failures. */
  private static final int WARM_UP_ROUNDS = 18;

  /** Whole minutes and whole turns of the nodes, so that each inspection finds the same phase. */
  private static final int ROUNDS_PER_INSPECTION = 6;

  private static final int MINUTES_MIN = 18;

  /** Each kind of upkeep must run at least once in this many rounds, on average. */
  private static final int ROUNDS_PER_UPKEEP = 18;

  private final List<NodeLayout> layouts;
  private final RunningNodes nodes;
  private final Path readings;
  private final Path report;
  private final int rounds = ROUNDS_PER_MINUTE * Integer.getInteger("minutes", MINUTES_MIN);

  /** Prepares a run that writes {@code target/endurance-FORM.txt}, and its readings next to it. */
  Endurance(String form, List<NodeLayout> layouts, RunningNodes nodes) {
    this.layouts = layouts;
    this.nodes = nodes;
    this.readings = Path.of("target", "endurance-" + form + ".readings");
    this.report = Path.of("target", "endurance-" + form + ".txt");
  }

  /** Runs the rounds. The partner's port must refuse connections. */
  void run(int partnerPort) throws Exception {
    assertThat(rounds / ROUNDS_PER_MINUTE).as("-Dminutes").isGreaterThanOrEqualTo(MINUTES_MIN);
    Files.deleteIfExists(readings);
    try (Clients clients = new Clients(layouts)) {
      Rounds definition = new Rounds(clients, partnerPort);
      // A fixed schedule, because a drift against the nodes' periodic cleanups looks like growth.
      long start = System.nanoTime();
      for (int round = 1; round <= rounds; round++) {
        definition.run(round);
        if (round == WARM_UP_ROUNDS / 2) {
          clients.shiftLoops(); // So that all loops' buffers reach their size in the warm-up.
        }
        Readings.append(readings, measure(round));
        Thread.sleep(ROUND.multipliedBy(round).minusNanos(System.nanoTime() - start));
        Reading afterPause = measure(round);
        if (round % ROUNDS_PER_INSPECTION == 0) {
          nodes.inspect(afterPause);
        }
        Readings.append(readings, afterPause);
      }
    }
    judge();
  }

  private Reading measure(int round) throws Exception {
    Reading reading = new Reading(round);
    for (int node = 0; node < layouts.size(); node++) {
      Probe.addMetrics(nodes.metrics(node), reading);
      Probe.addDataDirectory(layouts.get(node).data(), reading);
    }
    Probe.addBackups(layouts.getFirst().backups(), reading);
    return reading;
  }

  private void judge() throws IOException {
    Readings all = Readings.read(readings);
    List<String> lines = new ArrayList<>(List.of(rounds + " rounds"));
    List<String> failures = new ArrayList<>();
    for (Upkeep upkeep : Upkeep.values()) {
      long runs = upkeep.runs(all);
      (runs < rounds / ROUNDS_PER_UPKEEP ? failures : lines)
          .add(upkeep + " was seen " + runs + " times");
    }
    for (Quantity quantity : all.quantities()) {
      Trend trend = Trend.of(all.of(quantity), WARM_UP_ROUNDS, rounds);
      String line = quantity + ": " + trend;
      if (trend.exceeds(quantity.kind().noise)) {
        Allowance.ALL.stream()
            .filter(allowance -> allowance.isFor(quantity))
            .findFirst()
            .filter(allowance -> allowance.covers(trend))
            .ifPresentOrElse(
                allowance -> lines.add(line + ", allowed: " + allowance.reason()),
                () -> failures.add(line));
      } else if (quantity.kind().isAlwaysReported()) {
        lines.add(line);
      }
    }
    failures.forEach(failure -> lines.add("FAILED " + failure));
    Files.write(report, lines);
    if (!failures.isEmpty()) {
      throw new AssertionError("the nodes do not level off:\n" + String.join("\n", failures));
    }
  }
}
