package io.starling.kit.report;

import org.jspecify.annotations.Nullable;

/**
 * The name of an outgoing webhook, and the names of its parts. A webhook consists of a consumer and
 * a connector, and both features report on it under the name that its creator chose.
 *
 * @param text as in {@code starling webhook add}
 */
public record WebhookName(String text) {

  private static final String PREFIX = "webhook-";

  /** Returns the webhook that a consumer or a connector is named after, or null. */
  public static @Nullable WebhookName ofDocument(String name) {
    return name.startsWith(PREFIX) ? new WebhookName(name.substring(PREFIX.length())) : null;
  }

  /** Returns the name of its consumer and its connector. */
  public String document() {
    return PREFIX + text;
  }

  /** Returns the procedure that the connector serves, and the consumer calls. */
  public String procedure() {
    return "webhook." + text.replace('-', '_');
  }

  /** Returns the topic of its dead letters. */
  public String deadLetters() {
    return procedure() + ".dead_letters";
  }

  /** Returns it as in {@code webhook orders}. */
  @Override
  public String toString() {
    return "webhook " + text;
  }
}
