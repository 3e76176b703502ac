package io.starling.router.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SubscriptionsByIdTest {

  @Test
  void behavesLikeAMapWhileItGrowsAndShrinks() {
    SplittableRandom random = new SplittableRandom(Long.getLong("seed", 1));
    long[] ids = random.longs(200, 1, 1L << 53).toArray();
    SubscriptionsById table = new SubscriptionsById();
    Map<Long, Subscription> model = new HashMap<>();
    for (int step = 0; step < 6000; step++) {
      long id = ids[random.nextInt(ids.length)];
      if (random.nextInt(20) < (step / 1000 % 2 == 0 ? 18 : 1)) {
        model.put(id, new Subscription(id, Uri.of("a"), MatchPolicy.EXACT, step, 1, List.of()));
        table.put(model.get(id));
      } else {
        model.remove(id);
        table.remove(id);
      }
      assertThat(LongStream.of(ids).allMatch(each -> table.get(each) == model.get(each)))
          .as("step %d", step)
          .isTrue();
    }
  }
}
