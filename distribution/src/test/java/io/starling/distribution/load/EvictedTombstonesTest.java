package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.store.disk.FileFolder;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A node has no memory for the tombstones that an offline member needs. */
@FullTier
@InVirtualTime
class EvictedTombstonesTest extends AlarmScenarios {
  private static final String BUDGET = "limits.memory-budget=16MiB";
  private static final String ALARM = "tombstones_evicted " + REALM + ": .*";
  private static final int REMOVED = 2_500;

  @Test
  void theMemberReturnsWithoutItsRetainedEvents() throws Exception {
    Host member = start(2, BUDGET);
    Host survivor = fleet.hosts.getFirst();
    store();
    WampClient client = join(survivor);
    for (int i = 0; i < REMOVED; i++) {
      client.publish(retain("old." + i).withArgs(i)).join();
    }
    Thread.sleep(Duration.ofSeconds(3));
    member.stop();
    for (int i = 0; i < REMOVED; i++) {
      client.publish(retain("old." + i).withAttributes(Map.of("x_retained_remove", true))).join();
    }
    for (int i = 0; i < 500; i++) {
      PublishRequest large = retain("new." + i).withArgs("x".repeat(32 << 10));
      client.publish(large).exceptionally(_ -> null).join(); // The last ones find no room.
    }
    fleet.awaitAlarm(ALARM);
    restart(survivor);
    fleet.awaitAlarm(ALARM);

    FileFolder.deleteOrThrow(member.data().resolve("events/" + REALM + "/retained"));
    member.configure().start();

    fleet.awaitNoAlarm(ALARM);
    assertThat(items.missing(member)).isEmpty();
    AtomicInteger returned = new AtomicInteger();
    join(member)
        .subscribe(
            SubscribeRequest.to("com.state.old." + (REMOVED - 1)).withRetained(),
            _ -> returned.incrementAndGet())
        .join();
    Thread.sleep(Duration.ofSeconds(1));
    assertThat(returned).hasValue(0);
  }

  private static PublishRequest retain(String name) {
    return PublishRequest.to("com.state." + name).withRetain().withAcknowledge();
  }
}
