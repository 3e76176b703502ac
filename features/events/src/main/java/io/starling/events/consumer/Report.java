package io.starling.events.consumer;

import io.starling.documents.json.Json;
import io.starling.router.history.api.Place;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node writes of a consumer that it drives, for itself after a restart and for the node that
 * drives it next.
 *
 * @param consumer its name
 * @param node the name of the node
 * @param made of the {@link Definition}
 * @param hasLeft whether the node drives it no more
 * @param acknowledged what is done
 * @param state how it goes
 */
record Report(
    String consumer,
    String node,
    long made,
    boolean hasLeft,
    Acknowledged acknowledged,
    State state) {

  static final String KIND = "consumer-report";

  /**
   * How a consumer goes.
   *
   * @param behindSince when the oldest event was published that is not done, in milliseconds since
   *     1970; 0 when all are done
   * @param missed the events that the consumer has lost
   * @param waits for what it waits; null when it goes on
   * @param lastError why an event failed last; null when none did
   */
  record State(
      long behindSince, Missed missed, @Nullable String waits, @Nullable String lastError) {

    static final State NEW = new State(0, Missed.NONE, null, null);

    /** Limits the strings, so that a report always fits in the store. */
    State {
      waits = ErrorText.shortenOrNull(waits);
      lastError = ErrorText.shortenOrNull(lastError);
    }

    /** Returns whether nothing in this state can raise an alarm. */
    boolean isResting() {
      return behindSince == 0 && waits == null && !missed.isRecent(System.currentTimeMillis());
    }

    State withMissed(Missed counts) {
      return new State(behindSince, counts, waits, lastError);
    }

    State failed(String error) {
      return new State(behindSince, missed, waits, error);
    }

    State waiting(@Nullable String reason) {
      return new State(behindSince, missed, reason, lastError);
    }
  }

  static String id(String consumer, String node) {
    return consumer + " " + node;
  }

  Entry entry(Uri realm) {
    Map<String, @Nullable Object> form = new LinkedHashMap<>();
    form.put("consumer", consumer);
    form.put("node", node);
    form.put("made", made);
    form.put("left", hasLeft);
    form.put("read", acknowledged.read().text());
    List<Object> open = new ArrayList<>();
    acknowledged.open().forEach((sequence, numbers) -> open.add(List.of(sequence, numbers)));
    form.put("open", open);
    form.put("retries", writeRetries(acknowledged.retries()));
    form.put("behind_since", state.behindSince);
    state.missed.writeTo(form);
    form.put("waits", state.waits);
    form.put("last_error", state.lastError);
    return new Entry(realm, KIND, id(consumer, node), Json.write(form), null);
  }

  /**
   * Reads what {@link #entry} has written.
   *
   * @throws IllegalArgumentException when this version does not understand it
   */
  static Report of(Entry entry) {
    Map<?, ?> form = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    Place read = Place.of(String.valueOf(form.get("read")));
    if (read == null) {
      throw new IllegalArgumentException("no place of a consumer: " + form.get("read"));
    }
    TreeMap<Long, SortedSet<Long>> open = new TreeMap<>();
    for (Object each : (List<?>) Objects.requireNonNull(form.get("open"))) {
      List<?> sequence = (List<?>) each;
      TreeSet<Long> numbers = new TreeSet<>();
      ((List<?>) sequence.get(1)).forEach(number -> numbers.add((Long) number));
      open.put((Long) sequence.get(0), numbers);
    }
    return new Report(
        String.valueOf(form.get("consumer")),
        String.valueOf(form.get("node")),
        number(form, "made"),
        Boolean.TRUE.equals(form.get("left")),
        new Acknowledged(read, open, readRetries(form.get("retries"))),
        new State(
            number(form, "behind_since"),
            Missed.read(form),
            (String) form.get("waits"),
            (String) form.get("last_error")));
  }

  private static List<Object> writeRetries(Map<EventNumber, Retry> retries) {
    List<Object> rows = new ArrayList<>();
    retries.forEach(
        (event, retry) ->
            rows.add(
                List.of(
                    event.sequence(),
                    event.number(),
                    retry.attempts(),
                    retry.dueMillis(),
                    retry.isIsolated())));
    return rows;
  }

  /** Reports from older nodes have no retries. */
  private static Map<EventNumber, Retry> readRetries(@Nullable Object written) {
    Map<EventNumber, Retry> retries = new HashMap<>();
    for (Object each : written instanceof List<?> rows ? rows : List.of()) {
      List<?> row = (List<?>) each;
      retries.put(
          new EventNumber((Long) row.get(0), (Long) row.get(1)),
          new Retry(((Long) row.get(2)).intValue(), (Long) row.get(3), (Boolean) row.get(4)));
    }
    return retries;
  }

  private static long number(Map<?, ?> form, String name) {
    return (Long) Objects.requireNonNull(form.get(name));
  }
}
