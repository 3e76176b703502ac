package io.starling.agents.rpc;

import io.starling.documents.json.Json;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's JSON-RPC message: a request, a notification, or a response to the server's request.
 *
 * @param id a string or a number; null for a notification
 * @param method null for a response
 * @param params empty if there are none
 * @param result a response's result; null for an error
 */
public record RpcMessage(
    @Nullable Object id,
    @Nullable String method,
    Map<String, @Nullable Object> params,
    @Nullable Map<String, @Nullable Object> result) {

  /** The {@code _meta} key that marks a tool as imported from another server. */
  public static final String ORIGIN = "starling/server";

  private static final String VERSION = "2.0";

  /** Limits request ids and progress tokens, which are held in memory and repeated in events. */
  private static final int TOKEN_MAX = 256;

  /**
   * Parses a message.
   *
   * @param memory is charged for the parsed values
   * @throws RpcException if the text is not a valid JSON-RPC message
   */
  public static RpcMessage read(String text, LongConsumer memory) {
    Object value;
    try {
      value = Json.read(text, memory);
    } catch (ValueMemory.Refusal full) {
      throw full;
    } catch (IllegalArgumentException unsound) {
      throw RpcException.malformed(RpcException.PARSE_ERROR, "the body " + unsound.getMessage());
    }
    if (!(value instanceof Map<?, ?> message)) {
      throw invalid("expected one JSON-RPC message, which is an object");
    }
    Object id = message.get("id");
    if (!VERSION.equals(message.get("jsonrpc"))
        || !(id == null || isToken(id))
        || (id == null && message.containsKey("id") && message.containsKey("method"))) {
      throw invalid(
          "expected jsonrpc 2.0, and an id that is a number, or a string of at most "
              + TOKEN_MAX
              + " characters");
    }
    Object params = message.get("params");
    if (message.get("method") instanceof String method
        && (params == null || params instanceof Map)) {
      return new RpcMessage(id, method, Untyped.dict(params), null);
    }
    if (id != null && (message.containsKey("result") || message.containsKey("error"))) {
      Object result = message.get("result");
      return new RpcMessage(id, null, Map.of(), result == null ? null : Untyped.dict(result));
    }
    throw invalid("expected a method, and params that are an object");
  }

  private static RpcException invalid(String text) {
    return RpcException.malformed(RpcException.INVALID_REQUEST, text);
  }

  private static boolean isToken(Object value) {
    return value instanceof Number || (value instanceof String text && text.length() <= TOKEN_MAX);
  }

  /**
   * Returns a request's progress token, or null if the client wants no progress.
   *
   * @param meta the request's {@code _meta}
   * @throws RpcException if the token is too long, or is not a string or number
   */
  public static @Nullable Object progressToken(Map<String, ?> meta) {
    Object token = meta.get("progressToken");
    if (token != null && !isToken(token)) {
      throw RpcException.invalid(
          "progressToken: expected a number, or a string of at most " + TOKEN_MAX + " characters");
    }
    return token;
  }

  /** Returns a required string parameter. */
  public static String text(Map<String, ?> params, String name) {
    if (params.get(name) instanceof String text) {
      return text;
    }
    throw RpcException.invalid(name + ": expected a string");
  }

  public static Map<String, Object> response(Object id, Map<String, ?> result) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    message.put("id", id);
    message.put("result", result);
    return message;
  }

  /** Returns an error response. The id is null if the request had no readable id. */
  public static Map<String, Object> error(@Nullable Object id, RpcException error) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    if (id != null) {
      message.put("id", id);
    }
    message.put("error", error.error());
    return message;
  }

  public static Map<String, Object> notification(String method, Map<String, ?> params) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    message.put("method", method);
    message.put("params", params);
    return message;
  }

  public static Map<String, Object> request(Object id, String method, Map<String, ?> params) {
    Map<String, Object> message = notification(method, params);
    message.put("id", id);
    return message;
  }
}
