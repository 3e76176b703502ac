package io.starling.contract.access;

import static io.starling.contract.node.Tenant.READER;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Inbox;
import io.starling.contract.node.Tenant;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.util.Set;

/** A message that waits in the node for two users, of whom one then loses access. */
final class WaitingMessage {

  private static final Receivers BOTH_USERS =
      new Receivers(null, null, null, null, Set.of(READER, Tenant.COLLEAGUE), null);

  private final Tenant tenant;
  private final Inbox removed = new Inbox("removed", READER, 1);
  private final Inbox staying = new Inbox("staying", Tenant.COLLEAGUE, 1);
  private final Driver.Receiver ofRemoved;
  private final Driver.Receiver ofStaying;

  WaitingMessage(Tenant tenant, Driver driver) throws IOException {
    this.tenant = tenant;
    ofRemoved = driver.add(tenant, removed);
    ofStaying = driver.add(tenant, staying);
    tenant.publish(Inbox.message(0, 0));
    tenant.await().until(() -> removed.delivered() == 1 && staying.delivered() == 1);
    tenant.await().until(() -> ofRemoved.waiting() == 0);
    ofRemoved.disconnect();
    ofStaying.disconnect();
    tenant.node().awaitQuiet();
    // A new user may read the events in a history that are addressed to no one in particular.
    tenant.publish(
        Tenant.TOPIC,
        Inbox.message(1, 0),
        Driver.Trait.RECEIVER_LISTS.appliesTo(driver) ? BOTH_USERS : Receivers.ALL);
    tenant.await().until(() -> ofRemoved.waiting() > 0);
  }

  void assertWithheldFromReader() throws IOException {
    ofRemoved.reconnect();
    ofStaying.reconnect();
    tenant.await().until(() -> staying.numbers().contains(1));
    tenant.node().awaitQuiet();
    assertThat(removed.numbers()).as("messages of the user who lost access").containsExactly(0);
  }
}
