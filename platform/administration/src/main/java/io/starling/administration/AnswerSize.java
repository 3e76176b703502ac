package io.starling.administration;

import io.starling.router.port.ServiceCall;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Detects responses that exceed the caller's size limit. */
final class AnswerSize {

  private final ServiceCall call;
  private long collected;

  AnswerSize(ServiceCall call) {
    this.call = call;
  }

  /** Returns an error message if a response is too large in every format, otherwise null. */
  static @Nullable String excess(@Nullable Object answer, ServiceCall call) {
    return least(answer) <= call.answerSizeMax() ? null : excess(call);
  }

  private static String excess(ServiceCall call) {
    return "the result exceeds your limit of "
        + call.answerSizeMax()
        + " bytes: request it in pages, with the keywords 'limit' and 'after'";
  }

  /**
   * Adds an item's size to the total, so that collecting stops soon after the caller's limit.
   *
   * @throws AdminException if the total exceeds the limit
   */
  <T> T counted(T item) {
    collected += least(item);
    if (collected > call.answerSizeMax()) {
      throw new AdminException(AdminException.TOO_LONG, excess(call));
    }
    return item;
  }

  /** Returns a lower bound on a value's size in any format. */
  private static long least(@Nullable Object value) {
    return switch (value) {
      case String text -> 1L + text.length();
      case Collection<?> list -> {
        long sum = 1;
        for (Object item : list) {
          sum += least(item);
        }
        yield sum;
      }
      case Map<?, ?> map -> {
        long sum = 1;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          sum += least(entry.getKey()) + least(entry.getValue());
        }
        yield sum;
      }
      case null, default -> 1;
    };
  }
}
