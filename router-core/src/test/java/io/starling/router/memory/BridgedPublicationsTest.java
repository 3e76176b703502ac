package io.starling.router.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.memory.NamedPublications.Name;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.api.Test;

/** Which names of bridges are forgotten when there are too many. */
class BridgedPublicationsTest {

  private static final long AGAIN = 1_000_000;

  private final BridgedPublications names = new BridgedPublications(100);

  private static Name name(String publisher, long number) {
    return new Name(publisher, Uri.of("com.sold"), "bridge:" + number);
  }

  @Test
  void aBusyBridgeForgetsItsOwnAndNotThoseOfOneThatIsAway() {
    names.add(name("away", 1), 1);
    for (int number = 2; number <= 1000; number++) {
      names.add(name("busy", number), number);
    }

    assertThat(names.add(name("away", 1), AGAIN).id()).isEqualTo(1);
    assertThat(names.add(name("busy", 902), AGAIN).id()).isEqualTo(902);
    assertThat(names.add(name("busy", 901), AGAIN).id()).isEqualTo(AGAIN);
  }

  @Test
  void whatWasRefusedMayComeAgain() {
    names.add(name("plant", 1), 1);

    names.remove(name("plant", 1));

    assertThat(names.add(name("plant", 1), AGAIN).id()).isEqualTo(AGAIN);
  }
}
