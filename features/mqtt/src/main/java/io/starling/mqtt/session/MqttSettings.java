package io.starling.mqtt.session;

import io.starling.mqtt.persistent.SessionSettings;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/** The section {@code mqtt} of the configuration. */
public record MqttSettings(
    @Key(
            fallback = "1024",
            min = "1",
            max = "65535",
            doc = "Maximum number of unacknowledged QoS 1 and 2 messages from one MQTT 5 client.")
        int receiveMaximum,
    @Key(
            fallback = "1024",
            min = "1",
            max = "65535",
            doc =
                "Maximum number of unacknowledged QoS 1 and 2 messages to one client. An MQTT 5"
                    + " client can ask for fewer.")
        int sendMaximum,
    @Key(
            fallback = "64",
            min = "1",
            max = "65535",
            zero = "no aliases",
            doc = "Maximum number of topic aliases per connection and direction.")
        int topicAliases,
    @Key(
            fallback = "off",
            min = "1s",
            max = "18h",
            zero = "the client decides",
            doc = "Longest keep-alive interval for MQTT 5 clients.")
        Duration maxKeepAlive,
    @Key(
            fallback = "10s",
            min = "100ms",
            max = "10m",
            doc =
                "How long a slow subscriber can delay the acknowledgements of QoS 1 and 2"
                    + " publishers.")
        Duration backpressureTimeout,
    @Key(
            fallback = "60s",
            min = "100ms",
            max = "1d",
            doc =
                "Timeout for a request that calls a procedure. A shorter message expiry interval"
                    + " overrides it.")
        Duration callTimeout,
    @Key(
            fallback = "filter",
            doc =
                "What happens to a subscription that the client's grants allow only in"
                    + " part. With `filter`, the client gets the allowed topics. With"
                    + " `refuse`, the subscription is refused.")
        WideSubscriptions wideSubscriptions,
    @Key(doc = "Persistent sessions and shared subscriptions.") SessionSettings sessions) {

  public static final MqttSettings DEFAULT = Schema.defaults(MqttSettings.class);

  /** What happens to a subscription that the client's grants allow only in part. */
  public enum WideSubscriptions {
    FILTER,
    REFUSE
  }
}
