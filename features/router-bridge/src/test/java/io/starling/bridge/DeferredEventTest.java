package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.router.port.Outlet;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Published;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often a bridge sends an event that the receiver answers with {@code deferred}. */
@Timeout(120)
@FullTier
class DeferredEventTest {

  private static final String REALMS =
      """
      realms:
        - {uri: shop, security_enabled: false, event_history: [{uri: com.sold, durable: true}]}
      """;

  private static final int EVENTS = 3;

  @TempDir private Path directory;

  /** The deduplication id of each publication that has arrived; empty for a live event. */
  private final List<Object> ids = new CopyOnWriteArrayList<>();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Kafka is unreachable, wampcra, true, false, 1, 2",
    "Kafka is unreachable and a repetition would be a duplicate, anonymous, true, false, 1000, 1",
    "a replica is missing for a while, wampcra, true, true, 2, 3",
    "the same at an older receiver, wampcra, true, false, 3, 4",
    "the same without a login, anonymous, true, true, 2, 3",
    "a live event has no deduplication id, wampcra, false, true, 1000, 1"
  })
  void aDurableEventIsRepeatedUntilItsHistoryHasIt(
      String situation,
      String authmethod,
      boolean isDurable,
      boolean isUnstored,
      int deferrals,
      int sends)
      throws IOException {
    Map<String, Object> welcome = Map.of("x_realm_id", "centre", "authmethod", authmethod);
    try (StrangeRouter centre =
            new StrangeRouter(
                welcome, (message, answer) -> take(message, answer, deferrals, isUnstored));
        TestNode plant = startPlant(centre, isDurable)) {
      WampClient root = plant.administrator();
      WampClient client = plant.join("shop", Authentication.anonymous());
      await().until(() -> "open".equals(BridgeTest.status(root).get("state")));

      for (int i = 0; i < EVENTS; i++) {
        TwoSites.publish(client, "com.sold", i);
      }

      await().until(() -> accepted(root) == EVENTS);
      assertThat(ids).as(situation).hasSize(EVENTS * sends);
    }
  }

  private static long accepted(WampClient root) {
    Map<?, ?> out = (Map<?, ?>) BridgeTest.status(root).get("out");
    return (Long) out.get("events");
  }

  private void take(Message message, Consumer<Message> answer, int deferrals, boolean isUnstored) {
    if (message instanceof Publish publish) {
      Object id = publish.options().attributes().getOrDefault("x_id", "");
      ids.add(id);
      answer.accept(
          Collections.frequency(ids, id) > deferrals
              ? new Published(publish.request(), 1)
              : new Error(
                  MessageType.PUBLISH,
                  publish.request(),
                  ErrorDetails.DEFAULT,
                  Uri.of("starling.error.deferred"),
                  isUnstored ? Outlet.Failure.unstored("later").payload() : Payload.of("later")));
    }
  }

  private TestNode startPlant(StrangeRouter centre, boolean isDurable) throws IOException {
    Path bridge =
        Files.writeString(
            directory.resolve("bridge.json"),
            """
            {"name": "b", "urls": ["%s"], "realms": [
              {"uri": "shop", "topics": [{"uri": "com.sold", "durable": %s}]}]}
            """
                .formatted(centre.url(), isDurable));
    return TestNode.start(directory, REALMS, "bridges.files=[" + bridge + "]");
  }
}
