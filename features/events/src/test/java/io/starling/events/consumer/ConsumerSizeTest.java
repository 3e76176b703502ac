package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.billing;
import static io.starling.events.consumer.ConsumerNode.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.WampClient;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every node keeps all consumers' settings in memory, so their size is limited. */
@Timeout(90)
@FullTier
class ConsumerSizeTest {

  private static final String LONG = "a".repeat(3_000);

  @Test
  void oversizedSettingsAreRefusedInNewAndChangedConsumers() {
    Map<String, String> oversized =
        Map.of(
            "topic", "com.shop." + LONG,
            "procedure", "com." + LONG,
            "dead_letter", "com.shop." + LONG,
            "key", "{{event.kwargs." + LONG + "}}",
            "details_arg", LONG);
    try (ConsumerNode shop = new ConsumerNode()) {
      shop.create();
      WampClient ann = shop.joinAs("ann");

      for (String name : List.of("billing", "new")) {
        oversized.forEach(
            (field, value) ->
                assertThatThrownBy(() -> call(ann, "create", billing("name", name, field, value)))
                    .hasMessageContaining(field + ": too long")
                    .hasMessageNotContaining(LONG));
      }
    }
  }

  @Test
  void anOversizedStoredConsumerIsReadAndReported() {
    ConsumerDocument stored = ConsumerDocument.read(billing("details_arg", LONG));

    assertThat(stored.mistake()).startsWith("details_arg: too long");
  }
}
