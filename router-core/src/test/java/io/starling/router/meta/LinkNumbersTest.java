package io.starling.router.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.LinkOrder;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.api.Test;

class LinkNumbersTest {

  private static final Uri REALM = Uri.of("realm1");

  @Test
  void aCallThatIsStillOpenKeepsItsNumberWhenTheCountWrapsAround() {
    long first = new LinkNumbers(_ -> false).next(REALM, 1);
    long wrapped = LinkOrder.COUNT_MAX + 1;

    assertThat(new LinkNumbers(_ -> false, wrapped).next(REALM, 1)).isEqualTo(first);
    assertThat(new LinkNumbers(number -> number == first, wrapped).next(REALM, 1))
        .isNotEqualTo(first);
  }
}
