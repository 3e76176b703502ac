package io.starling.kit.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.delivery.BacklogWindow;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Pacing;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SendBufferTest {

  private static final KeptEvent EVENT =
      new KeptEvent(
          1,
          Uri.of("com.t"),
          0,
          false,
          Receivers.ALL,
          null,
          -1,
          null,
          Map.of(),
          Payload.of("x".repeat(5000)),
          null);

  private static SendBuffer buffer(MemoryAccount realm) {
    return new SendBuffer(
        new Outbox<>(new Pacing(1, 1, Duration.ZERO), () -> 0, new Random(1)),
        1 << 30,
        realm.open(),
        new BacklogWindow(realm.budget(), realm.realm(), () -> 0));
  }

  @Test
  void aBlockedEntryLeavesRoomForAnother() {
    MemoryAccount realm =
        new MemoryBudget(4 << 20, 1 << 20).account(Uri.of("shop"), MemoryHolder.BRIDGES);
    SendBuffer blocked = buffer(realm);
    int taken = 0;
    while (blocked.offer(EVENT, 0)) {
      taken++;
    }

    SendBuffer healthy = buffer(realm);

    assertThat(taken).isLessThan(1000);
    assertThat(healthy.offer(EVENT, 0)).isTrue();
    assertThat(healthy.offer(EVENT, 1)).isTrue();
  }
}
