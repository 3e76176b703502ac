package io.starling.wamp.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiesTest {

  private record Colliding(int number, AtomicLong comparisons) implements Comparable<Colliding> {
    @Override
    public int compareTo(Colliding other) {
      comparisons.incrementAndGet();
      return Integer.compare(number, other.number);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Colliding key && compareTo(key) == 0;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 4_000})
  void keysWithOneHashCodeNeedFewComparisons(int size) {
    AtomicLong comparisons = new AtomicLong();
    Map<Colliding, Integer> original = new HashMap<>();
    for (int i = 0; i < size; i++) {
      original.put(new Colliding(i, comparisons), i);
    }

    Set<Colliding> set = Copies.ofSet(original.keySet());
    Map<Colliding, Integer> map = Copies.ofMap(original);

    assertThat(comparisons).hasValueLessThan(200L * size);
    assertThat(set).isEqualTo(original.keySet());
    assertThat(map).isEqualTo(original);
    assertThatThrownBy(set::clear).isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(map::clear).isInstanceOf(UnsupportedOperationException.class);
    original.put(new Colliding(0, comparisons), null);
    assertThatNullPointerException().isThrownBy(() -> Copies.ofMap(original));
  }
}
