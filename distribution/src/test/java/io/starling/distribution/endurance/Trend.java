package io.starling.distribution.endurance;

import io.starling.distribution.endurance.Readings.Point;
import java.util.List;
import java.util.Locale;

/**
 * The lowest value of a quantity in each third of the rounds after the warm-up. The lowest value
 * ignores work in progress, and the part of a file that awaits its compaction.
 *
 * @param rounds the length of a third
 * @param peak the highest value of the whole run
 */
record Trend(long first, long second, long third, int rounds, long peak) {

  static Trend of(List<Point> points, int warmUp, int allRounds) {
    int rounds = (allRounds - warmUp) / 3;
    return new Trend(
        lowest(points, warmUp, rounds),
        lowest(points, warmUp + rounds, rounds),
        lowest(points, warmUp + 2 * rounds, rounds),
        rounds,
        points.stream().mapToLong(Point::value).max().orElseThrow());
  }

  private static long lowest(List<Point> points, int after, int rounds) {
    return points.stream()
        .filter(point -> point.round() > after && point.round() <= after + rounds)
        .mapToLong(Point::value)
        .min()
        .orElseThrow();
  }

  /** Returns the smaller of the two rises. A single step, as when a pool fills, is no growth. */
  double growthPerRound() {
    return (double) Math.min(second - first, third - second) / rounds;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%+.1f per round (%d, %d, %d)", growthPerRound(), first, second, third);
  }
}
