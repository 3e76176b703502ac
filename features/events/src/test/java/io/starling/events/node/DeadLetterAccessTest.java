package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.events.testing.RealmPerTest;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A dead letter reaches only those who could have received its event. */
@Timeout(120)
@FullTier
class DeadLetterAccessTest extends RealmPerTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String FAILED = "com.shop.failed";
  private static final String PASSWORD = "a long secret";
  private static final Receivers CLERKS =
      new Receivers(null, null, null, null, null, Set.of("clerks"));

  private final List<Object> processed = new CopyOnWriteArrayList<>();
  private volatile boolean isBroken;
  private WampClient ann;

  @BeforeEach
  void createShop() {
    realm += ".secure";
    admin("realm.create", Map.of("uri", realm, "authmethods", List.of("wampcra")));
    admin("source.add", realm, Map.of("usernames", "all", "authmethod", "wampcra"));
    admin("history.set", realm, NARROW);
    admin("history.set", realm, Map.of("uri", FAILED, "durable", true));
    admin("group.add", realm, Map.of("name", "clerks"));
    admin("group.add", realm, Map.of("name", "guests"));
    grant("com.", "wamp.subscribe", "wamp.publish", "wamp.call", "wamp.register");
    grant("starling.consumer.", "wamp.call");
    ann = addUser("ann", "clerks");
    client = addUser("shop", "guests");
    processed.clear();
    isBroken = true;
    client.register("com.bill", call -> bill(call.args().getFirst())).join();
  }

  private boolean bill(Object order) {
    if (isBroken) {
      throw new WampException("com.bill.error", List.of("cannot bill " + order), Map.of());
    }
    return processed.add(order);
  }

  private void grant(String prefix, String... permissions) {
    admin(
        "grant.create",
        realm,
        Map.of(
            "roles", "all", "permissions", List.of(permissions), "uri", prefix, "match", "prefix"));
  }

  private WampClient addUser(String name, String group) {
    admin(
        "user.add",
        realm,
        Map.of("username", name, "password", PASSWORD, "groups", List.of(group)));
    return node.join(realm, Authentication.wampCra(name, PASSWORD));
  }

  private void moveAnnTo(String group) {
    admin("user.update", realm, "ann", Map.of("groups", List.of(group)));
  }

  private void createConsumer(WampClient creator) {
    Map<String, Object> document = new HashMap<>();
    document.putAll(Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill"));
    document.putAll(Map.of("attempts", 1, "dead_letter", FAILED));
    creator.call("starling.consumer.create", document).join();
  }

  private void sell(String order, Receivers receivers) {
    client
        .publish(
            PublishRequest.to(TOPIC).withArgs(order).withReceivers(receivers).withAcknowledge())
        .join();
  }

  private List<?> letters(WampClient reader) {
    return (List<?>) reader.call("starling.consumer.dead_letter.list", "billing").join().value();
  }

  private void awaitLetters(int count) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> ((List<?>) admin("consumer.dead_letter.list", realm, "billing")).size() >= count);
  }

  private CallResult replayAll() {
    return ann.call(
            CallRequest.to("starling.consumer.dead_letter.replay")
                .withArgs("billing")
                .withKwargs(Map.of("all", true)))
        .join();
  }

  /** Reads the dead-letter topic up to the order {@code public}. */
  private static List<Object> readBy(WampClient reader) {
    List<Object> orders = new CopyOnWriteArrayList<>();
    reader
        .subscribe(SubscribeRequest.to(FAILED).withAfter("earliest"), it -> orders.add(it.value()))
        .join();
    await().atMost(PATIENCE).until(() -> orders.contains("public"));
    return orders;
  }

  @Test
  void aDeadLetterKeepsTheReceiverListsOfItsEvent() {
    createConsumer(ann);
    sell("secret", CLERKS);
    sell("public", Receivers.ALL);

    assertThat(readBy(addUser("eve", "guests"))).containsExactly("public");
    assertThat(readBy(ann)).containsExactly("secret", "public");
  }

  @Test
  void anEventThatExcludesASessionIsProcessedAndItsDeadLetterCanBeReplayed() {
    WampClient caller = addUser("eve", "guests");
    createConsumer(ann);
    sell("edit", Receivers.exceptFor(caller.session().orElseThrow().id()));
    sell("public", Receivers.ALL);

    assertThat(readBy(ann)).containsExactly("edit", "public");
    assertThat(readBy(caller)).containsExactly("public");
    awaitLetters(2);
    isBroken = false;
    assertThat(replayAll().value()).isEqualTo(Map.of("replayed", 2L));
    await().atMost(PATIENCE).until(() -> processed.contains("edit"));
  }

  @Test
  void aNewUserDoesNotGetTheLaterDeadLetterOfANamesakesEvent() {
    addUser("bob", "guests");
    createConsumer(ann);
    admin("consumer.pause", realm, "billing");
    sell("secret", new Receivers(null, null, null, null, Set.of("ann", "bob"), null));
    sell("public", Receivers.ALL);
    admin("user.delete", realm, "bob");
    WampClient otherBob = addUser("bob", "guests");

    admin("consumer.resume", realm, "billing");

    assertThat(readBy(otherBob)).containsExactly("public");
    assertThat(readBy(ann)).containsExactly("secret", "public");
  }

  @Test
  void aDemotedCreatorCanNeitherReadNorReplayADeadLetterUntilTheRoleIsBack() {
    createConsumer(ann);
    sell("public", Receivers.ALL);
    sell("secret", CLERKS);
    awaitLetters(2);
    isBroken = false;

    moveAnnTo("guests");

    assertThat(letters(ann)).hasSize(2).asString().contains("public").doesNotContain("secret");
    assertThat(ann.call("starling.consumer.get", "billing").join().value())
        .asString()
        .doesNotContain("secret");
    assertThat(admin("consumer.dead_letter.list", realm, "billing")).asString().contains("secret");
    CallResult replay = replayAll();
    assertThat(replay.value()).isEqualTo(Map.of("replayed", 1L));
    assertThat(replay.kwargs()).asString().contains("receiver lists");
    await().atMost(PATIENCE).until(() -> processed.contains("public"));

    moveAnnTo("clerks");

    assertThat(replayAll().value()).isEqualTo(Map.of("replayed", 1L));
    await().atMost(PATIENCE).until(() -> processed.equals(List.of("public", "secret")));
  }

  @Test
  void aNewConsumerInheritsNoDeadLettersOfADeletedNamesake() {
    createConsumer(ann);
    sell("old", Receivers.ALL);
    awaitLetters(1);
    root.call(
            CallRequest.to("starling.consumer.delete")
                .withArgs(realm, "billing")
                .withKwargs(Map.of("force", true)))
        .join();
    WampClient eve = addUser("eve", "guests");

    createConsumer(eve);

    assertThat(letters(eve)).isEmpty();
    sell("new", Receivers.ALL);
    awaitLetters(1);
    assertThat(letters(eve)).singleElement().asString().contains("new");
  }
}
