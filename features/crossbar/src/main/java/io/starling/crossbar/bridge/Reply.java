package io.starling.crossbar.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.CallOutcome;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A response in Crossbar.io's format. */
@SuppressWarnings("ArrayRecordComponent") // A reply is sent once, and never compared.
record Reply(Outcome outcome, int status, byte[] body) {

  /** How a request ended, for the metric. The status does not show it: WAMP errors have 200. */
  enum Outcome {
    /** The call or publication succeeded. */
    OK,
    /** The router or the callee returned a WAMP error. */
    ERROR,
    /** The request was malformed or not permitted. */
    REFUSED,
    /** The node could not process the request. */
    FAILED
  }

  /** Returns the response to a call or publication. */
  static Reply of(EndpointSettings endpoint, CallOutcome outcome, LongConsumer memory) {
    boolean isWebhook = endpoint.type() == EndpointSettings.Type.WEBHOOK;
    if (outcome instanceof CallOutcome.Failure failure) {
      return isWebhook
          ? new Reply(Outcome.ERROR, 500, endpoint.errorResponse().getBytes(UTF_8))
          : new Reply(
              Outcome.ERROR,
              200,
              Json.write(error(failure.error().text(), failure.args(), failure.kwargs()), memory));
    }
    return switch (endpoint.type()) {
      case WEBHOOK -> new Reply(Outcome.OK, 202, endpoint.successResponse().getBytes(UTF_8));
      case CALLER -> new Reply(Outcome.OK, 200, Json.write(result(outcome), memory));
      case PUBLISHER -> {
        Object id = Collections.singletonMap("id", outcome.kwargs().get("publication_id"));
        yield new Reply(Outcome.OK, 200, Json.write(id).getBytes(UTF_8));
      }
    };
  }

  /** Returns the response to a request that the bridge itself refuses or fails. */
  static Reply of(ApiError error) {
    String text = String.valueOf(error.getMessage());
    Map<String, Object> body = error(text, List.of(), Map.of());
    body.put("code", error.code());
    body.put("message", text);
    return new Reply(
        error.status() < 500 ? Outcome.REFUSED : Outcome.FAILED,
        error.status(),
        Json.write(body).getBytes(UTF_8));
  }

  /** Empty parts are omitted, but a result without any value is the single argument null. */
  private static Map<String, Object> result(CallOutcome result) {
    Map<String, Object> body = new LinkedHashMap<>();
    if (!result.args().isEmpty()) {
      body.put("args", result.args());
    }
    if (!result.kwargs().isEmpty()) {
      body.put("kwargs", result.kwargs());
    }
    return body.isEmpty() ? Map.of("args", Collections.singletonList(null)) : body;
  }

  private static Map<String, Object> error(
      String error, List<@Nullable Object> args, Map<String, @Nullable Object> kwargs) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("error", error);
    body.put("args", args);
    body.put("kwargs", kwargs);
    return body;
  }
}
