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
 * Whose web pages may do what at a listener. A browser lets any page send requests to any address
 * that it reaches, the machine that it runs on included, and adds what it remembers of its user. It
 * says in {@code Origin} (RFC 6454) and {@code Sec-Fetch-Site} (Fetch Metadata) which page does so.
 * Requests without either are a program's, and are not judged; but one that calls a listener of
 * this machine by a name may be that of a page whose name leads here (DNS rebinding), of which a
 * browser says nothing.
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

  /** Applies other origins to the requests that follow. */
  synchronized void allow(List<String> origins, Strangers strangers) {
    settings = settings.withPages(origins, strangers);
  }

  /**
   * Returns whether a request may connect or call; a refusal is logged with the key that lets it
   * in.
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
   * Returns whether a request may have what needs no login, such as a file or the metrics. This is
   * only asked where strangers are refused, and then links from their pages may still be followed.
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

  /** A WebSocket of a page always has an origin. */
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
   * Lets a page read why its request was refused before anybody else has looked at it, if the page
   * may send requests. When the headers are too long, or the first line, nobody knows which page it
   * is: any may learn how long they can be, but where strangers read nothing at all.
   *
   * @param request the headers; none when they are not known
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
   * Returns whether a page makes a request that is neither the router's own nor named. What a
   * browser adds by itself, whichever page asks, proves nothing then: a certificate, or a
   * remembered password. Links are followed by people, as cookies that are {@code SameSite=Lax}
   * have it.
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
   * Tells who has arrived, with the page of a stranger, if it is one's.
   *
   * @param isWebSocket whether it becomes a WebSocket, whose headers no script can write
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
   * Returns whether a page calls where it is from, as a proxy serves it: no stranger's name can
   * lead here then, since the certificate would be that of somebody else.
   */
  private static boolean isOwnByTls(String page, HttpHeaders headers) {
    return page.startsWith("https://") && headers.contains(SITE, SAME_ORIGIN, true);
  }

  // Which page it is.

  /**
   * Returns the origin of the page that makes a request, as far as a browser tells it: {@value
   * #HIDDEN} when it hides that. Null for programs, for people who have typed the address, and for
   * images, links and the like of pages that the browser has from the same address.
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

  /** Returns whether somebody follows a link, and sees what comes of it. */
  static boolean isLink(HttpHeaders headers) {
    return !headers.contains(HttpHeaderNames.ORIGIN)
        && headers.contains("sec-fetch-mode", "navigate", true)
        && headers.contains("sec-fetch-dest", "document", true);
  }

  /**
   * Returns whether a page is of this machine, of an installed app, or of the address that it
   * connects to, be it that of another machine in the same network. A name with a dot may be
   * anybody's, who can have it lead here (DNS rebinding); one without is of the network, as in
   * containers.
   */
  static boolean isLocal(String origin, @Nullable String host) {
    int end = origin.indexOf("://");
    if (end < 0) {
      return false; // "null" is that of any page that hides where it is from.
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
   * Returns whether a name leads to this machine, or to what it is for a container on it, without
   * that a stranger could have it do so. Browsers do not tell of pages that call 0.0.0.0, which
   * leads to loopback, too.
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

  /** Returns a host without its port and the brackets of IPv6. */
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

  // What origins says.

  private boolean isListed(String page) {
    return settings.origins().stream().anyMatch(pattern -> matches(page, pattern));
  }

  /** Returns whether a page is listed, and not only by an asterisk for all. */
  private boolean isNamed(String page) {
    return settings.origins().stream()
        .anyMatch(pattern -> !pattern.equals(ANY) && matches(page, pattern));
  }

  private boolean isNamedHost(String host) {
    return settings.origins().stream()
        .filter(pattern -> pattern.contains("://"))
        .anyMatch(pattern -> matches(host, name(pattern.substring(pattern.indexOf("://") + 3))));
  }

  /** Returns whether a text matches a pattern, in which an asterisk stands for anything. */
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

  /** Returns what a client wrote, cut short. */
  private static String shortened(String origin) {
    return origin.length() > LOGGED_LENGTH ? origin.substring(0, LOGGED_LENGTH) + "..." : origin;
  }
}
