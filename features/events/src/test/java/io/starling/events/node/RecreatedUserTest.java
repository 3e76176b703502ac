package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new user does not inherit the stored events of a deleted user with the same name. */
@FullTier
class RecreatedUserTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com.disk, durable: true}, {uri: com.memory, events: 10}]
          authmethods: [anonymous, wampcra]
          grants: [{permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "", match: prefix, roles: all}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  private static final List<String> TOPICS = List.of("com.disk", "com.memory");
  private static final Receivers BOB = new Receivers(null, null, null, null, Set.of("bob"), null);

  @TempDir private Path directory;

  @Test
  void storedEventsForTheOldUserAreHiddenFromTheNewOne() throws IOException {
    try (TestNode one = start("one", TestNode.clustered("one"));
        TestNode other = start("other", TestNode.joining("other", one))) {
      WampClient root = one.join("starling.master", Authentication.wampCra("root", "secret"));
      WampClient publisher = other.join("shop", Authentication.anonymous());
      WampClient oldBob = addBob(root, one);
      publish(publisher, "public", Receivers.ALL);
      publish(publisher, "old", BOB);
      for (String topic : TOPICS) {
        await().until(() -> retained(oldBob, topic).equals(List.of("old")));
        assertThat(stored(oldBob, topic, Map.of())).containsExactly("public", "old");
      }

      root.call("starling.user.delete", "shop", "bob").join();
      WampClient newBob = addBob(root, one);

      for (String topic : TOPICS) {
        assertThat(retained(newBob, topic)).isEqualTo(List.of("public"));
      }
      publish(publisher, "new", BOB);
      for (String topic : TOPICS) {
        assertThat(stored(newBob, topic, Map.of())).containsExactly("public", "new");
      }
      assertThat(stored(newBob, "com.disk", Map.of("after_place", "earliest")))
          .containsExactly("public", "new");
      List<Object> followed = new CopyOnWriteArrayList<>();
      joinBob(one)
          .subscribe(
              SubscribeRequest.to("com.disk").withAfter("earliest"),
              event -> followed.addAll(event.args()))
          .join();
      await().until(() -> followed.contains("new"));
      assertThat(followed).containsExactly("public", "new");
    }
  }

  private TestNode start(String name, String... settings) throws IOException {
    return TestNode.start(Files.createDirectory(directory.resolve(name)), REALMS, settings);
  }

  private static WampClient addBob(WampClient root, TestNode node) {
    root.call("starling.user.add", "shop", Map.of("username", "bob", "password", "secret")).join();
    return joinBob(node);
  }

  private static WampClient joinBob(TestNode node) {
    return node.join("shop", Authentication.wampCra("bob", "secret"));
  }

  private static void publish(WampClient publisher, String text, Receivers receivers) {
    for (String topic : TOPICS) {
      PublishRequest request = PublishRequest.to(topic).withArgs(text).withReceivers(receivers);
      publisher.publish(request.withRetain().withAcknowledge()).join();
    }
  }

  private static List<?> retained(WampClient client, String topic) {
    Object event = client.call("starling.topic.get", topic).join().value();
    return event instanceof Map<?, ?> found ? (List<?>) found.get("args") : List.of();
  }

  private static List<Object> stored(WampClient client, String topic, Map<String, Object> query) {
    long id = client.subscribe(topic, _ -> {}).join().id();
    CallRequest request =
        CallRequest.to("wamp.subscription.get_events").withArgs(id).withKwargs(query);
    return ((List<?>) client.call(request).join().args().getFirst())
        .stream()
            .<Object>map(event -> ((List<?>) ((Map<?, ?>) event).get("args")).getFirst())
            .toList();
  }
}
