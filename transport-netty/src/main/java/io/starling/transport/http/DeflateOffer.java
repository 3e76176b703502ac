package io.starling.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.transport.link.WebSocketTerms.Compression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An acceptable permessage-deflate offer (RFC 7692, section 7.1).
 *
 * <p>RFC 7692 lets a server add {@code client_no_context_takeover} to its response, which saves an
 * inflater for each connection. Only browsers get that response, because some libraries, such as
 * Netty, refuse a parameter that they did not offer. The router's own messages never refer to
 * earlier ones, which needs no announcement.
 *
 * @param parameters the parameters in the order of the offer; a missing value is an empty string
 */
record DeflateOffer(Map<String, String> parameters) {

  private static final String NAME = "permessage-deflate";
  private static final String SERVER_RESETS = "server_no_context_takeover";
  private static final String CLIENT_RESETS = "client_no_context_takeover";
  private static final String SERVER_BITS = "server_max_window_bits";
  private static final String CLIENT_BITS = "client_max_window_bits";
  private static final int BITS_MIN = 8;
  private static final int BITS_MAX = 15;

  /** Safari 15.0 to 15.3, and all browsers on that iOS, keep their window (uWebSockets#1347). */
  private static final Pattern IGNORES_RESETS =
      Pattern.compile(" (Version/15\\.|OS 15_)[0-3](?![0-9])");

  /** Returns the first acceptable offer, or null. */
  static @Nullable DeflateOffer choose(List<String> extensions) {
    for (String extension : extensions) {
      DeflateOffer offer = parse(extension);
      if (offer != null) {
        return offer;
      }
    }
    return null;
  }

  /** Returns this offer, with each message compressed separately if a browser sent the request. */
  DeflateOffer adaptedTo(HttpHeaders request) {
    String agent = request.get(HttpHeaderNames.USER_AGENT, "");
    boolean isBrowser = agent.startsWith("Mozilla/") && request.contains(HttpHeaderNames.ORIGIN);
    if (!isBrowser || IGNORES_RESETS.matcher(agent).find()) {
      return this;
    }
    Map<String, String> more = new LinkedHashMap<>(parameters);
    more.put(CLIENT_RESETS, "");
    return new DeflateOffer(more);
  }

  /** Returns the response's {@code Sec-WebSocket-Extensions} value. */
  String response() {
    StringBuilder response = new StringBuilder(NAME);
    parameters.forEach(
        (name, value) -> {
          if (!value.isEmpty()) {
            response.append("; ").append(name).append('=').append(value);
          } else if (!name.equals(CLIENT_BITS)) {
            // Without a value, client_max_window_bits is only a hint, and is not echoed.
            response.append("; ").append(name);
          }
        });
    return response.toString();
  }

  /** Returns how the client compresses. */
  Compression compression() {
    return parameters.containsKey(CLIENT_RESETS) ? Compression.EACH_MESSAGE : Compression.CONTINUED;
  }

  /**
   * Returns the longest message to compress. The compressor's own window is fixed at 15 bits, but a
   * message that is not longer than the client's window cannot refer to anything beyond it.
   */
  int compressedMax() {
    String bits = parameters.get(SERVER_BITS);
    return bits == null || bits(bits) == BITS_MAX ? Integer.MAX_VALUE : 1 << bits(bits);
  }

  private static @Nullable DeflateOffer parse(String extension) {
    String[] parts = extension.split(";", -1);
    if (!parts[0].strip().equals(NAME)) {
      return null;
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].strip().split("=", 2);
      String name = pair[0].strip().toLowerCase(Locale.ROOT);
      String value = pair.length == 2 ? unquoted(pair[1].strip()) : null;
      if (!isValid(name, value)
          || parameters.putIfAbsent(name, value == null ? "" : value) != null) {
        return null;
      }
    }
    return new DeflateOffer(parameters);
  }

  private static boolean isValid(String name, @Nullable String value) {
    return switch (name) {
      case SERVER_RESETS, CLIENT_RESETS -> value == null;
      case SERVER_BITS -> value != null && bits(value) >= 0;
      case CLIENT_BITS -> value == null || bits(value) >= 0;
      default -> false;
    };
  }

  private static String unquoted(String value) {
    return value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"")
        ? value.substring(1, value.length() - 1)
        : value;
  }

  /** Returns 8 to 15, or -1 when the text is no such number; leading zeros are not allowed. */
  private static int bits(String value) {
    if (!value.matches("[1-9][0-9]?")) {
      return -1;
    }
    int bits = Integer.parseInt(value);
    return bits < BITS_MIN || bits > BITS_MAX ? -1 : bits;
  }
}
