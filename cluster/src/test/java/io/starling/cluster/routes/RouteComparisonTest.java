package io.starling.cluster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteComparisonTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final Route SUBSCRIPTION = SomeRoutes.of(0, 7);
  private static final Route CALLEE = SomeRoutes.of(3, 7);

  @Test
  void theHashesOfVersion11NeverChange() {
    assertThat(RouteHash.of(REALM, SUBSCRIPTION)).isEqualTo(0xA6CB313E24AD7949L);
    assertThat(RouteHash.of(REALM, CALLEE)).isEqualTo(0x114D8B806C14C81EL);
  }

  @Test
  void aSubscriptionIsTheSameWheneverItWasCreated() {
    assertThat(compare(List.of(SUBSCRIPTION), List.of(SomeRoutes.of(0, 8)))).isEmpty();
  }

  @Test
  void aLaterRegistrationOfTheSameSessionReplacesTheEarlierOne() {
    Route later = SomeRoutes.of(3, 8);

    assertThat(compare(List.of(SUBSCRIPTION, CALLEE), List.of(later, SUBSCRIPTION)))
        .containsExactly(new RouteCorrection(REALM, List.of(CALLEE), List.of(later)));
  }

  @Test
  void aRouteThatIsHeldTwiceIsStaleOnce() {
    assertThat(compare(List.of(CALLEE, CALLEE), List.of(CALLEE)))
        .containsExactly(new RouteCorrection(REALM, List.of(CALLEE), List.of()));
  }

  private static List<RouteCorrection> compare(List<Route> held, List<Route> expected) {
    RouteComparison comparison =
        new RouteComparison(visitor -> held.forEach(route -> visitor.accept(REALM, route)));
    expected.forEach(route -> comparison.expect(REALM, route));
    return comparison.finish();
  }
}
