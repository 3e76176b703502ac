package io.starling.events.consumer.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSetTest {

  /** The bitmap splits numbers at 32 bits, so one run straddles that boundary. */
  @ParameterizedTest
  @ValueSource(longs = {1, (1L << 32) - 100, 1L << 40})
  void itAgreesWithASortedSet(long base) {
    Random random = new Random(base);
    EventSet set = new EventSet();
    TreeSet<Long> expected = new TreeSet<>();
    for (int step = 0; step < 3_000; step++) {
      long number = base + random.nextInt(200);
      switch (random.nextInt(8)) {
        case 0, 1 -> {
          set.remove(new EventNumber(5, number));
          expected.remove(number);
        }
        case 2 -> {
          long first = random.nextBoolean() ? 1 : number - random.nextLong(Math.min(number, 150));
          SortedSet<Long> range = expected.subSet(first, number + 1);
          assertThat(set.removeRange(5, first, number)).isEqualTo(range.size());
          range.clear();
        }
        case 3 -> set = Blob.read(Blob.write(set.copy()::write), EventSet::read);
        default -> {
          set.add(new EventNumber(5, number));
          expected.add(number);
        }
      }
      assertThat(set.size()).isEqualTo(expected.size());
      for (long each : expected) {
        assertThat(set.contains(new EventNumber(5, each))).isTrue();
      }
      assertThat(set.isEmpty()).isEqualTo(expected.isEmpty());
      assertThat(set.first(5)).isEqualTo(expected.isEmpty() ? Long.MAX_VALUE : expected.first());
      assertThat(set.hasAfter(5, number)).isEqualTo(expected.higher(number) != null);
    }
  }
}
