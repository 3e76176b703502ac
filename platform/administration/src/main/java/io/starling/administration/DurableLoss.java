package io.starling.administration;

import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledged durable events that were lost for one cause.
 *
 * @param topic the topic or pattern; null if there are several
 * @param node the node that counted them; null if unknown
 * @param loser the component that lost them, such as {@code consumer billing}
 * @param cause a machine-readable label
 * @param text the cause in words
 * @param remedy how to prevent further losses
 * @param unixMillis the time of that component's latest loss
 */
public record DurableLoss(
    Uri realm,
    @Nullable Uri topic,
    @Nullable String node,
    String loser,
    String cause,
    String text,
    String remedy,
    long unixMillis,
    long events) {

  /** Returns it as an entry of {@code why.dropped}. */
  public Map<String, @Nullable Object> view() {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("time", unixMillis);
    view.put("node", node);
    view.put("realm", realm.text());
    view.put("type", "EVENT");
    view.put("uri", topic == null ? null : topic.text());
    view.put("from", null);
    view.put("to", loser);
    view.put("cause", cause);
    view.put("text", text);
    view.put("remedy", remedy);
    view.put("number", events);
    return view;
  }
}
