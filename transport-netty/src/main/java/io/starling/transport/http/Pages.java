package io.starling.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.router.loop.LogLimiter;
import io.starling.transport.http.HttpSettings.Strangers;
import io.starling.transport.link.ConnectionInfo;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which web pages may use a listener. A browser lets any page send requests to any
 * reachable address, including localhost, and adds the user's credentials. It identifies the page
 * in {@code Origin} (RFC 6454) and {@code Sec-Fetch-Site} (Fetch Metadata). Requests with neither
 * header come from programs, and are not checked. The exception is a request to a local listener by
 * host name: it may be a DNS rebinding attack, which the browser does not mark.
 *
 * <p>Threads: safe for all loops.
 */
final class Pages {

  private static final Logger log = LoggerFactory.getLogger(Pages.class);

  private static final int LOGGED_PER_MINUTE = 10;
  private static final int LOGGED_LENGTH = 200;

  private static final String SITE = "sec-fetch-site";
  private static final String NO_SITE = "none";
  private static final String SAME_ORIGIN = "same-origin";
  private static final String HIDDEN = "null";
  private static final String ANY = "*";

  private volatile HttpSettings settings;
  private final LogLimiter warnings = LogLimiter.perMinute(LOGGED_PER_MINUTE);

  Pages(HttpSettings settings) {
    this.settings = settings;
  }

  /** Changes the allowed origins for later requests. */
  synchronized void allow(List<String> origins, Strangers strangers) {
    settings = settings.withPages(origins, strangers);
  }

  /**
   * Returns whether a request may connect or call. A refusal logs the setting that would allow it.
   */
  boolean admit(HttpHeaders headers, ConnectionInfo connectionInfo) {
    String page = page(headers);
    if (page != null
        && ((headers.contains(HttpHeaderNames.ORIGIN) && !isListed(page))
            || (connectionInfo.certificate() != null && isForeign(headers, connectionInfo)))) {
      return refuse(page, connectionInfo);
    }
    return !settings.strangers().areRefused()
        || (admitName(headers, connectionInfo) && admitLocal(page, headers, connectionInfo));
  }

  /**
   * Returns whether a request may read a resource without a login, such as a file or the metrics.
   * Only listeners that refuse foreign pages restrict this, and they still allow links from them.
   */
  boolean admitVisit(HttpHeaders headers, ConnectionInfo connectionInfo) {
    return !settings.strangers().areRefused()
        || (admitName(headers, connectionInfo)
            && (isLink(headers) || admitLocal(page(headers), headers, connectionInfo)));
  }

  private boolean admitLocal(
      @Nullable String page, HttpHeaders headers, ConnectionInfo connectionInfo) {
    return page == null
        || isNamed(page)
        || isLocal(page, headers.get(HttpHeaderNames.HOST))
        || refuse(page, connectionInfo);
  }

