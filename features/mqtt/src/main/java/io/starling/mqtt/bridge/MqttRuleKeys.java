package io.starling.mqtt.bridge;

import io.starling.kit.rule.OutgoingEntry.OnFailure;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.binding.Location;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of a rule. */
@DocumentKeys(refused = MqttRuleKeys.ENABLED)
record MqttRuleKeys(
    @Key(
            pattern = "[\\w.-]{0,64}",
            expected = "up to 64 letters, digits, dots, dashes and underscores",
            doc = "Unique in the cluster.")
        String name,
    @Key(doc = "The realm of the events.") String realm,
    @Key(fallback = "default", doc = "An entry of `mqtt-bridge.connections`.") String connection,
    @Key(
            fallback = "5",
            choices = {"5", "3.1.1"},
            doc = "The MQTT version.")
        String protocol,
    @Key(
            unset = "`starling-NAME-HASH`",
            pattern = "[!-~]{0,128}",
            expected = "up to 128 ASCII characters without spaces",
            doc = "Names the session at the broker.")
        @Nullable String clientId,
    @Key(
            fallback = "7d",
            min = "1s",
            max = "3650d",
            doc = "How long an MQTT 5 broker keeps the session.")
        Duration sessionExpiry,
    @Key(fallback = "[]", doc = "Events to send.") List<Out> out,
    @Key(fallback = "[]", doc = "Messages to receive. With `out`, up to 32 entries.") List<In> in) {

  static final String ENABLED = "enabled: has no effect; pause the rule instead";

  /** How an entry's two names are matched. */
  enum Match {
    EXACT,
    PREFIX
  }

  @DocumentKeys(refused = ENABLED)
  record Out(
      @Key(doc = "The topic in the realm.") String topic,
      @Key(doc = "The topic at the broker.") String remote,
      @Key(fallback = "exact", doc = "Applies to both topics.") Match match,
      @Key(fallback = "1", min = "0", max = "1", doc = "The MQTT QoS.") int qos,
      @Key(unset = "as published over MQTT", doc = "Whether the receiving side retains messages.")
          @Nullable Boolean retain,
      @Key(unset = "none", needsValue = true, doc = "A durable topic for messages that fail.")
          @Nullable String deadLetter,
      @Key(
              unset = "`true` if a durable history covers the topic and `qos` is 1",
              needsValue = true,
              doc = "Reads a [durable history](durable-events.md).")
          @Nullable Boolean durable,
      @Key(unset = "`retry` if durable, else `drop`", doc = "For an event that fails.")
          @Nullable OnFailure onFailure,
      Location at) {}

  @DocumentKeys(refused = ENABLED)
  record In(
      @Key(doc = "The topic at the broker.") String remote,
      @Key(doc = "The topic in the realm.") String topic,
      @Key(fallback = "exact", doc = "Applies to both topics.") Match match,
      @Key(fallback = "1", min = "0", max = "1", doc = "The MQTT QoS.") int qos,
      @Key(unset = "as published, in MQTT 5", doc = "Whether the realm retains messages.")
          @Nullable Boolean retain,
      @Key(unset = "none", needsValue = true, doc = "A durable topic for messages that fail.")
          @Nullable String deadLetter,
      Location at) {}
}
