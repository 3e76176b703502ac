package io.starling.agents.rpc;

import io.starling.documents.json.Json;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a client sends: a request, a notification, or the response to a request of the server.
 *
 * @param id a text or a number; null for a notification
 * @param method null for a response
 * @param params empty when there are none
 * @param result of a response; what is in it when it is an error, null
 */
public record RpcMessage(
    @Nullable Object id,
    @Nullable String method,
    Map<String, @Nullable Object> params,
    @Nullable Map<String, @Nullable Object> result) {

  /** By what agents, and other nodes, see that a tool comes from another server in turn. */
  public static final String ORIGIN = "starling/server";

  private static final String VERSION = "2.0";

  /** Of what clients know requests by, which is kept while they run, and told with each event. */
  private static final int TOKEN_MAX = 256;

  /**
   * Reads one.
   *
   * @param memory for what is in it
   * @throws RpcException when it is none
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
   * Returns what a client wants to know the progress of a request by; null when it does not want
   * to.
   *
   * @param meta of the request
   * @throws RpcException when it is too long
   */
  public static @Nullable Object progressToken(Map<String, ?> meta) {
    Object token = meta.get("progressToken");
    if (token != null && !isToken(token)) {
      throw RpcException.invalid(
          "progressToken: expected a number, or a string of at most " + TOKEN_MAX + " characters");
    }
    return token;
  }

  /** Returns a parameter that is a text. */
  public static String text(Map<String, ?> params, String name) {
    if (params.get(name) instanceof String text) {
      return text;
    }
    throw RpcException.invalid(name + ": expected a string");
  }

  /** Returns a response. */
  public static Map<String, Object> response(Object id, Map<String, ?> result) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    message.put("id", id);
    message.put("result", result);
    return message;
  }

  /**
   * Returns a response that is an error; without an id when the request had none that could be
   * read.
   */
  public static Map<String, Object> error(@Nullable Object id, RpcException error) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    if (id != null) {
      message.put("id", id);
    }
    message.put("error", error.error());
    return message;
  }

  /** Returns a notification. */
  public static Map<String, Object> notification(String method, Map<String, ?> params) {
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("jsonrpc", VERSION);
    message.put("method", method);
    message.put("params", params);
    return message;
  }

  /** Returns a request of the server. */
  public static Map<String, Object> request(Object id, String method, Map<String, ?> params) {
    Map<String, Object> message = notification(method, params);
    message.put("id", id);
    return message;
  }
}