  /**
   * Checks {@code Host} against DNS rebinding. A page's WebSocket has an origin to check instead.
   */
  private boolean admitName(HttpHeaders headers, ConnectionInfo connectionInfo) {
    String host = headers.get(HttpHeaderNames.HOST);
    return settings.strangers() != Strangers.REFUSED_BY_NAME
        || host == null
        || headers.contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION)
        || isOfThisMachine(name(host))
        || isNamedHost(name(host))
        || refuse("http://" + host, connectionInfo);
  }

  private boolean refuse(String page, ConnectionInfo connectionInfo) {
    if (warnings.admits(System.nanoTime())) {
      log.atWarn()
          .addKeyValue("origin", shortened(page))
          .addKeyValue("address", connectionInfo.address())
          .log(
              "a web page was refused; to allow it, add its origin to listeners.{}.origins",
              connectionInfo.listener());
    }
    return false;
  }

  /**
   * Adds CORS headers to an error from before routing, so that an allowed page can read it. If the
   * request line or the headers are too long, the origin is unknown. Any page may then read the
   * error, unless the listener refuses foreign pages.
   *
   * @param request the request's headers; empty if they are unknown
   */
  void letRead(HttpHeaders answer, HttpHeaders request) {
    String origin = request.get(HttpHeaderNames.ORIGIN);
    boolean isOpen = !settings.strangers().areRefused();
    if (request.isEmpty() && isOpen && !settings.origins().isEmpty()) {
      answer.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, ANY);
    } else if (origin != null
        && isListed(origin)
        && (isOpen || isNamed(origin) || isLocal(origin, request.get(HttpHeaderNames.HOST)))) {
      answer.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
      answer.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true");
      answer.set(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);
    }
  }

  /**
   * Returns whether the request comes from a page that is neither the router's own nor explicitly
   * listed. Credentials that the browser adds by itself, such as a certificate or a cached
   * password, then prove nothing. Following a link is not foreign, as with {@code SameSite=Lax}
   * cookies.
   */
  boolean isForeign(HttpHeaders headers, ConnectionInfo connectionInfo) {
    String page = page(headers);
    String host = headers.get(HttpHeaderNames.HOST, "");
    return page != null
        && !isLink(headers)
        && !headers.contains(SITE, SAME_ORIGIN, true)
        && !isNamed(page)
        && !page.equalsIgnoreCase("https://" + host)
        && (connectionInfo.isByHttps() || !page.equalsIgnoreCase("http://" + host));
  }

  /**
   * Returns the connection info, marked with the origin if a foreign page sent the request.
   *
   * @param isWebSocket whether it is a WebSocket handshake, whose headers scripts cannot set
   */
  ConnectionInfo arrived(HttpHeaders headers, ConnectionInfo connectionInfo, boolean isWebSocket) {
    String page = page(headers);
    return page == null
            || settings.strangers() != Strangers.TOLD
            || isLocal(page, headers.get(HttpHeaderNames.HOST))
            || isLink(headers)
            || isOwnByTls(page, headers)
            || ((isWebSocket || !headers.contains(HttpHeaderNames.ORIGIN))
                && ForwardedHeaders.isByProxy(headers))
        ? connectionInfo
        : connectionInfo.ofStranger(shortened(page));
  }

  /**
   * Returns whether this is a same-origin request of an HTTPS page, for example through a proxy.
   * DNS rebinding is then impossible, because the certificate would not match.
   */
  private static boolean isOwnByTls(String page, HttpHeaders headers) {
    return page.startsWith("https://") && headers.contains(SITE, SAME_ORIGIN, true);
  }

  // Identifying the page.

  /**
   * Returns the origin of the requesting page, or {@value #HIDDEN} if the browser hides it. Returns
   * null for programs, for typed addresses, and for same-origin images, links and similar requests.
   */
  private static @Nullable String page(HttpHeaders headers) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    String site = headers.get(SITE, NO_SITE);
    if (origin != null || site.equals(NO_SITE) || site.equals(SAME_ORIGIN)) {
      return origin;
    }
    String referer = headers.get(HttpHeaderNames.REFERER, "");
    int host = referer.indexOf("://") + 3;
    int path = referer.indexOf('/', host);
    return host < 3 ? HIDDEN : path < 0 ? referer : referer.substring(0, path);
  }

  /** Returns whether the request is a top-level navigation, such as a followed link. */
  static boolean isLink(HttpHeaders headers) {
    return !headers.contains(HttpHeaderNames.ORIGIN)
        && headers.contains("sec-fetch-mode", "navigate", true)
        && headers.contains("sec-fetch-dest", "document", true);
  }

  /**
   * Returns whether a page comes from this machine, from an installed app, or from the host that it
   * connects to. That host must be an IP address or a name without a dot, as in container networks.
   * An attacker could point a name with a dot here (DNS rebinding).
   */
  static boolean isLocal(String origin, @Nullable String host) {
    int end = origin.indexOf("://");
    if (end < 0) {
      return false; // Any page can hide its origin as "null".
    }
    String scheme = origin.substring(0, end).toLowerCase(Locale.ROOT);
    if (!scheme.equals("http") && !scheme.equals("https")) {
      return true;
    }
    String page = name(origin.substring(end + 3));
    if (isLocalhost(page)) {
      return true;
    }
    InetAddress address = address(page);
    return (address != null && address.isLoopbackAddress())
        || (host != null
            && page.equals(name(host))
            && !page.isEmpty()
            && (address != null || page.indexOf('.') < 0));
  }

  /**
   * Returns whether a host is safe from DNS rebinding: an IP address, or a local or container name.
   * The exception is 0.0.0.0, which also reaches loopback, but for which browsers do not identify
   * the page.
   */
  static boolean isOfThisMachine(String host) {
    InetAddress address = address(host);
    return address == null
        ? isLocalhost(host) || host.indexOf('.') < 0 || host.endsWith(".internal")
        : !address.isAnyLocalAddress();
  }

  private static boolean isLocalhost(String host) {
    return host.equals("localhost") || host.endsWith(".localhost");
  }

  /** Strips the port and IPv6 brackets. */
  private static String name(String host) {
    String lower = host.strip().toLowerCase(Locale.ROOT);
    if (lower.startsWith("[")) {
      int end = lower.indexOf(']');
      return end < 0 ? "" : lower.substring(1, end);
    }
    int colon = lower.indexOf(':');
    return colon < 0 ? lower : lower.substring(0, colon);
  }

  private static @Nullable InetAddress address(String host) {
    try {
      return InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException name) {
      return null;
    }
  }

  // Matching the configured origins.

  private boolean isListed(String page) {
    return settings.origins().stream().anyMatch(pattern -> matches(page, pattern));
  }

  /** Returns whether an origin is listed by a pattern other than a lone asterisk. */
  private boolean isNamed(String page) {
    return settings.origins().stream()
        .anyMatch(pattern -> !pattern.equals(ANY) && matches(page, pattern));
  }

  private boolean isNamedHost(String host) {
    return settings.origins().stream()
        .filter(pattern -> pattern.contains("://"))
        .anyMatch(pattern -> matches(host, name(pattern.substring(pattern.indexOf("://") + 3))));
  }

  /** Matches without regard to case. An asterisk matches any characters. */
  private static boolean matches(String text, String pattern) {
    return matchesExactly(text.toLowerCase(Locale.ROOT), pattern.toLowerCase(Locale.ROOT));
  }

  private static boolean matchesExactly(String origin, String pattern) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1) {
      return origin.equals(pattern);
    }
    String last = parts[parts.length - 1];
    if (!origin.startsWith(parts[0])) {
      return false;
    }
    int at = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = origin.indexOf(parts[i], at);
      if (found < 0) {
        return false;
      }
      at = found + parts[i].length();
    }
    return origin.length() - at >= last.length() && origin.endsWith(last);
  }

  /** Truncates an origin, whose length the client controls. */
  private static String shortened(String origin) {
    return origin.length() > LOGGED_LENGTH ? origin.substring(0, LOGGED_LENGTH) + "..." : origin;
  }
}
