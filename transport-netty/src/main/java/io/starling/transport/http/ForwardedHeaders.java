package io.starling.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.HttpConversionUtil.ExtensionHeaderNames;
import io.netty.util.AsciiString;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.Hops;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes the forwarding headers. Any client can forge them, so only the entries that
 * trusted proxies added are used.
 */
final class ForwardedHeaders {

  /** The error for a request whose two forwarding headers disagree. */
  static final String CONTRADICTION = "Forwarded and X-Forwarded-For name different clients";

  private static final AsciiString FORWARDED = AsciiString.cached("forwarded");
  private static final AsciiString FORWARDED_FOR = AsciiString.cached("x-forwarded-for");
  private static final AsciiString FORWARDED_PROTO = AsciiString.cached("x-forwarded-proto");
  private static final AsciiString FORWARDED_HOST = AsciiString.cached("x-forwarded-host");
  private static final AsciiString REAL_IP = AsciiString.cached("x-real-ip");

  /** CGI and WSGI read an underscore as a hyphen. */
  private static final Pattern FORGEABLE =
      Pattern.compile("(?i)forwarded|x[-_]real[-_]ip|x[-_]forwarded[-_].*");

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

  /** Detects a proxy, because the clients of a local proxy must not count as local. */
  static boolean isByProxy(HttpHeaders headers) {
    return headers.contains(FORWARDED_FOR)
        || headers.contains(FORWARDED)
        || headers.contains(REAL_IP)
        || headers.contains(HttpHeaderNames.VIA);
  }

  /**
   * Sets the forwarding headers of a proxied request. Even a trusted proxy passes on addresses that
   * its client has forged, so only the verified ones are written.
   */
  static void write(HttpRequest request, ConnectionInfo client, HttpHeaders sent) {
    boolean isTrusted = !client.chain().isEmpty();
    Matcher forgeable = FORGEABLE.matcher("");
    for (Map.Entry<String, String> header : request.headers()) {
      String name = header.getKey();
      if (forgeable.reset(name).matches() && (!isTrusted || name.contains("_"))) {
        sent.remove(name);
      }
    }
    String address = client.address();
    if (address != null) {
      sent.set(REAL_IP, address);
      sent.set(FORWARDED_FOR, isTrusted ? String.join(", ", client.chain()) : address);
    }
    String scheme = client.isByHttps() ? "https" : "http";
    sent.set(FORWARDED_PROTO, scheme);
    String host = sent.get(FORWARDED_HOST, request.headers().get(HttpHeaderNames.HOST, ""));
    if (!host.isEmpty()) {
      sent.set(FORWARDED_HOST, host);
    }
    if (sent.contains(FORWARDED)) {
      sent.set(FORWARDED, forwarded(client.chain(), scheme, host));
    }
    List<String> via = new ArrayList<>(sent.getAll(HttpHeaderNames.VIA));
    boolean isHttp2 = request.headers().contains(ExtensionHeaderNames.STREAM_ID.text());
    via.add((isHttp2 ? "2" : "1." + request.protocolVersion().minorVersion()) + " starling");
    sent.set(HttpHeaderNames.VIA, String.join(", ", via));
  }

  /** Returns the value of {@code Forwarded} (RFC 7239). */
  private static String forwarded(List<String> chain, String scheme, String host) {
    List<String> elements = new ArrayList<>();
    chain.forEach(
        node -> elements.add("for=" + (node.contains(":") ? "\"[" + node + "]\"" : node)));
    String name = host.replaceAll("[^\\w.:\\[\\]-].*", "");
    elements.set(0, elements.getFirst() + ";proto=" + scheme + ";host=\"" + name + "\"");
    return String.join(", ", elements);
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

  /** Strips the port and IPv6 brackets. */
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
