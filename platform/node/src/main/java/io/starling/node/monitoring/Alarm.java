package io.starling.node.monitoring;

import io.starling.kit.Condition;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A condition that holds.
 *
 * @param subject what it is about, such as a node or a file
 * @param raisedAt since when, without regard to short pauses
 * @param text what is wrong, and what to do
 */
public record Alarm(Condition condition, String subject, Instant raisedAt, String text) {

  /** Returns it for people and programs. */
  public Map<String, Object> view() {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("name", condition.name());
    view.put("subject", subject);
    view.put("severity", condition.severity().name().toLowerCase(Locale.ROOT));
    view.put("raised_at", raisedAt.getEpochSecond());
    AlarmSummaries.of(condition.name()).ifPresent(summary -> view.put("summary", summary));
    view.put("text", text);
    return view;
  }
}
