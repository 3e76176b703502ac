package io.starling.distribution.endurance;

import io.starling.distribution.endurance.Readings.Point;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * The lowest value of a quantity in each third of the rounds after the warm-up. The lowest value
 * ignores work in progress, and the part of a file that awaits its compaction.
 *
 * @param firstHighest the highest value of the first third
 * @param rounds the length of a third
 * @param peak the highest value of the whole run
 */
record Trend(long first, long second, long third, long firstHighest, int rounds, long peak) {

  /** A leak in every round is at least twice this fast. */
  private static final double SLOW_GROWTH = 0.5;

  static Trend of(List<Point> points, int warmUp, int allRounds) {
    int rounds = (allRounds - warmUp) / 3;
    return new Trend(
        values(points, warmUp, rounds).min().orElseThrow(),
        values(points, warmUp + rounds, rounds).min().orElseThrow(),
        values(points, warmUp + 2 * rounds, rounds).min().orElseThrow(),
        values(points, warmUp, rounds).max().orElseThrow(),
        rounds,
        values(points, 0, allRounds).max().orElseThrow());
  }

  private static LongStream values(List<Point> points, int after, int rounds) {
    return points.stream()
        .filter(point -> point.round() > after && point.round() <= after + rounds)
        .mapToLong(Point::value);
  }

  /**
   * Returns whether the quantity grows by more than some noise per round. A slow rise must also
   * leave the range of the first third, because a count that fluctuates can rise twice by chance.
   */
  boolean exceeds(double noise) {
    return growthPerRound() > noise && (growthPerRound() >= SLOW_GROWTH || third > firstHighest);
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
