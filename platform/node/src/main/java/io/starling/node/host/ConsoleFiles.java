package io.starling.node.host;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.files.Compression;
import io.starling.kit.files.GzipEncoder;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.files.ReadTurn;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console, a web page that is packaged with the node and uses the admin API like any
 * other client. Its Content Security Policy allows requests only to this listener.
 *
 * <p>Threads: safe for all.
 */
public final class ConsoleFiles {

  private static final String PATH = "/console";

  /** On the class path. */
  private static final String FOLDER = "starling-console/";

  private static final String INDEX = "index.html";

  /** File names in this folder contain a content hash. */
  private static final String HASHED = "assets/";

  private static final Pattern NAME = Pattern.compile("(assets/)?[A-Za-z0-9_-]+\\.[a-z0-9]+");

  private static final String POLICY =
      "default-src 'none'; connect-src 'self'; img-src 'self'; script-src 'self';"
          + " style-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private ConsoleFiles() {}

  /** Adds the console to the routes of a listener. */
  public static HttpRoutes addTo(HttpRoutes routes) {
    return routes.addPrefix(HttpMethod.GET, PATH, ConsoleFiles::handle);
  }

  /** Returns whether this node was built with a console. */
  public static boolean areThere() {
    return ConsoleFiles.class.getClassLoader().getResource(FOLDER + INDEX) != null;
  }

  private static void handle(HttpExchange exchange) {
    if (exchange.rawPath().equals(PATH)) {
      exchange.respond(moved());
      return;
    }
    String name = exchange.rawPath().substring(PATH.length() + 1);
    ReadTurn.start(exchange, _ -> answer(exchange, name.isEmpty() ? INDEX : name));
  }

  private static void answer(HttpExchange exchange, String name) {
    try (InputStream file = NAME.matcher(name).matches() ? open(name) : null) {
      exchange.respond(
          file == null
              ? missing(name).answer().response()
              : found(name, file.readAllBytes(), exchange.headers()));
    } catch (IOException unreadable) {
      exchange.respond(missing(name).answer().response());
    }
  }

  private static @Nullable InputStream open(String name) {
    return ConsoleFiles.class.getClassLoader().getResourceAsStream(FOLDER + name);
  }

  private static ApiError missing(String name) {
    return new ApiError(
        404,
        "not_found",
        name.equals(INDEX)
            ? "this node has no console: it was built without Node.js"
            : "there is no such file");
  }

  /** Redirects to the folder. The location is relative, because a proxy can change the path. */
  private static FullHttpResponse moved() {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.PERMANENT_REDIRECT);
    response.headers().set(HttpHeaderNames.LOCATION, "console/");
    return response;
  }

  private static FullHttpResponse found(String name, byte[] content, HttpHeaders request) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(content));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, MediaTypes.of(name))
        .set(
            HttpHeaderNames.CACHE_CONTROL,
            name.startsWith(HASHED) ? "max-age=31536000, immutable" : "no-cache")
        .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
        .set("Cross-Origin-Opener-Policy", "same-origin")
        .set("Referrer-Policy", "no-referrer")
        .set("X-Content-Type-Options", "nosniff");
    if (Compression.negotiate(request, response.headers(), content.length)) {
      response.headers().set(HttpHeaderNames.CONTENT_ENCODING, "gzip");
      return response.replace(Unpooled.wrappedBuffer(GzipEncoder.encode(content)));
    }
    return response;
  }
}
