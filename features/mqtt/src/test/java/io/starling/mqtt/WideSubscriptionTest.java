package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.PASSWORD;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.USER;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.packet.PacketType.PUBACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.SessionSettings.GroupOrder;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.session.MqttSettings;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.security.model.Grant;
import io.starling.security.model.Permission;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscription that is wider than the client's grants gets only the topics that they allow. */
class WideSubscriptionTest {

  private static final Grant OWN = allow("ann", "site/+/ann/#");
  private static final Grant SECRET = grant("ann", "site/1/ann/secret", Grant.Effect.DENY);
  private static final List<String> TOPICS =
      List.of("site/1/bob", "site/1/ann/temp", "site/1/ann/secret", "other", "site/2/ann");

  private TestBroker broker = new TestBroker();

  @BeforeEach
  void grantOwnTopics() {
    broker.grant(OWN, SECRET);
  }

  @AfterEach
  void close() {
    broker.close();
  }

  private static Grant allow(String user, String filter) {
    return grant(user, filter, Grant.Effect.ALLOW);
  }

  private static Grant grant(String user, String filter, Grant.Effect effect) {
    TopicFilter pattern = TopicFilter.of(filter);
    return new Grant(
        new Role.OfUser(user),
        new Resource(pattern.uri(), pattern.match()),
        effect,
        Set.of(Permission.SUBSCRIBE, Permission.PUBLISH));
  }

  private void restartWith(Limits limits, MqttSettings settings) {
    broker.close();
    broker = new TestBroker(limits, settings);
    grantOwnTopics();
  }

  private TestClient login(String user, int flags) {
    TestClient client = broker.open(4);
    client.send(client.connectPacket(USER | PASSWORD | flags, bytes(), user + "1", user, "secret"));
    return client;
  }

  private TestClient subscribed(String user, int flags, String filter) {
    TestClient client = login(user, flags);
    client.output();
    return client.subscribe(filter, 1);
  }

  private void publishAll(int flags) {
    TestClient publisher = broker.client(5);
    for (int i = 0; i < TOPICS.size(); i++) {
      publisher.publish(flags, i + 1, TOPICS.get(i), "x");
    }
  }

  private static List<String> topicsOf(TestClient client) {
    return client.received().stream()
        .filter(packet -> packet.contains(": "))
        .map(packet -> packet.substring(0, packet.indexOf(' ')))
        .toList();
  }

  private long queued() {
    return broker.store().store().table().total().messages();
  }

