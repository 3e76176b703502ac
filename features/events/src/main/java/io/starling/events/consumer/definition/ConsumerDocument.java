package io.starling.events.consumer.definition;

import io.starling.kit.attempt.AttemptRules;
import io.starling.kit.attempt.RetrySchedule;
import io.starling.router.history.api.Start;
import io.starling.router.port.UriPatterns;
import io.starling.security.authorization.ByName;
import io.starling.settings.ConfigException;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The keys of a consumer. */
@DocumentKeys(digits = true)
public record ConsumerDocument(
    @Key(
            pattern = "[\\w.-]{1,100}",
            expected = "1 to 100 letters, digits, '.', '_' or '-'",
            doc = "Name of the consumer, unique in the realm.")
        String name,
    @Key(doc = "Topic or pattern. It needs a durable history.") Uri topic,
    @Key(fallback = "exact", doc = "How `topic` is matched.") MatchPolicy match,
    @Key(doc = "Procedure that is called with each event.") Uri procedure,
    @Key(
            fallback = "now",
            doc =
                "Where a new consumer starts: `now`, `earliest`, after a publication id, or at a"
                    + " time such as `2026-11-20T10:30:00Z`.")
        String start,
    @Key(
            fallback = "0",
            min = "1",
            max = "1000",
            zero = "1, or 100 with `key`",
            doc = "Maximum number of events in flight.")
        int window,
    @Key(
            unset = "none",
            doc =
                "Expression such as `{{event.kwargs.customer}}`. Events with the same value are"
                    + " processed in order, others concurrently.")
        @Nullable String key,
    @Key(
            fallback = "30s",
            min = "1s",
            max = "1d",
            doc = "Time limit for one call. A call that times out is a failed attempt.")
        Duration timeout,
    @Key(
            fallback = "0",
            min = "1",
            max = "1000000",
            zero = "unlimited, or 10 with `dead_letter`",
            doc = "Number of attempts before an event goes to `dead_letter`.")
        int attempts,
    @Key(
            unset = "`{initial: 200ms, factor: 2, max: 1m}`",
            verbatim = true,
            as = RetrySchedule.Exponential.class,
            doc =
                "Delays between attempts: a list such as `[1s, 1m, 1h]`, or `initial`, `factor`"
                    + " and `max`.")
        @Nullable Object backoff,
    @Key(
            unset = "none",
            min = "1ms",
            max = "366d",
            doc = "Time for which each event is held after its publication.")
        @Nullable Duration delay,
    @Key(
            unset = "none",
            doc = "Expression such as `{{event.kwargs.due}}`. An event is held until that time.")
        @Nullable String notBefore,
    @Key(
            unset = "none",
            doc = "Topic for events that have used all their attempts. It needs a durable history.")
        @Nullable Uri deadLetter,
    @Key(
            unset = "none",
            doc =
                "Keyword argument in which the procedure receives the event's `publication`,"
                    + " `topic`, `time`, `attempt` and `x_id`.")
        @Nullable String detailsArg) {

  private static final Schema<ConsumerDocument> SCHEMA = Schema.of(ConsumerDocument.class);

  /** RFC 3339 allows a space between date and time. */
  private static final Pattern DATE_AND_SPACE = Pattern.compile("^(\\d{4}-\\d\\d-\\d\\d) +(?=\\d)");

  private static final int WINDOW_WITH_KEY = 100;
  private static final int ATTEMPTS = 10;

  /** The limit for all settings together, in bytes. Every node keeps them in memory. */
  private static final int SIZE_MAX = 2048;

  /** Puts in what is usual. */
  public ConsumerDocument {
    window = window == 0 ? key == null ? 1 : WINDOW_WITH_KEY : window;
    attempts = attempts == 0 && deadLetter != null ? ATTEMPTS : attempts;
    start = DATE_AND_SPACE.matcher(start.strip()).replaceFirst("$1T");
    try {
      backoff = backoff == null ? null : RetrySchedule.of(backoff).write();
    } catch (IllegalArgumentException wrong) {
      throw ConfigException.of("backoff", String.valueOf(wrong.getMessage()));
    }
  }

  /** Reports the errors that the declarations cannot express. */
  public void check(Location at) {
    at.require(
        topic.isValid(match.rule(false)),
        "topic",
        String.valueOf(UriPatterns.mistake(match, topic)));
    requireOfClients(at, "procedure", procedure);
    at.require(Start.of(start) != null, "start", Start.FORMS + "; found " + start);
    if (deadLetter != null) {
      requireOfClients(at, "dead_letter", deadLetter);
    }
    at.require(
        attempts == 0 || deadLetter != null,
        "attempts",
        "needs dead_letter, the topic for events that have used all attempts");
    EventExpression _ = keyExpression();
    EventExpression _ = notBeforeExpression();
  }

  /** Compiles {@code key}; null if it is not set. */
  public @Nullable EventExpression keyExpression() {
    return key == null ? null : new EventExpression("key", key);
  }

  /** Compiles {@code not_before}; null if it is not set. */
  public @Nullable EventExpression notBeforeExpression() {
    return notBefore == null ? null : new EventExpression("not_before", notBefore);
  }

  /** Returns the delays between attempts. */
  public Backoff schedule() {
    return (backoff == null ? RetrySchedule.DEFAULT : RetrySchedule.of(backoff)).backoff();
  }

  /** Returns the rules for failed attempts. */
  public AttemptRules rules() {
    return new AttemptRules(
        attempts == 0 ? AttemptRules.UNLIMITED : attempts, schedule(), true, true);
  }

  /**
   * Returns a setting that works but cannot be what its author meant, with the correction; null if
   * there is none. New documents with a mistake are refused. Stored ones run and raise an alarm.
   */
  public @Nullable String mistake() {
    String mistake = excessSize();
    if (mistake == null) {
      mistake = mistake("topic", match, topic);
    }
    if (mistake == null) {
      mistake = mistake("procedure", MatchPolicy.EXACT, procedure);
    }
    if (mistake == null && deadLetter != null) {
      mistake = mistake("dead_letter", MatchPolicy.EXACT, deadLetter);
    }
    if (mistake == null && key != null) {
      mistake = constant("key", key, "event.kwargs.customer");
    }
    if (mistake == null && notBefore != null) {
      mistake = constant("not_before", notBefore, "event.kwargs.due");
    }
    return mistake;
  }

  private static @Nullable String constant(String field, String expression, String example) {
    if (!new EventExpression(field, expression).isConstant()) {
      return null;
    }
    return field
        + ": '"
        + expression
        + "' is the same for every event; write an expression in braces, such as {{"
        + (expression.startsWith("event.") ? expression : example)
        + "}}";
  }

  private static @Nullable String mistake(String field, MatchPolicy match, Uri uri) {
    String mistake = UriPatterns.mistake(match, uri);
    if (mistake == null) {
      return null;
    }
    return field.equals("topic")
        ? field + ": " + mistake
        : field + ": '" + uri + "' must be one URI, without '*'";
  }

  /** Returns an error that names the longest setting if the document is too large, or null. */
  public @Nullable String excessSize() {
    Map<String, Integer> sizes = new LinkedHashMap<>();
    write().forEach((field, value) -> sizes.put(field, sizeOf(value)));
    int total = sizes.values().stream().mapToInt(Integer::intValue).sum();
    if (total <= SIZE_MAX) {
      return null;
    }
    String longest = Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey();
    return longest
        + ": too long; the consumer's settings have "
        + total
        + " bytes, and the limit is "
        + SIZE_MAX;
  }

  private static int sizeOf(@Nullable Object value) {
    return value == null ? 0 : value.toString().getBytes(StandardCharsets.UTF_8).length;
  }

  /** Returns the parsed {@code start}. */
  public Start firstEvent() {
    return Objects.requireNonNull(Start.of(start));
  }

  /**
   * Reads a new consumer's document. A null value or an empty string stands for the default.
   *
   * @throws IllegalArgumentException if the document is invalid
   */
  public static ConsumerDocument of(Map<String, @Nullable Object> fields) {
    return read(given(fields));
  }

  /** Returns the fields that are set. Commands pass any single value for a string. */
  public static Map<String, Object> given(Map<String, @Nullable Object> fields) {
    Map<String, Object> given = new LinkedHashMap<>();
    fields.forEach(
        (field, value) -> {
          if (value != null && isSet(value)) {
            given.put(
                field,
                value instanceof Number || value instanceof Boolean ? value.toString() : value);
          }
        });
    return given;
  }

  /**
   * Returns the document with some fields changed, or reset as in {@link #of}. Defaults that depend
   * on a changed field follow it: without that, removing {@code key} would leave 100 unordered
   * calls in flight.
   */
  public ConsumerDocument with(Map<String, @Nullable Object> changes) {
    Map<String, @Nullable Object> fields = write();
    if (isSet(changes.getOrDefault("key", key)) != isSet(key)
        && window == (key == null ? 1 : WINDOW_WITH_KEY)) {
      fields.remove("window");
    }
    if (!isSet(changes.getOrDefault("dead_letter", deadLetter))) {
      fields.remove("attempts");
    }
    fields.putAll(changes);
    return of(fields);
  }

  private static boolean isSet(@Nullable Object value) {
    return value != null && !value.equals("");
  }

  /** The router judges who calls its own procedures, and here it would be itself. */
  private static void requireOfClients(Location at, String name, Uri uri) {
    at.require(uri.isValid(UriRule.LOOSE), name, "not a URI: " + uri);
    if (uri.isInNamespace("wamp") || ByName.ADMINISTRATION.stream().anyMatch(uri::isInNamespace)) {
      at.error(name, uri + " is reserved for the router");
    }
  }

  /**
   * Reads a document.
   *
   * @throws IllegalArgumentException when something in it cannot be
   */
  public static ConsumerDocument read(Map<String, ?> document) {
    Location at = Binder.throwing().locate(document);
    ConsumerDocument read = at.bind(ConsumerDocument.class);
    read.check(at);
    return read;
  }

  /** Returns all keys; those that are not set are null. */
  public Map<String, @Nullable Object> write() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    SCHEMA.names().forEach(field -> document.put(field, null));
    document.putAll(Spelling.export(this));
    return document;
  }
}
