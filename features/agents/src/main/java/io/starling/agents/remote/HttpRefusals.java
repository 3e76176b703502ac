package io.starling.agents.remote;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.agents.rpc.RpcException;
import io.starling.documents.json.Json;
import io.starling.kit.http.Upstreams;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.RetryAfter;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/** Interprets an MCP server's non-2xx HTTP responses. */
final class HttpRefusals {

  private static final int TEXT_MAX = 200;
  private static final int NOT_IMPLEMENTED = 501;

  /** Other redirects, such as to a login page, do not mean that the server has moved. */
  private static final Set<Integer> MOVED = Set.of(301, 307, 308);

  /** A redirect to another path. */
  static final class Moved extends ServerFailure {
    private static final long serialVersionUID = 1;

    private final String location;

    Moved(String location) {
      super(WampUris.UNAVAILABLE, "the server redirected the request to another path");
      this.location = location;
    }

    String location() {
      return location;
    }
  }

  private HttpRefusals() {}

  /**
   * Returns the JSON-RPC error message in a response body.
   *
   * @param memory is charged for the parsed body
   * @throws RpcException with code 0 if the body has no such message
   * @throws ServerFailure if the server did not process the request, or has failed
   */
  static Map<?, ?> message(Upstreams.Response response, String body, LongConsumer memory) {
    int status = response.status();
    String location = response.headers().get(HttpHeaderNames.LOCATION);
    if (MOVED.contains(status) && location != null) {
      throw new Moved(location);
    }
    switch (status) {
      case 401 -> throw new ServerFailure.Unauthorized();
      case 403 -> throw ServerFailure.away("the server denies access to this node (403)");
      case 409, 429, 503 ->
          throw new ServerFailure.Busy(
              "the server is busy (" + status + ")",
              RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now()));
      default -> {}
    }
    try {
      if (Json.read(body, memory) instanceof Map<?, ?> message
          && message.get("error") instanceof Map) {
        return message;
      }
    } catch (ValueMemory.Refusal full) {
      throw ServerResponse.tooLarge(full);
    } catch (IllegalArgumentException | ProtocolViolation other) {
      // Not JSON, for example an HTML page.
    }
    String text = "HTTP " + status + " " + body.substring(0, Math.min(TEXT_MAX, body.length()));
    if (status >= 500 && status != NOT_IMPLEMENTED) {
      throw new ServerFailure(WampUris.NETWORK_FAILURE, "the server has failed: " + text.strip());
    }
    throw new RpcException(0, status, text.strip(), null);
  }
}
