package io.starling.distribution.endurance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All measurements of a run. They are kept in a file until the run ends, because the test shares
 * its heap with simulated nodes.
 */
final class Readings {

  /** The values at one moment of a round. A quantity of a measured kind is 0 if it is absent. */
  record Reading(int round, Map<Quantity, Long> values) {

    Reading(int round) {
      this(round, new HashMap<>());
    }

    void add(Quantity quantity, long amount) {
      values.merge(quantity, amount, Long::sum);
    }
  }

  record Point(int round, long value) {}

  private final Map<Quantity, List<Point>> series =
      new TreeMap<>(Comparator.comparing(Quantity::kind).thenComparing(Quantity::subject));

  Readings(List<Reading> readings) {
    readings.forEach(it -> it.values.keySet().forEach(key -> series.put(key, new ArrayList<>())));
    for (Reading reading : readings) {
      List<Quantity.Kind> measured =
          reading.values.keySet().stream().map(Quantity::kind).distinct().toList();
      series.forEach(
          (quantity, points) -> {
            if (measured.contains(quantity.kind())) {
              points.add(new Point(reading.round, reading.values.getOrDefault(quantity, 0L)));
            }
          });
    }
  }

  /** Appends a line with the round, and then one line for each value. */
  static void append(Path file, Reading reading) throws IOException {
    List<String> lines = new ArrayList<>(List.of(String.valueOf(reading.round)));
    reading.values.forEach(
        (quantity, value) -> lines.add(quantity.kind() + "\t" + quantity.subject() + "\t" + value));
    Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  static Readings read(Path file) throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      String[] cells = line.split("\t", -1);
      if (cells.length == 1) {
        readings.add(new Reading(Integer.parseInt(line)));
      } else {
        readings
            .getLast()
            .add(Quantity.Kind.valueOf(cells[0]).of(cells[1]), Long.parseLong(cells[2]));
      }
    }
    return new Readings(readings);
  }

  Set<Quantity> quantities() {
    return series.keySet();
  }

  List<Point> of(Quantity quantity) {
    return series.getOrDefault(quantity, List.of());
  }
}
