package io.starling.kit.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.Uri;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestSlotsTest {

  private static final Uri MASTER = Uri.of("starling.master");
  private static final Uri SHOP = Uri.of("com.shop");

  private final RequestSlots slots = new RequestSlots(MASTER, 64);

  private int takeAll(Uri realm) {
    int taken = 0;
    while (slots.tryAcquire(realm)) {
      taken++;
    }
    return taken;
  }

  @Test
  void aRealmGetsHalfOfWhatOthersLeave() {
    assertThat(takeAll(SHOP)).isEqualTo(32);
    assertThat(takeAll(Uri.of("com.bank"))).isEqualTo(16);

    IntStream.range(0, 32).forEach(_ -> slots.release(SHOP));

    assertThat(takeAll(SHOP)).isEqualTo(24);
  }

  @Test
  void otherRealmsNeverTakeTheMasterRealmsSlots() {
    assertThat(IntStream.range(0, 100).map(i -> takeAll(Uri.of("realm" + i))).sum()).isEqualTo(64);

    assertThat(takeAll(MASTER)).isEqualTo(64);
  }
}
