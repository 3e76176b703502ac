package io.starling.transport.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import io.starling.router.port.Origin;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.StreamLink;
import io.starling.transport.link.StreamProtocol;
import io.starling.transport.link.WebSocketLink;
import io.starling.transport.link.WebSocketTerms;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.framing.Subprotocol;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Validates WebSocket handshakes (RFC 6455, section 4.2). */
final class WebSocketUpgrade {

  private static final String VERSION = "13";
  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final int KEY_OCTETS = 16;
  private static final Refused NO_SUBPROTOCOL =
      new Refused(HttpResponseStatus.BAD_REQUEST, "none of the offered subprotocols is supported");

  sealed interface Verdict permits Agreed, Refused {}

  /** An accepted handshake: the response headers, and the installer of the negotiated protocol. */
  record Agreed(HttpHeaders headers, Installer installer) implements Verdict {}

  /** Adds the link of the agreed subprotocol to the end of a pipeline, and starts it. */
  @FunctionalInterface
  interface Installer {
    void install(NettyLoop loop, Channel channel, ConnectionInfo client, Map<String, String> kept);
  }

  /**
   * What a listener serves at the path of a request.
   *
   * @param protocol null for WAMP
   */
  record Endpoint(HttpSettings settings, Pages pages, @Nullable StreamProtocol protocol) {}

  /** A refused handshake. */
  record Refused(HttpResponseStatus status, String reason, Map<AsciiString, String> headers)
      implements Verdict {

    Refused(HttpResponseStatus status, String reason) {
      this(status, reason, Map.of());
    }
  }

  private WebSocketUpgrade() {}

