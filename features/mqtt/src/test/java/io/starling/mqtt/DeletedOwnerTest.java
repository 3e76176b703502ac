package io.starling.mqtt;

import static io.starling.mqtt.Wire.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.Loss;
import io.starling.security.directory.NameHistory;
import io.starling.store.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored sessions of deleted users and realms. */
class DeletedOwnerTest {

  private static final String PRESENT = "CONNACK 0x100";

  private TestBroker broker = new TestBroker();
  private final long start = broker.store().latestMillis();
  private final NameHistory earlierUser = new NameHistory(start - 1, 0, start - 1);
  private final NameHistory laterUser = new NameHistory(start, 0, start);
  private final NameHistory merged = new NameHistory(start - 1, 0, start);

  @AfterEach
  void close() {
    broker.close();
  }

  private TestClient resume(String user) {
    TestClient client = broker.open(4);
    return client.send(
        client.connectPacket(Wire.USER | Wire.PASSWORD, bytes(), "device", user, "secret"));
  }

  private void sleepWithOneMessage(String user, String filter, String topic, String payload) {
    TestClient client = resume(user);
    assertThat(client.received()).containsExactly("CONNACK");
    client.subscribe(filter, 1).drop();
    assertThat(broker.client(5).publish(2, 1, topic, payload).received())
        .containsExactly("PUBACK 1");
  }

  private void passSeconds(int seconds) {
    for (int i = 0; i < seconds; i++) {
      broker.advance(Duration.ofSeconds(1));
    }
  }

  private String journal() throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : broker.store().disk().list()) {
      try (DiskFile file = broker.store().disk().open(name)) {
        ByteBuffer content = ByteBuffer.allocate((int) file.size());
        file.read(0, content);
        all.append(new String(content.array(), ISO_8859_1));
      }
    }
    return all.toString();
  }

  @Test
  void deletedUsersMessagesAndSubscriptionsLeaveTheDisk() throws IOException {
    sleepWithOneMessage("ann", "diary/+", "diary/1", "private note");
    sleepWithOneMessage("bob", "news", "news", "weather");
    assertThat(journal()).contains("diary/+", "private note");

    broker.store().deleteUser("ann");
    passSeconds(3);

    assertThat(journal()).doesNotContain("diary", "private note");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
    broker = broker.afterPowerCut();
    assertThat(resume("bob").received()).containsExactly(PRESENT, "news q1: weather");
  }

  @Test
  void recreatedUserInheritsNothingAndKeepsTheirOwnSession() {
    sleepWithOneMessage("ann", "a", "a", "old");
    broker.store().deleteUser("ann");

    sleepWithOneMessage("ann", "b", "b", "new");
    passSeconds(3);
    broker.client(5).publish(2, 1, "a", "not subscribed");

    assertThat(resume("ann").received()).containsExactly(PRESENT, "b q1: new");
  }

  /** Sets what this node's store records about ann, and lets the node react. */
  private void storeKnows(NameHistory history, boolean hasAllChanges) {
    broker.store().setHasAllChanges(hasAllChanges);
    broker.store().setHistory("ann", history);
    passSeconds(3);
  }

  @Test
  void sessionSurvivesWhileThisNodeKnowsOnlyADuplicateOfItsUser() {
    storeKnows(earlierUser, true);
    sleepWithOneMessage("ann", "a", "a", "x");
    storeKnows(laterUser, false);
    assertThat(resume("ann").received()).doesNotContain("CONNACK", PRESENT, "a q1: x");

    storeKnows(merged, true);

    assertThat(resume("ann").received()).containsExactly(PRESENT, "a q1: x");
    assertThat(broker.store().losses()).isEmpty();
  }

  @Test
  void delayedWillWaitsWhileThisNodeKnowsOnlyADuplicateOfItsUser() {
    storeKnows(earlierUser, true);
    TestClient watcher = broker.client(5).subscribe("state", 0);
    broker
        .open(5)
        .connect(
            Wire.WILL | Wire.USER | Wire.PASSWORD,
            Wire.sized(Wire.SESSION_EXPIRY, 100L),
            "device",
            Wire.sized(Wire.WILL_DELAY, 1L),
            "state",
            "off",
            "ann",
            "secret")
        .drop();
    storeKnows(laterUser, false);
    assertThat(watcher.received()).isEmpty();

    storeKnows(merged, true);

    assertThat(watcher.received()).containsExactly("state q0: off");
  }

  @Test
  void sessionEndsOnceItsUsersDeletionIsCertain() {
    storeKnows(earlierUser, true);
    sleepWithOneMessage("ann", "a", "a", "x");
    storeKnows(laterUser, false);

    broker.store().setHasAllChanges(true);
    passSeconds(3);

    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
  }

  @Test
  void sessionOfADuplicateUserSurvivesTheMerge() {
    storeKnows(laterUser, false);
    sleepWithOneMessage("ann", "a", "a", "x");

    storeKnows(merged, true);

    assertThat(resume("ann").received()).containsExactly(PRESENT, "a q1: x");
    assertThat(broker.store().losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletedUserOnALaggingNodeNeitherReadsNorEndsTheirSuccessorsSession(boolean wasCaughtUp) {
    storeKnows(laterUser, true);
    sleepWithOneMessage("ann", "a", "a", "x");
    storeKnows(earlierUser, wasCaughtUp);
    assertThat(resume("ann").received()).doesNotContain("CONNACK", PRESENT, "a q1: x");

    storeKnows(laterUser, true);

    assertThat(resume("ann").received()).containsExactly(PRESENT, "a q1: x");
  }

  @Test
  void sessionSurvivesWhenTheRecordOfAnEarlierUsersDeletionExpires() {
    broker.store().deleteUser("ann");
    broker.advance(Duration.ofDays(29));
    sleepWithOneMessage("ann", "a", "a", "x");

    broker.advance(Duration.ofDays(2));
    broker.store().expireDeletion("ann");

    assertThat(resume("ann").received()).containsExactly(PRESENT, "a q1: x");
  }

  @Test
  void recreatedRealmInheritsNoQueueAndNoLossCount() throws IOException {
    sleepWithOneMessage("ann", "a", "a", "for a session");
    sleepWithOneMessage("bob", "$share/g/b", "b", "for a group");

    broker.recreateRealm();
    broker.client(5).publish(2, 1, "a", "of the new realm");
    assertThat(journal()).doesNotContain("of the new realm");
    passSeconds(3);

    assertThat(journal()).doesNotContain("for a session", "for a group");
    assertThat(resume("ann").received()).containsExactly("CONNACK");
    assertThat(broker.client(5).subscribe("$share/g/b", 1).received()).isEmpty();
    passSeconds(200);
    assertThat(broker.store().losses()).isEmpty();
  }
}
