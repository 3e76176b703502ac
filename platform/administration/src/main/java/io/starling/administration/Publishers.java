package io.starling.administration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the publisher of traced events that were stored, or that other nodes deliver. Only the
 * publisher's node knows the publisher, and reports it with each PUBLISH and each forwarded event.
 * An event waits one polling round for that report.
 *
 * <p>Threads: belongs to one trace.
 */
final class Publishers {

  private static final int KNOWN_MAX = 10_000;

  private final SequencedMap<Object, @Nullable Object> known = new LinkedHashMap<>();
  private List<Map<String, @Nullable Object>> waiting = List.of();

  /** Returns the messages that are ready, including those held from the last round. */
  List<Map<String, @Nullable Object>> name(List<Map<String, @Nullable Object>> messages) {
    for (Map<String, @Nullable Object> message : messages) {
      Object publication = message.get("publication");
      // Other lines show only that a receiver is traced, not the publisher.
      if (publication != null
          && ("PUBLISH".equals(message.get("type"))
              || "forwarded".equals(message.get("outcome")))) {
        known.putLast(publication, message.get("from"));
        if (known.size() > KNOWN_MAX) {
          known.pollFirstEntry();
        }
      }
    }
    List<Map<String, @Nullable Object>> told = new ArrayList<>();
    for (Map<String, @Nullable Object> late : waiting) {
      // An unsure event without a report has no traced publisher, so it is dropped.
      if (isNamed(late) || !Boolean.TRUE.equals(late.get("unsure"))) {
        told.add(late);
      }
    }
    waiting = new ArrayList<>();
    for (Map<String, @Nullable Object> message : messages) {
      (isNamed(message) ? told : waiting).add(message);
    }
    told.forEach(message -> message.remove("unsure"));
    return told;
  }

  private boolean isNamed(Map<String, @Nullable Object> message) {
    Object publication = message.get("publication");
    if (message.get("from") == null && publication != null) {
      message.computeIfAbsent("from", _ -> known.get(publication));
      return message.get("from") != null;
    }
    return true;
  }
}
