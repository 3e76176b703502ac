package io.starling.administration;

import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.Uri;

/**
 * The topics on which MQTT rules keep the messages that they cannot publish. A rule creates the
 * history of its topic, so the file of its realm need not list it.
 */
public final class MqttDeadLetters {

  private static final String PREFIX = "mqtt_bridge.";
  private static final String SUFFIX = ".dead_letters";

  private MqttDeadLetters() {}

  /** Returns the topic of a rule. */
  public static Uri topicOf(String rule) {
    return Uri.of(PREFIX + rule.replaceAll("[.-]", "_") + SUFFIX);
  }

  static boolean areIn(HistorySettings history) {
    return history.uri().text().startsWith(PREFIX) && history.uri().text().endsWith(SUFFIX);
  }
}