  @ParameterizedTest
  @CsvSource({"#, 2, 0", "#, 2, 2", "#, 0, 0", "#, 0, 2", "+/+/#, 0, 2", "$share/g/#, 2, 2"})
  void liveMessagesAreFiltered(String filter, int cleanFlag, int qosFlags) {
    TestClient ann = subscribed("ann", cleanFlag, filter);

    publishAll(qosFlags);

    assertThat(topicsOf(ann)).containsExactly("site/1/ann/temp", "site/2/ann");
    assertThat(broker.store().losses()).isEmpty();
    assertThat(broker.count(Counter.NOT_AUTHORIZED)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CLEAN})
  void retainedMessagesAreFiltered(int flags) {
    publishAll(2 | RETAIN);

    assertThat(topicsOf(login("ann", flags).request("#", 1)))
        .containsExactly("site/1/ann/temp", "site/2/ann");
    assertThat(broker.store().losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "$share/g/#"})
  void forbiddenMessagesTakeNoRoomInAQueue(String filter) {
    subscribed("ann", 0, filter).drop();
    broker = broker.afterPowerCut();
    grantOwnTopics();

    publishAll(2);

    assertThat(queued()).isEqualTo(2);
    assertThat(topicsOf(login("ann", 0))).containsExactly("site/1/ann/temp", "site/2/ann");
    assertThat(broker.store().losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "$share/g/#"})
  void forbiddenMessagesInTheQueueAreNotSent(String filter) {
    subscribed("ann", 0, filter).drop();
    broker.store().filterBy((_, _) -> true);
    publishAll(2);

    assertThat(topicsOf(login("ann", 0))).containsExactly("site/1/ann/temp", "site/2/ann");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 3L));
  }

  @Test
  void laterAuthorizerDoesNotReleaseTheQueueOfAFilterThatItNeverAllowed() {
    restartWith(Limits.DEFAULT, TestSettings.mqtt(Map.of("sendMaximum", 1)));
    TestClient ann = subscribed("ann", 0, "#");
    broker.store().filterBy((_, _) -> true);
    broker.client(5).publish(2, 1, "site/1/ann", "blocks the queue").publish(2, 2, "other", "x");
    ann.send(packet(0xA2, (short) 2, "#")).drop();

    broker.authorizeBy("decide");

    assertThat(topicsOf(login("ann", 0).ack(PUBACK, 1))).containsExactly("site/1/ann");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "$share/g/#"})
  void laterAuthorizerEndsAFilteredSubscription(String filter) {
    TestClient ann = subscribed("ann", CLEAN, filter);
    broker.store().filterBy((_, _) -> true);
    TestClient publisher = broker.client(5);

    broker.authorizeBy("decide");
    publisher.publish(2, 1, "other", "x");

    assertThat(ann.received()).isEmpty();
    assertThat(ann.isOpen()).isFalse();
  }

  @Test
  void systemTopicsAreFiltered() {
    broker.grant(allow("ann", "$SYS/broker/version"));
    TestClient ann = login("ann", CLEAN).request("$SYS/#", 0);

    broker.advance(Duration.ofMillis(10_100));

    assertThat(topicsOf(ann)).containsExactly("$SYS/broker/version", "$SYS/broker/version");
  }

  @ParameterizedTest
  @CsvSource({"site/#, 2", "site/#, 0", "$share/g/site/#, 2"})
  void changedGrantsApplyWithoutANewSubscription(String filter, int flags) {
    Grant all = allow("ann", "site/#");
    broker.grant(all);
    TestClient ann = subscribed("ann", flags, filter);

    broker.grant(OWN, SECRET);
    publishAll(2);
    assertThat(topicsOf(ann)).containsExactly("site/1/ann/temp", "site/2/ann");

    broker.grant(all, SECRET);
    publishAll(2);
    assertThat(topicsOf(ann)).containsExactly("site/1/bob", "site/1/ann/temp", "site/2/ann");
    assertThat(broker.store().losses()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"m/a/#, 2", "m/a/#, 0", "$share/g/m/a/#, 2"})
  void filterGainsItsParentTopicAfterAWiderGrant(String filter, int flags) {
    Resource below = new Resource(Uri.of("m.a."), MatchPolicy.PREFIX);
    broker.grant(
        new Grant(new Role.OfUser("ann"), below, Grant.Effect.ALLOW, Set.of(Permission.SUBSCRIBE)));
    TestClient ann = subscribed("ann", flags, filter);
    TestClient publisher = broker.client(5).publish(2, 1, "m/a", "x").publish(2, 2, "m/a/b", "x");
    assertThat(topicsOf(ann)).containsExactly("m/a/b");

    broker.grant(allow("ann", "m/#"));
    publisher.publish(2, 3, "m/a", "x");

    assertThat(topicsOf(ann)).containsExactly("m/a");
  }

  @Test
  void filterWithoutAnyAllowedTopicIsRefusedOrEnded() {
    TestClient ann = subscribed("ann", CLEAN, "#");
    assertThat(ann.request("other/#", 0).received()).containsExactly("SUBACK 1 80");

    broker.grant();

    assertThat(ann.isOpen()).isFalse();
  }

  @Test
  void settingRefusesWideSubscriptions() {
    restartWith(
        Limits.DEFAULT,
        TestSettings.mqtt(Map.of("wideSubscriptions", MqttSettings.WideSubscriptions.REFUSE)));

    assertThat(login("ann", CLEAN).request("#", 0).request("site/2/ann/+", 0).received())
        .containsExactly("CONNACK", "SUBACK 1 80", "SUBACK 1 00");
  }

  @Test
  void slowSubscriberDelaysNoPublisherOfAForbiddenTopic() {
    restartWith(
        Limits.DEFAULT.withOutbound(100_000, 900_000, SlowReceiverPolicy.DROP),
        MqttSettings.DEFAULT);
    subscribed("ann", CLEAN, "#").stopReading();
    broker.client(5).publish(2, 1, "site/1/ann", "x".repeat(200_000));
    TestClient own = broker.client(5).publish(2, 1, "site/1/ann", "x");

    TestClient other = broker.client(5).publish(2, 1, "other", "x");

    assertThat(own.received()).isEmpty();
    assertThat(other.received()).containsExactly("PUBACK 1");
  }

  @Test
  void groupKeepsAMessageForTheMemberThatMayReadIt() {
    broker.grant(
        allow("clerk", "site/+/ann/#"),
        grant("clerk", "site/1/ann/secret", Grant.Effect.DENY),
        allow("boss", "site/#"),
        allow("boss", "other"));
    subscribed("boss", 0, "$share/g/#").drop();
    TestClient clerk = subscribed("clerk", CLEAN, "$share/g/#");

    publishAll(2);

    assertThat(topicsOf(clerk.ack(PUBACK, 1).ack(PUBACK, 2)))
        .containsExactly("site/1/ann/temp", "site/2/ann");
    assertThat(topicsOf(login("boss", 0)))
        .containsExactly("site/1/bob", "site/1/ann/secret", "other");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deviceTakesNoMessageFromAWorkerThatMayReadTheWholeFilter(boolean isOnline) {
    broker.grant(OWN, allow("boss", "#"));
    TestClient ann = subscribed("ann", CLEAN, "$share/g/#");
    TestClient boss = subscribed("boss", 0, "$share/g/#");
    if (!isOnline) {
      boss.drop();
    }

    publishAll(2);

    assertThat(topicsOf(ann)).isEmpty();
    assertThat(topicsOf(isOnline ? boss : login("boss", 0)))
        .containsExactlyInAnyOrderElementsOf(TOPICS);
  }

  @ParameterizedTest
  @CsvSource({
    "site/1/ann/temp, NONE",
    "site/1/ann1/temp, NONE",
    "site/1/ann/a, TOPIC",
    "site/1/ann/b, TOPIC",
    "site/1/ann/c, TOPIC"
  })
  void deviceTakesNoMessageFromANarrowWorker(String own, GroupOrder order) {
    restartWith(Limits.DEFAULT, TestSettings.withSessions(Map.of("groupOrder", order)));
    broker.grant(allow("ann", own), allow("boss", "site/1/#"));
    TestClient ann = subscribed("ann", CLEAN, "$share/g/#");
    TestClient boss = subscribed("boss", CLEAN, "$share/g/#");

    broker.client(5).publish(2, 1, own, "x").publish(2, 2, own, "x");

    assertThat(topicsOf(boss.ack(PUBACK, 1))).containsExactly(own, own);
    assertThat(topicsOf(ann)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"europe, true, 1", "europe, false, 2", "jobs, false, 2"})
  void narrowWorkerSharesTheLoadWithAFullReader(String worker, boolean isOnline, int share) {
    broker.grant(allow(worker, "jobs/eu/#"), allow("boss", "#"));
    TestClient narrow = subscribed(worker, CLEAN, "$share/g/jobs/#");
    TestClient boss = subscribed("boss", 0, "$share/g/jobs/#");
    if (!isOnline) {
      boss.drop();
    }

    broker.client(5).publish(2, 1, "jobs/eu/1", "x").publish(2, 2, "jobs/eu/2", "x");

    assertThat(topicsOf(narrow)).hasSize(share);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ownMessagesStopWaitingForAWorkerThatIsRevokedOrDeleted(boolean isRevoked) {
    broker.grant(OWN, allow("boss", "#"));
    subscribed("boss", 0, "$share/g/#").drop();
    TestClient ann = subscribed("ann", CLEAN, "$share/g/#");
    broker.client(5).publish(2, 1, "site/1/ann", "x");
    broker.advance(Duration.ofSeconds(2));
    assertThat(topicsOf(ann)).isEmpty();

    if (isRevoked) {
      broker.grant(OWN);
    } else {
      broker.store().deleteUser("boss");
    }
    broker.advance(Duration.ofSeconds(2));

    assertThat(topicsOf(ann)).containsExactly("site/1/ann");
    assertThat(broker.store().losses()).isEmpty();
  }

  @Test
  void precedenceInAGroupFollowsTheGrants() {
    broker.grant(OWN, allow("boss", "#"));
    subscribed("boss", 0, "$share/g/#").drop();
    TestClient ann = subscribed("ann", CLEAN, "$share/g/#");
    publishAll(2);

    broker.grant(allow("ann", "#"), allow("boss", "#"));
    broker.advance(Duration.ofSeconds(2));

    assertThat(topicsOf(ann)).contains("site/1/ann/temp", "site/1/ann/secret", "site/2/ann");
  }

  @Test
  void workerThatReturnsWithoutItsGrantBlocksNoOtherMember() {
    broker.grant(OWN, SECRET, allow("boss", "#"));
    subscribed("boss", 0, "$share/g/#").drop();
    TestClient ann = subscribed("ann", CLEAN, "$share/g/#");
    broker.grant(OWN, SECRET);
    TestClient boss = login("boss", 0);

    publishAll(2);

    assertThat(topicsOf(boss)).isEmpty();
    assertThat(topicsOf(ann)).containsExactly("site/1/ann/temp", "site/2/ann");
  }

  @Test
  @FullTier
  void memberCannotPushOutTheBacklogThatItMayNotRead() {
    broker.grant(OWN, allow("boss", "other"));
    subscribed("boss", 0, "$share/g/#").drop();
    TestClient publisher = broker.client(5);
    for (int batch = 0; batch < 17; batch++) {
      Object[] packets = new Object[1000];
      for (int i = 0; i < packets.length; i++) {
        packets[i] = publisher.publishPacket("other", 2, i + 1, bytes());
      }
      publisher.send(bytes(packets));
    }

    subscribed("ann", CLEAN, "$share/g/#");

    assertThat(queued()).isEqualTo(17_000);
    assertThat(broker.store().losses()).isEmpty();
  }

  @Test
  void storedRightsOutlastTheSubscriptionAndAreNoFilterOfTheClient() {
    subscribed("ann", 0, "#").send(packet(0xA2, (short) 2, "#")).drop();
    login("ann", 0).drop();

    Mailbox mailbox = broker.store().store().table().mailboxes().getFirst();
    SessionRecord session = Objects.requireNonNull(mailbox.session());
    assertThat(session.clientSubscriptions()).isEmpty();
    assertThat(session.subscriptions())
        .singleElement()
        .matches(entry -> !TopicFilter.isLegal(entry.filter()), "cannot be unsubscribed")
        .matches(
            entry -> !entry.pattern().uri().isValid(entry.pattern().match().rule(false)),
            "matches no topic");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void willNeedsItsGrantOnlyWhenItIsPublished(boolean isGrantedLater) {
    TestClient watcher = broker.client(5).subscribe("#", 0);
    TestClient ann = broker.open(4);
    ann.connect(USER | PASSWORD | WILL | CLEAN, bytes(), "id", "other", "gone", "ann", "secret");

    if (isGrantedLater) {
      broker.grant(allow("ann", "other"));
    }
    ann.drop();

    assertThat(watcher.received())
        .isEqualTo(isGrantedLater ? List.of("other q0: gone") : List.of());
    assertThat(broker.count(Counter.PUBLICATIONS_REFUSED)).isEqualTo(isGrantedLater ? 0 : 1);
  }
}
