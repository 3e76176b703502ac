package io.starling.agents.rpc;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON-RPC error, with the HTTP status of its response. */
public final class RpcException extends RuntimeException {

  /** The body is not valid JSON. */
  public static final int PARSE_ERROR = -32700;

  /** The message is not a valid request. */
  public static final int INVALID_REQUEST = -32600;

  public static final int METHOD_NOT_FOUND = -32601;

  public static final int INVALID_PARAMS = -32602;

  public static final int INTERNAL_ERROR = -32603;

  /** Resource not found. Only the MCP versions with sessions use this code. */
  public static final int NO_RESOURCE = -32002;

  /** An HTTP header does not match the body. */
  public static final int HEADER_MISMATCH = -32020;

  /** The client lacks a required capability. */
  public static final int MISSING_CAPABILITY = -32021;

  public static final int UNSUPPORTED_VERSION = -32022;

  private static final long serialVersionUID = 1;

  /** The maximum length of the message, which may quote the request. */
  private static final int TEXT_MAX = 4_000;

  private final int code;
  private final int status;
  private final transient @Nullable Map<String, ?> data;

  /**
   * Creates an error without a stack trace.
   *
   * @param status the HTTP status
   * @param data machine-readable details, or null
   */
  public RpcException(int code, int status, String text, @Nullable Map<String, ?> data) {
    super(
        text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text, null, false, false);
    this.code = code;
    this.status = status;
    this.data = data;
  }

  /** Returns an "invalid params" error, which MCP sends with HTTP status 200. */
  public static RpcException invalid(String text) {
    return new RpcException(INVALID_PARAMS, 200, text, null);
  }

  /** Returns an error with HTTP status 400. */
  public static RpcException malformed(int code, String text) {
    return new RpcException(code, 400, text, null);
  }

  public static RpcException noMethod(String method) {
    return new RpcException(METHOD_NOT_FOUND, 404, "Method not found: " + method, null);
  }

  public int code() {
    return code;
  }

  public int status() {
    return status;
  }

  /** Returns the response's {@code error} member. */
  public Map<String, ?> error() {
    String text = String.valueOf(getMessage());
    return data == null
        ? Map.of("code", code, "message", text)
        : Map.of("code", code, "message", text, "data", data);
  }
}
