package io.starling.agents.rpc;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request cannot be answered with a result: an error of JSON-RPC. */
public final class RpcException extends RuntimeException {

  /** What was sent is no JSON. */
  public static final int PARSE_ERROR = -32700;

  /** What was sent is no request. */
  public static final int INVALID_REQUEST = -32600;

  /** There is no such method. */
  public static final int METHOD_NOT_FOUND = -32601;

  /** The parameters are wrong. */
  public static final int INVALID_PARAMS = -32602;

  /** The server has failed. */
  public static final int INTERNAL_ERROR = -32603;

  /** There is no such resource, in versions of the protocol that have a code for it. */
  public static final int NO_RESOURCE = -32002;

  /** Headers contradict the request. */
  public static final int HEADER_MISMATCH = -32020;

  /** The client cannot do what is needed. */
  public static final int MISSING_CAPABILITY = -32021;

  /** The version of the protocol is not spoken here. */
  public static final int UNSUPPORTED_VERSION = -32022;

  private static final long serialVersionUID = 1;

  /** Of what it says, which may repeat a part of the request. */
  private static final int TEXT_MAX = 4_000;

  private final int code;
  private final int status;
  private final transient @Nullable Map<String, ?> data;

  /**
   * Makes one.
   *
   * @param status of HTTP
   * @param data for programs, or null
   */
  public RpcException(int code, int status, String text, @Nullable Map<String, ?> data) {
    super(
        text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text, null, false, false);
    this.code = code;
    this.status = status;
    this.data = data;
  }

  /** The parameters are wrong, which the protocol tells in an answer that is none of HTTP. */
  public static RpcException invalid(String text) {
    return new RpcException(INVALID_PARAMS, 200, text, null);
  }

  /** The request is malformed. */
  public static RpcException malformed(int code, String text) {
    return new RpcException(code, 400, text, null);
  }

  /** There is no such method. */
  public static RpcException noMethod(String method) {
    return new RpcException(METHOD_NOT_FOUND, 404, "Method not found: " + method, null);
  }

  /** Returns what kind of error it is. */
  public int code() {
    return code;
  }

  /** Returns the status of HTTP. */
  public int status() {
    return status;
  }

  /** Returns the member {@code error} of the answer. */
  public Map<String, ?> error() {
    String text = String.valueOf(getMessage());
    return data == null
        ? Map.of("code", code, "message", text)
        : Map.of("code", code, "message", text, "data", data);
  }
}
