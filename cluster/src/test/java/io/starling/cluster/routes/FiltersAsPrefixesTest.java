package io.starling.cluster.routes;

import static io.starling.wamp.uri.MatchPolicy.EXACT;
import static io.starling.wamp.uri.MatchPolicy.FILTER;
import static io.starling.wamp.uri.MatchPolicy.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiltersAsPrefixesTest {

  private static final Uri REALM = Uri.of("realm1");

  private final FiltersAsPrefixes downgrade = new FiltersAsPrefixes();

  @Test
  void filtersBecomePrefixesThatCoverThem() {
    assertThat(add(route(FILTER, "a.+.c"), route(FILTER, "a.#"), route(FILTER, "+.b")))
        .containsExactly(route(PREFIX, "a."), route(PREFIX, "a"), route(PREFIX, ""));
    assertThat(add(route(EXACT, "a"))).containsExactly(route(EXACT, "a"));
  }

  @Test
  void sharedPrefixIsWithdrawnWithItsLastRoute() {
    add(route(FILTER, "a.+.c"), route(FILTER, "a.+"), route(PREFIX, "a."));

    assertThat(remove(route(PREFIX, "a."))).isEmpty();
    assertThat(remove(route(FILTER, "a.+"))).isEmpty();
    assertThat(remove(route(FILTER, "a.+.c"))).containsExactly(route(PREFIX, "a."));
  }

  private List<Route> add(Route... routes) {
    return downgrade.convert(new Routes(REALM, List.of(), List.of(routes))).come();
  }

  private List<Route> remove(Route route) {
    return downgrade.convert(new Routes(REALM, List.of(route), List.of())).gone();
  }

  private static Route route(MatchPolicy match, String uri) {
    return new Interest(match, Uri.of(uri), 1);
  }
}
