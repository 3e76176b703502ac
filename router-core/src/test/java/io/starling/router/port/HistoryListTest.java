package io.starling.router.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HistoryListTest {

  private static HistorySettings history(String topic, int events) {
    return new HistorySettings(MatchPolicy.EXACT, Uri.of(topic), events, 0, Duration.ZERO);
  }

  @Test
  void theOrderDoesNotDependOnTheOrderOfChanges() {
    HistorySettings a = history("a", 1);
    HistorySettings b = history("b", 1);
    HistorySettings y = history("y", 1);
    HistorySettings z = history("z", 1);
    HistoryList original = HistoryList.of(List.of(z, y));

    HistoryList one = original.with(a).with(b);
    HistoryList other = original.without("exact z").with(b).with(a).with(z);

    assertThat(one).containsExactly(z, y, a, b).isEqualTo(other).isEqualTo(List.of(z, y, a, b));
    assertThat(other).containsExactly(z, y, a, b).isNotEqualTo(HistoryList.of(List.of(a, b, y, z)));
    assertThat(one.with(history("a", 2))).isNotEqualTo(one);
  }

  /** "Aa" and "BB" have the same hash code, so the names also collide. */
  @Test
  @FullTier
  void theChangesBetweenAnyTwoVersionsTurnOneIntoTheOther() {
    Random random = new Random(Long.getLong("seed", 1));
    List<HistoryList> versions = new ArrayList<>(List.of(HistoryList.EMPTY));
    Map<String, HistorySettings> model = new TreeMap<>();
    for (int step = 0; step < 1_000; step++) {
      String topic = (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(150);
      HistorySettings next = random.nextInt(3) == 0 ? null : history(topic, 1 + random.nextInt(2));
      HistoryList last = versions.getLast();
      HistoryList list = next == null ? last.without("exact " + topic) : last.with(next);
      model.compute("exact " + topic, (_, _) -> next);
      versions.add(step % 100 == 0 ? HistoryList.of(List.copyOf(list)) : list);

      HistoryList earlier = versions.get(random.nextInt(versions.size()));
      Map<String, HistorySettings> patched = new HashMap<>();
      earlier.forEach(one -> patched.put("exact " + one.uri(), one));
      for (HistoryList.Change change : list.changesSince(earlier)) {
        assertThat(change.before())
            .isEqualTo(patched.get(change.name()))
            .isNotEqualTo(change.after());
        patched.compute(change.name(), (_, _) -> change.after());
      }
      assertThat(patched).as("step %d", step).isEqualTo(model);
    }
  }
}
