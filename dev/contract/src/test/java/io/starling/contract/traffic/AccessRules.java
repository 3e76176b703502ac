package io.starling.contract.traffic;

import static io.starling.contract.node.Tenant.COLLEAGUE;
import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.driver.Driver.Receiver;
import io.starling.contract.driver.Driver.Trait;
import io.starling.contract.driver.Inbox;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The rules for who may get a message. A message that must not arrive is followed by one that must,
 * so no rule passes merely because nothing is delivered.
 */
final class AccessRules {

  private static final Receivers ONLY_STAFF =
      new Receivers(null, null, null, null, null, Set.of(Tenant.STAFF));

  private AccessRules() {}

  private static Receivers only(String user) {
    return new Receivers(null, null, null, null, Set.of(user), null);
  }

  static void receiverLists(Trial trial) throws IOException {
    Inbox inbox = trial.add(READER);
    int first = trial.publishAndAwait(inbox);
    trial.publishTo(only(COLLEAGUE));
    if (trial.has(Trait.BACKLOG)) {
      trial.receiver(inbox).disconnect();
      trial.publishTo(only(COLLEAGUE));
      trial.receiver(inbox).reconnect();
    }
    int last = trial.publishAndAwait(inbox);
    assertThat(inbox.numbers()).as("messages for another user").containsExactly(first, last);
  }

  static void demotionWhileOnline(Trial trial) throws IOException {
    Inbox inbox = trial.add(READER);
    trial.awaitMessage(inbox, trial.publishTo(ONLY_STAFF));
    demote(trial);
    int forStaff = trial.publishTo(ONLY_STAFF);
    int last = trial.publish(0);
    trial.tenant.await().until(() -> inbox.isCutOff() || inbox.numbers().contains(last));
    assertThat(inbox.numbers()).as("messages for the former role").doesNotContain(forStaff);
  }

  static void demotionWhileOffline(Trial trial) throws IOException {
    Inbox inbox = trial.add(READER);
    int first = trial.publishTo(ONLY_STAFF);
    trial.awaitMessage(inbox, first);
    goOffline(trial, inbox);
    trial.publishTo(ONLY_STAFF);
    demote(trial);
    trial.publishTo(ONLY_STAFF);
    trial.receiver(inbox).reconnect();
    int last = trial.publishAndAwait(inbox);
    assertThat(inbox.numbers()).as("messages for the former role").containsExactly(first, last);
  }

  private static void demote(Trial trial) {
    trial.tenant.call("user.add_group", REALM, READER, "guests");
    trial.tenant.call("user.remove_group", REALM, READER, Tenant.STAFF);
    trial.tenant.node().awaitQuiet();
  }

  static void revocation(Trial trial) throws IOException {
    Inbox revoked = trial.add(READER);
    Inbox allowed = trial.add(COLLEAGUE);
    int first = trial.publishAndAwait(revoked, allowed);
    goOffline(trial, revoked);
    goOffline(trial, allowed);
    int queued = trial.publish(0);
    trial.tenant.call("grant.revoke", REALM, Tenant.grant(READER, "", "subscribe", "call"));
    trial.receiver(revoked).reconnect();
    trial.receiver(allowed).reconnect();
    trial.awaitMessage(allowed, queued);
    trial.tenant.node().awaitQuiet();
    assertThat(revoked.numbers()).as("messages after the revocation").containsExactly(first);
  }

  static void deadLetters(Trial trial) throws IOException {
    trial.add(new Inbox("rejecting", READER, 1).rejecting());
    Queue<Object> addressee = readDeadLetters(trial, READER);
    Queue<Object> other = readDeadLetters(trial, COLLEAGUE);
    Object addressed = Inbox.message(trial.publishTo(only(READER)), 0);
    Object open = Inbox.message(trial.publish(0), 0);
    trial.tenant.await().until(() -> addressee.contains(addressed) && other.contains(open));
    assertThat(other).as("dead letters for another user").containsExactly(open);
  }

  private static Queue<Object> readDeadLetters(Trial trial, String user) {
    Queue<Object> letters = new ConcurrentLinkedQueue<>();
    Testbed.get(
        trial.tenant.join(user).subscribe(Tenant.DEAD_LETTERS, it -> letters.add(it.value())));
    return letters;
  }

  /** Deletes a receiver with a backlog and its user, and creates both again. */
  static void namesake(Trial trial) throws IOException {
    Inbox old = trial.add(READER);
    trial.publishAndAwait(old);
    Receiver receiver = goOffline(trial, old);
    trial.publish(0);
    receiver.delete();
    trial.tenant.call("user.delete", REALM, READER);
    trial.tenant.addUser(READER);
    Inbox namesake = trial.add(new Inbox(old.name(), READER, 1));
    int own = trial.publishAndAwait(namesake);
    assertThat(namesake.numbers()).as("messages for the predecessor").containsExactly(own);
  }

  /** The old realm's traffic, and one refused message, leave traces in the operator's views. */
  static void recreatedRealm(Trial trial) throws IOException {
    Tenant tenant = trial.tenant;
    Inbox inbox = trial.add(READER);
    trial.publishAndAwait(inbox);
    Tenant.outcome(tenant.service().call(Tenant.TOPIC));
    tenant.await().untilAsserted(() -> assertThat(Views.ofRealm(tenant)).contains(Tenant.TOPIC));
    tenant.replace();
    assertThat(Views.ofRealm(tenant))
        .as("what the new realm's administrator sees")
        .doesNotContain(List.of(Tenant.TOPIC, inbox.name()));
  }

  /** Waits until the node has noticed, so that it sends nothing more to the old connection. */
  private static Receiver goOffline(Trial trial, Inbox inbox) throws IOException {
    Receiver receiver = trial.receiver(inbox);
    receiver.disconnect();
    trial.tenant.node().awaitQuiet();
    return receiver;
  }
}
