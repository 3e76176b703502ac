package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLimits;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What one client has sent does not spoil a page or list for the others. */
@FullTier
@Timeout(120)
class UnreadableItemsTest {

  private static final int MESSAGE_SIZE = 64 << 10;
  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
      """;

  private static TestNode node;
  private static WampClient writer;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node = TestNode.start(folder, REALMS);
    writer = join(SerializerFormat.CBOR);
  }

  @AfterAll
  static void stop() {
    writer.close();
    node.close();
  }

  private static WampClient join(SerializerFormat format) {
    String url = "rs://" + node.node().listeners().get("raw-tcp").getFirst();
    ClientLimits limits = new ClientLimits(MESSAGE_SIZE, 1 << 20, 100, 100, 100);
    return WampClient.connect(
            ClientConfig.builder(url, "shop").serializers(format).limits(limits).build())
        .join();
  }

  private static Object nested(int levels) {
    Object value = 1L;
    for (int i = 0; i < levels; i++) {
      value = List.of(value);
    }
    return value;
  }

  private static void publish(String topic, Object... values) {
    for (Object value : values) {
      writer
          .publish(PublishRequest.to(topic).withArgs(value).withRetain().withAcknowledge())
          .join();
    }
  }

  /** Returns the arguments of all events, page by page. */
  private static List<Object> history(WampClient reader, String topic) {
    List<Object> all = new ArrayList<>();
    Map<?, ?> page = Map.of("before", "now", "has_older", true);
    while (page.get("has_older").equals(true)) {
      page =
          (Map<?, ?>)
              reader
                  .call(
                      CallRequest.to("starling.topic.history")
                          .withArgs(topic)
                          .withKwargs(Map.of("before", page.get("before"))))
                  .join()
                  .value();
      all.addAll(
          0,
          ((List<?>) page.get("events")).stream().map(it -> ((Map<?, ?>) it).get("args")).toList());
    }
    return all;
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void aDeepEventIsLeftOutOfItsPage(SerializerFormat format) {
    String topic = "com.deep." + format.wireName();
    publish(topic, nested(300), nested(510));

    try (WampClient reader = join(format)) {
      assertThat(history(reader, topic)).containsExactly(nested(301), null);
      Map<?, ?> retained = (Map<?, ?>) reader.call("starling.topic.get", topic).join().value();
      assertThat(retained.get("args")).isEqualTo(nested(511));
    }
  }

  @Test
  void aStringThatJsonCannotCarryIsLeftOutOnlyForJson() {
    publish("com.text", "\0!", 1);

    try (WampClient reader = join(SerializerFormat.JSON)) {
      assertThat(history(reader, "com.text")).containsExactly(null, List.of(1L));
    }
    assertThat(history(writer, "com.text")).containsExactly(List.of("\0!"), List.of(1L));
  }

  @Test
  void anEventThatIsTooLargeDoesNotHideOlderOnes() {
    publish("com.large", 1, new byte[MESSAGE_SIZE - 1000], 2);

    try (WampClient reader = join(SerializerFormat.JSON)) {
      assertThat(history(reader, "com.large")).containsExactly(List.of(1L), null, List.of(2L));
    }
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void oddDetailsSpoilNeitherAPageNorASession(SerializerFormat format) {
    String topic = "com.details." + format.wireName();
    List<Object> odd = List.of("\0!", BigInteger.TWO.pow(80));
    long session = writer.session().orElseThrow().id();
    writer
        .publish(
            PublishRequest.to(topic)
                .withArgs(1)
                .withAcknowledge()
                .withAttributes(Map.of("x_via", odd)))
        .join();
    writer.call("wamp.session.modify_details", session, Map.of("x_odd", odd)).join();

    try (WampClient reader = join(format)) {
      assertThat(history(reader, topic)).containsExactly(List.of(1L));
      Map<?, ?> details = (Map<?, ?>) reader.call("wamp.session.get", session).join().value();
      assertThat((List<?>) details.get("x_odd")).hasSize(2);
    }
  }
}
