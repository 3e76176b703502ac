package io.starling.kit.schema;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A regular expression from an untrusted schema, matched without backtracking. It simulates an NFA,
 * so each character is read once, however the expression repeats. {@link PatternReader} defines the
 * syntax.
 *
 * <p>Threads: safe for all.
 */
final class LinearPattern {

  /** An NFA instruction. */
  sealed interface Step {

    /** Consumes one character. */
    record Take(Characters allowed) implements Step {}

    /** Branches to two steps, given as relative offsets. */
    record Fork(int one, int other) implements Step {}

    /** Continues only if a condition holds. */
    record Where(Condition condition) implements Step {}
  }

  /** A zero-width assertion. */
  interface Condition {
    boolean holds(String text, int at);
  }

  /** A character class, with ASCII as a bit set. */
  record Characters(long low, long high, Predicate<String> others) {

    static Characters of(Pattern pattern) {
      Predicate<String> all = pattern.asMatchPredicate();
      long[] bits = new long[2];
      for (int character = 0; character < 128; character++) {
        if (all.test(Character.toString(character))) {
          bits[character / 64] |= 1L << character;
        }
      }
      return new Characters(bits[0], bits[1], all);
    }

    boolean has(int character) {
      return character < 128
          ? ((character < 64 ? low : high) >>> character & 1) != 0
          : others.test(Character.toString(character));
    }
  }

  /** Estimated bytes per step. */
  private static final int STEP_SIZE = 32;

  private final String text;
  private final Step[] steps;

  private LinearPattern(String text, List<Step> steps) {
    this.text = text;
    this.steps = steps.toArray(Step[]::new);
  }

  /**
   * Compiles a pattern.
   *
   * @throws IllegalArgumentException if it is invalid or unsupported
   */
  static LinearPattern of(String text) {
    List<Step> steps = new PatternReader(text).read();
    CheckBudget.present().take((long) STEP_SIZE * steps.size());
    return new LinearPattern(text, steps);
  }

  /** Like {@link #of}, but an unsupported pattern throws only when a string reaches it. */
  static LinearPattern orFailing(String text) {
    try {
      return of(text);
    } catch (IllegalArgumentException unsupported) {
      String reason = unsupported.getMessage();
      CheckBudget.present().take((long) STEP_SIZE * PatternReader.STEPS_MAX);
      Condition failing =
          (_, _) -> {
            throw new IllegalArgumentException(reason);
          };
      return new LinearPattern(text, List.of(new Step.Where(failing)));
    }
  }

  /** Returns whether the pattern matches anywhere in a string. */
  boolean isIn(String where) {
    return new Search(steps, where).finds(0, false, -1);
  }

  /** Returns a lookahead assertion. */
  static Condition ahead(List<Step> expression) {
    Step[] steps = expression.toArray(Step[]::new);
    return (text, at) -> new Search(steps, text).finds(at, true, -1);
  }

  /** Returns a lookbehind assertion. */
  static Condition behind(List<Step> expression) {
    Step[] steps = expression.toArray(Step[]::new);
    boolean repeats =
        expression.stream().anyMatch(step -> step instanceof Step.Fork fork && fork.other < 0);
    int longest = repeats ? Integer.MAX_VALUE : 2 * steps.length;
    return (text, at) -> new Search(steps, text).finds(Math.max(0, at - longest), false, at);
  }

  @Override
  public String toString() {
    return text;
  }

  /** One run of the NFA. */
  private static final class Search {

    private final CheckBudget checkBudget = CheckBudget.present();
    private final Step[] steps;
    private final String text;

    /** The active steps. The index {@code steps.length} means a match. */
    private BitSet present = new BitSet();

    private BitSet before = new BitSet();
    private final int[] waiting;

    Search(Step[] steps, String text) {
      this.steps = steps;
      this.text = text;
      this.waiting = new int[2 * steps.length + 1]; // Each step adds at most two.
      checkBudget.spend(1 + steps.length / 8);
    }

    /**
     * Searches for a match.
     *
     * @param begin the earliest start
     * @param isThere whether it must start at {@code begin}
     * @param end where it must end; -1 for anywhere
     */
    boolean finds(int begin, boolean isThere, int end) {
      int at = begin;
      while (true) {
        if (at == begin || !isThere) {
          follow(0, at);
        }
        if (present.get(steps.length) && (end < 0 || at == end)) {
          return true;
        }
        if (at == (end < 0 ? text.length() : end) || (isThere && present.isEmpty())) {
          return false;
        }
        int character = text.codePointAt(at);
        at += Character.charCount(character);
        BitSet last = present;
        present = before;
        present.clear();
        before = last;
        for (int step = last.nextSetBit(0); step >= 0; step = last.nextSetBit(step + 1)) {
          if (step < steps.length
              && steps[step] instanceof Step.Take take
              && take.allowed.has(character)) {
            follow(step + 1, at);
          }
        }
      }
    }

    /** Activates a step and its epsilon closure. */
    private void follow(int first, int at) {
      int count = 1;
      waiting[0] = first;
      while (count > 0) {
        int step = waiting[--count];
        if (present.get(step)) {
          continue;
        }
        present.set(step);
        checkBudget.spend(1);
        if (step < steps.length) {
          switch (steps[step]) {
            case Step.Take _ -> {}
            case Step.Fork fork -> {
              waiting[count++] = step + fork.one;
              waiting[count++] = step + fork.other;
            }
            case Step.Where where -> {
              if (where.condition.holds(text, at)) {
                waiting[count++] = step + 1;
              }
            }
          }
        }
      }
    }
  }
}
