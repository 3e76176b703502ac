package io.starling.gateway.endpoint;

import io.starling.kit.endpoint.ErrorStatus;
import io.starling.router.port.RefusalKind;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps WAMP errors to HTTP statuses.
 *
 * @param byError statuses by error URI
 */
public record StatusCodes(Map<?, ?> byError) {

  /** The error message for an invalid status. */
  public static final String FAULT = "status_code must be a number from 200 to 599";

  private static final int ACCEPTED = 202;
  private static final int UNAVAILABLE = 503;
  private static final Pattern TEXT = Pattern.compile("[0-9]{3}");
  private static final int FIRST = 200;
  private static final int LAST = 599;

  /** Returns the status of an error. */
  public int of(String error) {
    return orElse(byError.get(error), ErrorStatus.ofGateway(error));
  }

  /** Returns the status of a publication's error. A sender treats any 2xx as stored. */
  public int ofPublication(String error, Map<String, ?> kwargs) {
    return switch (RefusalKind.of(error, kwargs)) {
      case KAFKA_DEFERRED, KAFKA_FAILED -> orElse(byError.get(error), ACCEPTED);
      case UNSTORED -> orElse(byError.get(error), UNAVAILABLE);
      default -> of(error);
    };
  }

  /** Parses a status from 200 to 599, or returns the fallback. */
  static int orElse(@Nullable Object value, int otherwise) {
    long status =
        switch (value) {
          case Number number -> number.longValue();
          case String text when TEXT.matcher(text).matches() -> Long.parseLong(text);
          case null, default -> 0;
        };
    return status >= FIRST && status <= LAST ? (int) status : otherwise;
  }

  /** Returns whether a value is a valid response status. */
  public static boolean isStatus(@Nullable Object value) {
    return orElse(value, 0) != 0;
  }
}
