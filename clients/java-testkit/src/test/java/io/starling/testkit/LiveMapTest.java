package io.starling.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.LiveMap;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.typed.TopicTemplate;
import io.starling.client.typed.ValueType;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Live maps with the embedded router. Faults in a cluster are in {@code clients/scenarios}. */
@StarlingTest
@Timeout(120)
@FullTier
class LiveMapTest {

  record Card(String title) {}

  record CardId(String id) {}

  @Test
  void aTypedMapIsIncompleteWhileAValueDoesNotFit(WampClient client) {
    var topics =
        new TopicTemplate<>("cards.{id}", ValueType.of(Card.class), ValueType.of(CardId.class));
    String key = topics.at(new CardId("a.b")).uri();
    LiveMap<Card> cards = topics.watchMap(client).join();

    cards.set(key, new Card("Buy milk"), write -> write.withRevision(7)).join();
    assertThat(cards.toMap()).isEqualTo(Map.of(key, new Card("Buy milk")));

    client.publish(PublishRequest.to(key).withArgs(3).withStored(true).withAcknowledge()).join();
    assertThat(cards.get(key)).isNull();
    assertThat(cards.status()).isEqualTo(LiveMap.Status.INCOMPLETE);

    cards.delete(key).join();
    assertThat(cards.status()).isEqualTo(LiveMap.Status.LIVE);
    assertThatThrownBy(() -> cards.delete("a").join())
        .hasMessageContaining("not a topic of the map");
  }

  @Test
  void aListOrNullIsWrittenAsOneValueWithoutAMap(WampClient client) {
    client.setRetained("one.list", List.of("a", "b")).join();
    client.setRetained("one.null", null).join();
    client.setRetained("one.removed", 1).join();
    client.deleteRetained("one.removed").join();

    SubscribeRequest pattern = SubscribeRequest.to("one.").withMatch(MatchPolicy.PREFIX);
    assertThat(client.watchMap(pattern, event -> event.args().toString()).join().toMap())
        .isEqualTo(Map.of("one.list", "[[a, b]]", "one.null", "[null]"));
  }

  @Test
  void aBlockedListenerGetsMergedChanges(WampClient client) throws InterruptedException {
    SubscribeRequest pattern = SubscribeRequest.to("n.").withMatch(MatchPolicy.PREFIX);
    LiveMap<Long> numbers = client.watchMap(pattern, event -> event.as(Long.class)).join();
    BlockingQueue<Set<String>> calls = new LinkedBlockingQueue<>();
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    numbers.onChange(
        topics -> {
          calls.add(topics);
          release.join();
        });
    assertThat(calls.take()).isEmpty();

    for (long number = 0; number < 4; number++) {
      numbers.set("n." + number % 2, number).join();
    }
    release.complete(true);

    assertThat(calls.take()).containsOnly("n.0", "n.1");
    numbers.stop().join();
    numbers.delete("n.0").join();
    assertThat(numbers.status()).isEqualTo(LiveMap.Status.ENDED);
    assertThat(numbers.toMap()).isEqualTo(Map.of("n.0", 2L, "n.1", 3L));
  }
}
