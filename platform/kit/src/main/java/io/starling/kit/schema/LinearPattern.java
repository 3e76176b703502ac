package io.starling.kit.schema;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A regular expression that somebody has written into a schema. All of its steps where a text may
 * be are followed at once, so that each character is looked at once, however the expression
 * repeats. {@link PatternReader} says what it may have.
 *
 * <p>Threads: safe for all.
 */
final class LinearPattern {

  /** What an expression has a text do, and where it goes on then. */
  sealed interface Step {

    /** Takes a character, and goes on at the next step. */
    record Take(Characters allowed) implements Step {}

    /** Goes on at two steps that are so many further. */
    record Fork(int one, int other) implements Step {}

    /** Goes on at the next step where something holds. */
    record Where(Condition condition) implements Step {}
  }

  /** What may hold at a place of a text. */
  interface Condition {
    boolean holds(String text, int at);
  }

  /** A character, or a class of them; the first 128 as bits. */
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

  /** About what a step takes. */
  private static final int STEP_SIZE = 32;

  private final String text;
  private final Step[] steps;

  private LinearPattern(String text, List<Step> steps) {
    this.text = text;
    this.steps = steps.toArray(Step[]::new);
  }

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException when it is none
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

  /** Returns whether it is somewhere in a text. */
  boolean isIn(String where) {
    return new Search(steps, where).finds(0, false, -1);
  }

  /** Returns the condition that an expression follows a place. */
  static Condition ahead(List<Step> expression) {
    Step[] steps = expression.toArray(Step[]::new);
    return (text, at) -> new Search(steps, text).finds(at, true, -1);
  }

  /** Returns the condition that an expression ends at a place. */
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

  /** Follows steps through a text. */
  private static final class Search {

    private final CheckBudget checkBudget = CheckBudget.present();
    private final Step[] steps;
    private final String text;

    /** The steps where it is, and behind the last one when it is done. */
    private BitSet present = new BitSet();

    private BitSet before = new BitSet();
    private final int[] waiting;

    Search(Step[] steps, String text) {
      this.steps = steps;
      this.text = text;
      this.waiting = new int[2 * steps.length + 1]; // Each step adds two at most.
      checkBudget.spend(1 + steps.length / 8);
    }

    /**
     * Looks for the expression.
     *
     * @param begin where it begins at the earliest
     * @param isThere whether it begins nowhere else
     * @param end where it ends; -1 for anywhere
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

    /** Is at a step, and at all to which that leads without another character. */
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
