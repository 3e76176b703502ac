package io.starling.tasks.run;

import io.starling.router.port.TaskUris;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link Request}.
 *
 * @param error null for success
 * @param value the error's message, or the result. A map's key {@link #PAYLOAD} holds {@link
 *     Payloads}
 */
public record Reply(@Nullable Uri error, Object value) {

  /** Stands for the keys {@code args} and {@code kwargs}. */
  public static final String PAYLOAD = "payload";

  /** Does not reveal whether the task exists. */
  public static final Reply NO_SUCH_TASK =
      new Reply(
          TaskUris.NO_SUCH_TASK,
          "the task does not exist, has expired, or belongs to another user");

  /** The request can be repeated, possibly on another node. */
  public static final Reply NO_RUNNER =
      new Reply(
          WampUris.UNAVAILABLE, "no node can serve this realm's tasks at the moment; try again");

  /** The request must be repeated with room for a large reply. */
  static final Reply TOO_LARGE = new Reply(WampUris.UNAVAILABLE, "the reply is large");

  public static Reply of(Object result) {
    return new Reply(null, result);
  }

  /** Returns the reply of a realm that has no tasks. */
  public static Reply withoutTasks(Request request) {
    return switch (request) {
      case Request.Start _ -> NO_RUNNER;
      case Request.Search _ -> of(TaskViews.listPage(List.of(), null));
      case Request.Repair repair -> BulkRepair.result(repair.remedy(), 0, Map.of(), null);
      case Request.Summary _ -> of(List.of());
      default -> NO_SUCH_TASK;
    };
  }

  List<?> toValues() {
    return List.of(error == null ? "" : error.text(), value);
  }

  static Reply from(List<?> values) {
    if (values.isEmpty()) {
      return NO_RUNNER;
    }
    String error = (String) values.getFirst();
    return new Reply(error.isEmpty() ? null : Uri.of(error), values.get(1));
  }
}
