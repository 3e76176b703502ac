package io.starling.kit.report;

import java.util.Arrays;

/** Consecutive items of one sequence that no node stores. {@code last} is included. */
public record LostRange(long sequence, long first, long last) {

  /** Returns how many of the items follow a number. */
  public long itemsAfter(long number) {
    return Math.max(0, last - Math.max(number, first - 1));
  }

  /** Returns the form in which it is stored. */
  public String text() {
    return sequence + ":" + first + ":" + last;
  }

  /** Reads the result of {@link #text}. */
  public static LostRange of(String text) {
    long[] fields = Arrays.stream(text.split(":")).mapToLong(Long::parseLong).toArray();
    return new LostRange(fields[0], fields[1], fields[2]);
  }
}
