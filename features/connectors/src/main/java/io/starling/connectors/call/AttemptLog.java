package io.starling.connectors.call;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The recent attempts of one webhook on this node. Successes never push out the latest failures,
 * which an operator may look for long after the receiver has recovered.
 *
 * <p>Thread-safe. The log outlives edits of the webhook, and is lost when the node stops.
 */
public final class AttemptLog {

  /** The number of attempts that a log keeps. */
  public static final int SIZE = 20;

  /** The characters that are kept of a response, and of an error. */
  static final int TEXT_MAX = 200;

  /** The size of a full log whose responses are ASCII. */
  public static final long BYTES = SIZE * (2L * TEXT_MAX + 100);

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\s]++");

  /** The shape of {@link Attempt#row}, to which a list adds the node. */
  public static final String ATTEMPT_SHAPE =
      """
      WebhookAttempt {
        time: instant, id: string, attempt: integer, status?: integer | null,
        duration_ms: integer, error?: string | null, response: string, node?: string
      }
      """;

  /**
   * One request of a webhook.
   *
   * @param id the header {@code webhook-id}
   * @param number counts the attempts of one event, from 1
   * @param status 0 if there was no response
   * @param error null if the event was delivered
   * @param response the start of the body, without secrets
   */
  public record Attempt(
      long startMillis,
      String id,
      long number,
      int status,
      long millis,
      @Nullable String error,
      String response) {

    /** Shortens the strings, and makes them safe for a terminal. */
    public Attempt {
      error = error == null ? null : excerpt(error);
      response = excerpt(response);
    }

    /** Returns the attempt as administrators see it. */
    public Map<String, @Nullable Object> row() {
      Map<String, @Nullable Object> row = new LinkedHashMap<>();
      row.put("time", Instant.ofEpochMilli(startMillis).toString());
      row.put("id", id);
      row.put("attempt", number);
      row.put("status", status == 0 ? null : (long) status);
      row.put("duration_ms", millis);
      row.put("error", error);
      row.put("response", response);
      return row;
    }
  }

  private final List<Attempt> attempts = new ArrayList<>(0);
  private final Map<String, Consumer<Attempt>> watchers = new HashMap<>(0);

  /** Creates an empty log. */
  public AttemptLog() {}

  private static String excerpt(String text) {
    String line = UNPRINTABLE.matcher(text).replaceAll(" ").strip();
    return line.codePointCount(0, line.length()) <= TEXT_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(0, TEXT_MAX)) + "...";
  }

  synchronized void add(Attempt attempt) {
    attempts.add(attempt);
    if (attempts.size() > SIZE) {
      List<Attempt> successes = attempts.stream().filter(it -> it.error == null).toList();
      attempts.remove(successes.size() > SIZE / 2 ? successes.getFirst() : attempts.getFirst());
    }
    watchers.getOrDefault(attempt.id, _ -> {}).accept(attempt);
  }

  /** Returns the attempts, oldest first. */
  public synchronized List<Attempt> recent() {
    return List.copyOf(attempts);
  }

  /** Passes the attempts with an id to a watcher, until {@link #unwatch}. */
  public synchronized void watch(String id, Consumer<Attempt> watcher) {
    watchers.put(id, watcher);
  }

  /** Undoes {@link #watch}. */
  public synchronized void unwatch(String id) {
    watchers.remove(id);
  }
}
