package io.starling.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;

/** Responses that say in JSON why a request is not served. */
final class JsonErrors {

  private JsonErrors() {}

  /** As those of WAMP over HTTP are: {@code {"error": code, "code": code, "message": text}}. */
  static FullHttpResponse ofTransports(HttpResponseStatus status, String code, String text) {
    return json(
        status,
        "{\"error\":"
            + quoted(code)
            + ",\"code\":"
            + quoted(code)
            + ",\"message\":"
            + quoted(text)
            + "}");
  }

  /**
   * As those of administration are: {@code {"code": code, "message": text, "description": text}}.
   */
  static FullHttpResponse ofAdministration(HttpResponseStatus status, String code, String text) {
    return json(
        status,
        "{\"code\":"
            + quoted(code)
            + ",\"message\":"
            + quoted(text)
            + ",\"description\":"
            + quoted(text)
            + "}");
  }

  private static String quoted(String text) {
    String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replaceAll("\\p{Cntrl}", " ") + '"';
  }

  /** Returns a response with a document of JSON. */
  static FullHttpResponse json(HttpResponseStatus status, String document) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(document, StandardCharsets.UTF_8));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
    HttpUtil.setContentLength(response, response.content().readableBytes());
    return response;
  }
}
