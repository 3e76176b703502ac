package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares random clocks with maps of their heads. */
class ClockTest {
  private static final List<Actor> ACTORS =
      IntStream.range(0, 6).mapToObj(i -> new Actor(new UUID(i / 2 - 1, 0), 1 + i % 2)).toList();

  private final Random random = new Random(Long.getLong("seed", 1));

  @Test
  void operationsAgreeWithTheirDefinitionForEachActor() {
    for (int i = 0; i < 1000; i++) {
      Map<Actor, Long> ours = draw();
      Map<Actor, Long> theirs = draw();
      Clock own = add(Clock.EMPTY, ours);
      Clock other = add(Clock.EMPTY, theirs);
      Map<Actor, Long> joined = combine(ours, theirs, Math::max);

      assertThat(ACTORS).allMatch(actor -> own.head(actor) == ours.getOrDefault(actor, 0L));
      assertThat(own.covers(other)).isEqualTo(joined.equals(ours));
      assertThat(own.equals(other)).isEqualTo(theirs.equals(ours));
      assertThat(own.join(other).heads()).isEqualTo(joined);
      assertThat(add(own, theirs)).isEqualTo(other.join(own)).hasSameHashCodeAs(other.join(own));
      assertThat(own.meet(other).heads()).isEqualTo(combine(ours, theirs, Math::min));
      assertThat(own.beyond(other).heads())
          .isEqualTo(combine(ours, theirs, (a, b) -> a > b ? a : 0));
      assertThat(own.lacking(other)).isEqualTo(sum(joined) - sum(ours));
    }
  }

  private Map<Actor, Long> draw() {
    return combine(Map.of(), Map.of(), (_, _) -> random.nextBoolean() ? random.nextInt(3) : 0);
  }

  private static Clock add(Clock clock, Map<Actor, Long> heads) {
    Clock.Builder builder = new Clock.Builder(clock);
    heads.forEach(builder::head);
    return builder.build();
  }

  private static Map<Actor, Long> combine(
      Map<Actor, Long> ours, Map<Actor, Long> theirs, LongBinaryOperator rule) {
    Map<Actor, Long> heads = new TreeMap<>();
    for (Actor actor : ACTORS) {
      heads.put(
          actor, rule.applyAsLong(ours.getOrDefault(actor, 0L), theirs.getOrDefault(actor, 0L)));
    }
    heads.values().removeIf(head -> head == 0);
    return heads;
  }

  private static long sum(Map<Actor, Long> heads) {
    return heads.values().stream().mapToLong(Long::longValue).sum();
  }
}
