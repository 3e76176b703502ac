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

/** Error responses in JSON. */
final class JsonErrors {

  private JsonErrors() {}

  /** The format of WAMP over HTTP: {@code {"error": code, "code": code, "message": text}}. */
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

  /** The admin API's format: {@code {"code": code, "message": text, "description": text}}. */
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

  static FullHttpResponse json(HttpResponseStatus status, String document) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(document, StandardCharsets.UTF_8));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
    HttpUtil.setContentLength(response, response.content().readableBytes());
    return response;
  }
}
