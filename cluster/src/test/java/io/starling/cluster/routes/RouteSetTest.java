package io.starling.cluster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Route;
import io.starling.testing.Seeds;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteSetTest {

  @Test
  void holdsWhatAMapOfTheSameKeysHolds() {
    Seeds.check(
        random -> {
          for (int round = 0; round < 100; round++) {
            SomeRoutes routes = new SomeRoutes(random, 1 + random.nextInt(400));
            RouteSet set = new RouteSet();
            Map<Object, Route> model = new HashMap<>();
            int comes = random.nextInt(1, 10);
            for (int i = 0; i < 2_000; i++) {
              Route route = routes.next();
              if (random.nextInt(10) < comes) {
                assertThat(set.add(route)).isEqualTo(model.put(SomeRoutes.key(route), route));
              } else {
                assertThat(set.remove(route)).isEqualTo(model.remove(SomeRoutes.key(route)));
              }
              assertThat(set.size()).isEqualTo(model.size());
            }
            assertThat(set.toArray()).containsExactlyInAnyOrderElementsOf(model.values());
          }
        });
  }
}
