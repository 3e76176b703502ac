package io.starling.administration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Names who has published what other nodes deliver: these nodes do not know it, but the one of the
 * publisher says to which nodes an event went. Events wait for that for one turn.
 *
 * <p>Threads: belongs to one trace.
 */
final class Publishers {

  private static final int KNOWN_MAX = 10_000;

  private final SequencedMap<Object, @Nullable Object> known = new LinkedHashMap<>();
  private List<Map<String, @Nullable Object>> waiting = List.of();

  /** Returns the messages that can be told now: these, and those that have waited. */
  List<Map<String, @Nullable Object>> name(List<Map<String, @Nullable Object>> messages) {
    for (Map<String, @Nullable Object> message : messages) {
      Object publication = message.get("publication");
      // Other events from a publisher show only that somebody gets them who is traced.
      if ("forwarded".equals(message.get("outcome")) && publication != null) {
        known.putLast(publication, message.get("from"));
        if (known.size() > KNOWN_MAX) {
          known.pollFirstEntry();
        }
      }
    }
    List<Map<String, @Nullable Object>> told = new ArrayList<>();
    for (Map<String, @Nullable Object> late : waiting) {
      // Whoever is traced has nothing to do with it, or their node would have told.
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
