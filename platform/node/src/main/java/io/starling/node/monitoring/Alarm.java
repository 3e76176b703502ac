package io.starling.node.monitoring;

import io.starling.kit.Condition;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * An active alarm.
 *
 * @param subject the affected object, such as a node or a file
 * @param raisedAt when it began; brief recoveries do not reset this
 * @param text the problem and its remedy
 */
public record Alarm(Condition condition, String subject, Instant raisedAt, String text) {

  /** Returns the alarm as a JSON object. */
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
