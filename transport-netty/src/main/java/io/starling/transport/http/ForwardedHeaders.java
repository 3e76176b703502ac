package io.starling.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.starling.transport.link.Hops;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Reads how proxies tell the way of a request. Anybody can write these headers, so only what
 * trusted proxies added counts.
 */
final class ForwardedHeaders {

  /** Why a request is refused that two headers tell different things of. */
  static final String CONTRADICTION = "Forwarded and X-Forwarded-For name different clients";

  private static final AsciiString FORWARDED = AsciiString.cached("forwarded");
  private static final AsciiString FORWARDED_FOR = AsciiString.cached("x-forwarded-for");
  private static final AsciiString FORWARDED_PROTO = AsciiString.cached("x-forwarded-proto");

  private ForwardedHeaders() {}

  static Hops hops(HttpHeaders headers) {
    if (!isByProxy(headers) && !headers.contains(FORWARDED_PROTO)) {
      return Hops.NONE;
    }
    List<String> forwarded = elements(headers, FORWARDED);
    return new Hops(
        new Hops.Told(
            forwarded.stream().map(element -> host(member(element, "for"))).toList(),
            forwarded.stream().map(element -> member(element, "proto")).toList()),
        new Hops.Told(
            elements(headers, FORWARDED_FOR).stream().map(ForwardedHeaders::host).toList(),
            elements(headers, FORWARDED_PROTO)),
        true);
  }

  /** Clients that come by a proxy on this machine are not on this machine themselves. */
  static boolean isByProxy(HttpHeaders headers) {
    return headers.contains(FORWARDED_FOR)
        || headers.contains(FORWARDED)
        || headers.contains("x-real-ip")
        || headers.contains(HttpHeaderNames.VIA);
  }

  private static List<String> elements(HttpHeaders headers, AsciiString name) {
    List<String> elements = new ArrayList<>();
    for (String line : headers.getAll(name)) {
      for (String element : line.split(",", -1)) {
        elements.add(element.strip());
      }
    }
    return elements;
  }

  private static String member(String element, String name) {
    for (String pair : element.split(";", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2 && parts[0].strip().toLowerCase(Locale.ROOT).equals(name)) {
        return parts[1].strip().replace("\"", "");
      }
    }
    return "";
  }

  /** Takes a port and the brackets of IPv6 away. */
  private static String host(String node) {
    if (node.startsWith("[")) {
      int end = node.indexOf(']');
      return end < 0 ? "" : node.substring(1, end);
    }
    int colon = node.indexOf(':');
    boolean port = colon >= 0 && colon == node.lastIndexOf(':');
    return port ? node.substring(0, colon) : node;
  }
}
