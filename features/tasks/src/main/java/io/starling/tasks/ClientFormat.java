package io.starling.tasks;

import io.starling.administration.TimeRange;
import io.starling.router.port.ServiceCall;
import io.starling.settings.Durations;
import io.starling.settings.TextForm;
import io.starling.tasks.run.Reply;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.Selection;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Payloads;
import io.starling.tasks.state.Phase;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the keyword arguments of the task procedures, and writes their results. */
final class ClientFormat {

  private static final int TEXT_MAX = 1024;
  private static final int LIMIT_DEFAULT = 100;
  private static final int LIMIT_MAX = 1000;

  private ClientFormat() {}

  static void requireKeywords(ServiceCall call, String... known) {
    if (!List.of(known).containsAll(call.kwargs().keySet())) {
      throw new IllegalArgumentException(
          known.length == 0
              ? "this procedure takes no keyword arguments"
              : "unknown keyword; known here: " + String.join(", ", known));
    }
  }

  /** Returns an empty string for a missing keyword. */
  static String text(ServiceCall call, String keyword) {
    return switch (call.kwargs().get(keyword)) {
      case null -> "";
      case String text when text.length() <= TEXT_MAX -> text;
      default ->
          throw new IllegalArgumentException(
              keyword + ": expected a string of at most " + TEXT_MAX + " characters");
    };
  }

  static long number(ServiceCall call, String keyword, long fallback, long min, long max) {
    return switch (call.kwargs().get(keyword)) {
      case null -> fallback;
      case Number number when number.doubleValue() >= min && number.doubleValue() <= max ->
          number.longValue();
      default ->
          throw new IllegalArgumentException(
              keyword + ": expected a number from " + min + " to " + max);
    };
  }

  /** Returns a duration in milliseconds, which is also the unit of a bare number. */
  static long millis(ServiceCall call, String keyword, long fallback, Duration max) {
    Object value = call.kwargs().get(keyword);
    return value == null
        ? fallback
        : Durations.of(value, ChronoUnit.MILLIS)
            .filter(time -> time.compareTo(max) <= 0)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        keyword
                            + ": expected a duration such as 5s, of at most "
                            + TextForm.format(max)))
            .toMillis();
  }

  /** Reads the keywords {@code procedure}, {@code state} and {@code owner}. */
  static Selection selection(ServiceCall call) {
    String state = text(call, "state");
    return new Selection(
        text(call, "procedure"),
        state.isEmpty() ? "" : Phase.of(state).label(),
        text(call, "owner"),
        TimeRange.ALL,
        false);
  }

  static Request.Search search(ServiceCall call, Caller caller, Selection selection) {
    return new Request.Search(
        caller,
        selection,
        (int) number(call, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX),
        text(call, "after"));
  }

  /**
   * Replaces each {@link Reply#PAYLOAD} by {@code args} and {@code kwargs}, without parsing them.
   */
  static @Nullable Object expand(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(ClientFormat::expand).toList();
    }
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    Map<Object, @Nullable Object> expanded = new LinkedHashMap<>();
    map.forEach(
        (key, member) -> {
          if (key.equals(Reply.PAYLOAD)) {
            Payload payload = Payloads.unpack((byte[]) member);
            expanded.put("args", EncodedValue.of(payload, Part.ARGS));
            expanded.put("kwargs", EncodedValue.of(payload, Part.KWARGS));
          } else {
            expanded.put(key, expand(member));
          }
        });
    return expanded;
  }

  static void answer(ServiceCall call, Reply reply) {
    if (reply.error() == null) {
      call.result(Collections.singletonList(expand(reply.value())));
    } else {
      call.error(reply.error(), reply.value().toString());
    }
  }
}
