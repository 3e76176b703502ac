package io.starling.events.consumer.progress;

import io.starling.documents.json.Json;
import io.starling.kit.assignment.Claim;
import io.starling.kit.attempt.ErrorText;
import io.starling.router.history.api.Place;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress that a consumer's owner saves, for its own restart and for the next owner.
 *
 * @param consumer its name
 * @param node the name of the node
 * @param made see {@code Definition.made}
 * @param epoch of the node's lease; 0 if the stored report has none
 * @param hasLeft whether the node has stopped running it
 * @param acknowledged the processed events
 * @param letters the progress in the dead-letter topic; null without such a topic
 * @param retryRequest the latest {@code Decisions.retryRequest} that has taken effect
 */
public record Report(
    String consumer,
    String node,
    long made,
    long epoch,
    boolean hasLeft,
    Acknowledged acknowledged,
    @Nullable Letters letters,
    State state,
    Backlog backlog,
    long retryRequest) {

  public static final String KIND = "consumer-report";

  /**
   * A consumer's status.
   *
   * @param behindSince when the oldest unprocessed event was published, in milliseconds since 1970;
   *     0 if there is none
   * @param carriedExpired the stored key {@code missed}: expired events that the consumer's losses
   *     do not include. It never rises, and each report passes it on
   * @param waits why it is blocked; null if it is not
   * @param lastError the error of the last failed event; null if none has failed
   * @param lastErrorMillis when that was, in milliseconds since 1970; 0 if unknown
   */
  public record State(
      long behindSince,
      long carriedExpired,
      @Nullable String waits,
      @Nullable String lastError,
      long lastErrorMillis,
      Activity activity) {

    public static final State NEW = new State(0, 0, null, null, 0, Activity.NONE);

    /** Limits the strings, so that a report always fits in the store. */
    public State {
      waits = ErrorText.shortenOrNull(waits);
      lastError = ErrorText.shortenOrNull(lastError);
    }

    public State waiting(@Nullable String reason) {
      return new State(behindSince, carriedExpired, reason, lastError, lastErrorMillis, activity);
    }

    public State withoutOpenEvents() {
      return new State(0, carriedExpired, waits, lastError, lastErrorMillis, activity);
    }
  }

  public static String id(String consumer, String node) {
    return consumer + " " + node;
  }

  /** Returns whether nothing in this report can raise an alarm. */
  public boolean isResting() {
    return state.behindSince == 0
        && state.waits == null
        && backlog.unread() == 0
        && (letters == null || letters.dead().open().isEmpty());
  }

  public Claim<Report> claim() {
    return new Claim<>(node, epoch, hasLeft, null);
  }

  public Entry entry(Uri realm) {
    Map<String, @Nullable Object> form = new LinkedHashMap<>();
    form.put("consumer", consumer);
    form.put("node", node);
    form.put("made", made);
    form.put("epoch", epoch);
    form.put("left", hasLeft);
    writeProgress(form);
    form.put("behind_since", state.behindSince);
    form.put("missed", state.carriedExpired);
    form.put("waits", state.waits);
    form.put("last_error", state.lastError);
    form.put("last_error_at", state.lastErrorMillis);
    form.put("activity", state.activity.write());
    form.put("backlog", backlog.write());
    form.put("letters", letters == null ? null : letters.write());
    form.put("retry_request", retryRequest);
    return new Entry(realm, KIND, id(consumer, node), Json.write(form), null);
  }

  /**
   * Parses an {@link #entry}.
   *
   * @throws IllegalArgumentException when this version does not understand it
   */
  public static Report of(Entry entry) {
    Map<?, ?> form = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    return new Report(
        String.valueOf(form.get("consumer")),
        String.valueOf(form.get("node")),
        number(form, "made"),
        form.get("epoch") instanceof Long epoch ? epoch : 0,
        Boolean.TRUE.equals(form.get("left")),
        readProgress(form),
        Letters.read(form.get("letters")),
        new State(
            number(form, "behind_since"),
            number(form, "missed"),
            (String) form.get("waits"),
            (String) form.get("last_error"),
            form.get("last_error_at") instanceof Long millis ? millis : 0,
            Activity.read(form.get("activity"))),
        Backlog.read(form.get("backlog")),
        form.get("retry_request") instanceof Long request ? request : 0);
  }

  /** Without open events, the position is enough, and needs no compression. */
  private void writeProgress(Map<String, @Nullable Object> form) {
    if (acknowledged.open().isEmpty()) {
      form.put("read", acknowledged.read().text());
      form.put("open", List.of());
    } else {
      form.put("progress", acknowledged.toBlob());
    }
  }

  /** A report without {@code progress} lists its open events by sequence. */
  private static Acknowledged readProgress(Map<?, ?> form) {
    if (form.get("progress") instanceof String packed) {
      return Acknowledged.ofBlob(packed);
    }
    Place read = Place.of(String.valueOf(form.get("read")));
    if (read == null) {
      throw new IllegalArgumentException("invalid consumer position: " + form.get("read"));
    }
    EventSet open = new EventSet();
    for (Object each : (List<?>) Objects.requireNonNull(form.get("open"))) {
      List<?> sequence = (List<?>) each;
      for (Object number : (List<?>) sequence.get(1)) {
        open.add(new EventNumber((Long) sequence.get(0), (Long) number));
      }
    }
    return new Acknowledged(read, open);
  }

  private static long number(Map<?, ?> form, String name) {
    return (Long) Objects.requireNonNull(form.get(name));
  }
}