  static Verdict judge(
      FullHttpRequest request,
      ConnectionInfo connectionInfo,
      Endpoint endpoint,
      ConnectionAccount account) {
    HttpHeaders headers = request.headers();
    if (!request.method().equals(HttpMethod.GET)) {
      return new Refused(
          HttpResponseStatus.METHOD_NOT_ALLOWED,
          "a WebSocket handshake must use GET",
          Map.of(HttpHeaderNames.ALLOW, "GET"));
    }
    if (!headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
        || !headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
        || !request.protocolVersion().equals(HttpVersion.HTTP_1_1)) {
      return upgradeRequired("this path accepts only WebSocket connections");
    }
    if (!VERSION.equals(headers.get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))) {
      return upgradeRequired("only WebSocket version 13 is supported");
    }
    List<String> keys = headers.getAll(HttpHeaderNames.SEC_WEBSOCKET_KEY);
    if (keys.size() != 1 || !isKey(keys.getFirst())) {
      return new Refused(HttpResponseStatus.BAD_REQUEST, "Sec-WebSocket-Key is invalid");
    }
    Verdict verdict = judge(headers, connectionInfo, endpoint, account);
    if (verdict instanceof Agreed agreed) {
      HttpHeaders answer = agreed.headers();
      answer.set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET);
      answer.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE);
      answer.set(HttpHeaderNames.SEC_WEBSOCKET_ACCEPT, accept(keys.getFirst().strip()));
    }
    return verdict;
  }

  /** Validates a handshake on an HTTP/2 stream, which has no key (RFC 8441, section 5). */
  static Verdict judgeStream(
      HttpHeaders headers,
      ConnectionInfo connectionInfo,
      Endpoint endpoint,
      ConnectionAccount account) {
    return VERSION.equals(headers.get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))
        ? judge(headers, connectionInfo, endpoint, account)
        : new Refused(
            HttpResponseStatus.BAD_REQUEST,
            "only WebSocket version 13 is supported",
            Map.of(HttpHeaderNames.SEC_WEBSOCKET_VERSION, VERSION));
  }

  /** Runs the checks that all HTTP versions share. */
  private static Verdict judge(
      HttpHeaders headers,
      ConnectionInfo connectionInfo,
      Endpoint endpoint,
      ConnectionAccount account) {
    if (!endpoint.pages().admit(headers, connectionInfo)) {
      return new Refused(HttpResponseStatus.FORBIDDEN, "this origin is not allowed");
    }
    if (connectionInfo.tooMany()) {
      return new Refused(HttpResponseStatus.SERVICE_UNAVAILABLE, HttpConnection.TOO_MANY);
    }
    List<String> offered = tokens(headers, HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL);
    StreamProtocol other = endpoint.protocol();
    if (other != null) {
      return offered.stream()
          .filter(other.subprotocols()::contains)
          .findFirst()
          .<Verdict>map(name -> agree(name, other.upgradedBy(headers)))
          .orElse(NO_SUBPROTOCOL);
    }
    Subprotocol chosen = choose(offered, connectionInfo, endpoint.settings());
    return chosen == null ? NO_SUBPROTOCOL : agree(headers, chosen, endpoint.settings(), account);
  }

  private static Refused upgradeRequired(String reason) {
    return new Refused(
        HttpResponseStatus.UPGRADE_REQUIRED,
        reason,
        Map.of(
            HttpHeaderNames.UPGRADE, "websocket", HttpHeaderNames.SEC_WEBSOCKET_VERSION, VERSION));
  }

  private static Agreed agree(String subprotocol, StreamProtocol protocol) {
    return new Agreed(
        DefaultHttpHeadersFactory.headersFactory()
            .newHeaders()
            .set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, subprotocol),
        (loop, channel, client, kept) ->
            StreamLink.installOnWebSocket(loop, channel, protocol, client, kept));
  }

  private static Agreed agree(
      HttpHeaders request, Subprotocol chosen, HttpSettings settings, ConnectionAccount account) {
    HttpHeaders headers = DefaultHttpHeadersFactory.headersFactory().newHeaders();
    headers.set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, chosen.wireName());
    DeflateOffer deflate =
        settings.compression().enabled() && !chosen.batched()
            ? chooseCompression(request, account)
            : null;
    if (deflate != null) {
      headers.set(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS, deflate.response());
    }
    WebSocketTerms terms =
        new WebSocketTerms(
            chosen.format(),
            chosen.batched(),
            deflate == null ? WebSocketTerms.Compression.NONE : deflate.compression(),
            settings.compression().sizeMin(),
            deflate == null ? 0 : deflate.compressedMax());
    return new Agreed(
        headers,
        (loop, channel, client, kept) -> {
          WebSocketLink link = new WebSocketLink(loop, channel, terms);
          channel.pipeline().addLast(link);
          link.begin(client, kept);
        });
  }

  /** Declines an offer that needs its own inflater, if there is no memory for one. */
  private static @Nullable DeflateOffer chooseCompression(
      HttpHeaders request, ConnectionAccount account) {
    DeflateOffer offer =
        DeflateOffer.choose(tokens(request, HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS));
    if (offer == null) {
      return null;
    }
    DeflateOffer answer = offer.adaptedTo(request);
    boolean needsInflater = answer.compression() == WebSocketTerms.Compression.CONTINUED;
    return !needsInflater || account.reserveInflater() ? answer : null;
  }

  private static boolean isKey(String key) {
    try {
      return Base64.getDecoder().decode(key.strip()).length == KEY_OCTETS;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Computes {@code Sec-WebSocket-Accept}. RFC 6455, section 4.2.2, requires SHA-1. */
  static String accept(String key) {
    byte[] digest = Hashes.digest("SHA-1").digest((key + GUID).getBytes(StandardCharsets.US_ASCII));
    return Base64.getEncoder().encodeToString(digest);
  }

  /** The client's preference decides (WAMP, "WebSocket Transport"). */
  static @Nullable Subprotocol choose(
      List<String> offered, ConnectionInfo connectionInfo, HttpSettings settings) {
    return Subprotocol.choose(
        offered.stream()
            .filter(
                name -> {
                  Subprotocol known = Subprotocol.of(name);
                  return known != null
                      && connectionInfo.formats().contains(known.format())
                      && (settings.batched() || !known.batched());
                })
            .toList());
  }

  /** Returns the elements of a comma-separated header, of all its lines. */
  private static List<String> tokens(HttpHeaders headers, AsciiString name) {
    List<String> tokens = new ArrayList<>();
    for (String line : headers.getAll(name)) {
      for (String token : line.split(",", -1)) {
        if (!token.isBlank()) {
          tokens.add(token.strip());
        }
      }
    }
    return tokens;
  }

  /**
   * Returns the headers that the login can see. HTTP/2 clients send each cookie as its own header.
   *
   * @param path the URL path of a WebSocket, or the base path of an HTTP transport
   */
  static Map<String, String> keptHeaders(HttpHeaders headers, HttpSettings settings, String path) {
    Map<String, String> kept = new TreeMap<>();
    for (String name :
        settings.keptHeaders().contains("*") ? headers.names() : settings.keptHeaders()) {
      List<String> values = headers.getAll(name);
      if (!values.isEmpty()) {
        boolean isCookie = HttpHeaderNames.COOKIE.contentEqualsIgnoreCase(name);
        kept.put(name.toLowerCase(Locale.ROOT), String.join(isCookie ? "; " : ", ", values));
      }
    }
    kept.put(Origin.PATH, path);
    return Map.copyOf(kept);
  }
}
