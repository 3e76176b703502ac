package io.starling.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.wamp.auth.Hashes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Small pages for people who open a listener in a browser. They have no scripts or resources. */
public final class HtmlPage {
  private static final String STYLE =
      ":root{color-scheme:light dark;font:1rem/1.5 system-ui,sans-serif}"
          + "body{max-width:44rem;margin:3rem auto;padding:0 1rem}"
          + "pre{overflow:auto}";

  private static final String POLICY =
      "default-src 'none'; style-src 'sha256-"
          + Base64.getEncoder().encodeToString(Hashes.sha256(STYLE))
          + "'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private HtmlPage() {}

  /** Escapes a string for HTML text or a quoted attribute. */
  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  /**
   * Returns a response with a page.
   *
   * @param content HTML in which untrusted strings are already escaped
   */
  public static FullHttpResponse response(HttpResponseStatus status, String content) {
    String page =
        "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
            + "<meta name=\"viewport\" content=\"width=device-width\">"
            + "<title>Starling</title><style>"
            + STYLE
            + "</style></head><body>\n"
            + content
            + "</body></html>\n";
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(page, StandardCharsets.UTF_8));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, "text/html; charset=utf-8")
        .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
        .set("X-Content-Type-Options", "nosniff")
        .set("Referrer-Policy", "no-referrer")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    return response;
  }
}
