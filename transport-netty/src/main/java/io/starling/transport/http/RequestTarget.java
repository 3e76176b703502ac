package io.starling.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;

/** Handles the forms of a request target (RFC 9112, section 3.2). */
final class RequestTarget {

  private RequestTarget() {}

  /**
   * Converts an absolute-form target, as proxies send it, to a path. The URL's host replaces the
   * {@code Host} header.
   */
  static void toOriginForm(HttpRequest request) {
    String target = request.uri();
    int host = hostStart(target);
    if (host < 0) {
      return;
    }
    int end = host;
    while (end < target.length() && "/?#".indexOf(target.charAt(end)) < 0) {
      end++;
    }
    String rest = target.substring(end);
    request.setUri(rest.startsWith("/") ? rest : "/" + rest);
    request.headers().set(HttpHeaderNames.HOST, target.substring(host, end));
  }

  /** Returns the index of the host, or -1 if the target is not an absolute URL. */
  private static int hostStart(String target) {
    for (String scheme : new String[] {"http://", "https://", "ws://", "wss://"}) {
      if (target.regionMatches(true, 0, scheme, 0, scheme.length())) {
        return scheme.length();
      }
    }
    return -1;
  }
}
