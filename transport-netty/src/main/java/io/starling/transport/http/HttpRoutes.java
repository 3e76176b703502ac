package io.starling.transport.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What an HTTP listener serves besides WebSocket. Modules add their routes to the routes of a
 * listener.
 *
 * <pre>{@code
 * routes.add(HttpMethod.GET, "/ping", exchange -> exchange.respond(HttpResponseStatus.OK, "pong"));
 * }</pre>
 *
 * <p>Threads: routes may be added from any thread at any time; handlers are called on event loops.
 */
public final class HttpRoutes {

  @FunctionalInterface
  public interface Handler {

    /**
     * Serves one request, and responds now or later from any thread. It must not block.
     *
     * @param exchange its body is valid only during this call
     */
    void handle(HttpExchange exchange);
  }

  /** The result of a route lookup. */
  sealed interface Match {

    record Found(Handler handler) implements Match {}

    /** The path has a route, but not for this method. */
    record OtherMethods(Set<String> allowed) implements Match {}

    /** The path has no route. */
    record Unknown() implements Match {}
  }

  /** Renders the page that browsers see if the root has no route. */
  @FunctionalInterface
  public interface FrontPage {

    /** Returns the page's HTML, with untrusted strings escaped by {@link HtmlPage#escape}. */
    String content(HttpExchange exchange);
  }

  private record Prefix(String path, Map<String, Handler> handlers) {}

  private record Diversion(BooleanSupplier isServing, Handler handler) {}

  private final String listener;
  private final Map<String, Map<String, Handler>> exact = new ConcurrentHashMap<>();

  private final Map<String, StreamProtocol> streams = new ConcurrentHashMap<>();
  private final List<Function<String, @Nullable StreamProtocol>> upgrades =
      new CopyOnWriteArrayList<>();

  private final List<Function<String, @Nullable Handler>> dynamic = new CopyOnWriteArrayList<>();

  /** Longest first; replaced as a whole. */
  private volatile List<Prefix> prefixes = List.of();

  /** Finds the login URL for a browser that wants to open a page. */
  @FunctionalInterface
  public interface LoginStarts {

    /**
     * Returns the URL that begins a login at an OpenID provider, and then returns to a page. It
     * must not block.
     *
     * @return null if the realm has no such provider, or its logins cannot return to the page
     */
    @Nullable URI find(Uri realm, String provider, String page);
  }

  private volatile @Nullable FrontPage front;
  private volatile @Nullable Handler others;
  private volatile LoginCookieHeaders.@Nullable Issuer cookieIssuer;
  private volatile LoginStarts loginStarts = (_, _, _) -> null;
  private volatile @Nullable Diversion diversion;
  private volatile int bodySize;

  public HttpRoutes() {
    this("");
  }

  /** Creates empty routes for the listener with this name. */
  public HttpRoutes(String listener) {
    this.listener = listener;
  }

  /** Returns whether these routes belong to one of the named listeners. No names means all. */
  public boolean belongTo(List<String> listeners) {
    return listeners.isEmpty() || listeners.contains(listener);
  }

  /**
   * Adds a route for one path.
   *
   * @throws IllegalStateException if the route already exists
   */
  public HttpRoutes add(HttpMethod method, String path, Handler handler) {
    put(exact.computeIfAbsent(path, _ -> new ConcurrentHashMap<>()), method, path, handler);
    return this;
  }

  /**
   * Adds a route for a path and everything below it. The longest prefix wins.
   *
   * @param path begins with a slash, and has no trailing slash unless it is the root
   * @throws IllegalStateException if the route already exists
   */
  public synchronized HttpRoutes addPrefix(HttpMethod method, String path, Handler handler) {
    for (Prefix prefix : prefixes) {
      if (prefix.path.equals(path)) {
        put(prefix.handlers, method, path, handler);
        return this;
      }
    }
    Prefix added = new Prefix(path, new ConcurrentHashMap<>());
    put(added.handlers, method, path, handler);
    List<Prefix> all = new ArrayList<>(prefixes);
    all.add(added);
    all.sort(Comparator.comparingInt((Prefix prefix) -> prefix.path.length()).reversed());
    prefixes = List.copyOf(all);
    return this;
  }

  /**
   * Serves paths that change while the node runs. They take precedence over prefixes, and their
   * handlers get requests of all methods.
   *
   * @param handlers returns the handler for a path, or null; it must not block
   */
  public HttpRoutes addDynamic(Function<String, @Nullable Handler> handlers) {
    dynamic.add(handlers);
    return this;
  }

  /** Returns the handler that {@link #addDynamic} has for a path, or null. */
  public @Nullable Handler dynamicAt(String path) {
    for (Function<String, @Nullable Handler> handlers : dynamic) {
      Handler handler = handlers.apply(path);
      if (handler != null) {
        return handler;
      }
    }
    return null;
  }

  /** Returns whether a path has a route of its own, and so is not left to {@link #withOthers}. */
  public boolean hasRoute(String path) {
    return dynamicAt(path) != null || handlers(path) != null;
  }

  /** Sends all requests to one handler, even for unknown paths, while the condition is false. */
  public void divertUnless(BooleanSupplier isServing, Handler handler) {
    diversion = new Diversion(isServing, handler);
  }

  /** Sets what adds login cookies to the responses to WAMP WebSocket handshakes. */
  public HttpRoutes withCookieIssuer(LoginCookieHeaders.Issuer issuer) {
    cookieIssuer = issuer;
    return this;
  }

  LoginCookieHeaders.@Nullable Issuer cookieIssuer() {
    return cookieIssuer;
  }

  /** Sets the lookup for {@link HttpExchange#loginUrl}. */
  public HttpRoutes withLoginStarts(LoginStarts starts) {
    loginStarts = starts;
    return this;
  }

  LoginStarts loginStarts() {
    return loginStarts;
  }

  /** Serves another protocol than WAMP over WebSocket at a path. */
  public HttpRoutes addWebSocket(String path, StreamProtocol protocol) {
    streams.put(path, protocol);
    return this;
  }

  /**
   * Accepts WebSocket handshakes at paths whose other requests go to ordinary routes.
   *
   * @param protocols returns the protocol for a path, or null; it must not block
   */
  public HttpRoutes addUpgrades(Function<String, @Nullable StreamProtocol> protocols) {
    upgrades.add(protocols);
    return this;
  }

  /** Returns the protocol for a request that is a WebSocket handshake, or null. */
  @Nullable StreamProtocol upgradeAt(String path) {
    StreamProtocol found = webSocketAt(path);
    for (int i = 0; found == null && i < upgrades.size(); i++) {
      found = upgrades.get(i).apply(path);
    }
    return found;
  }

  /** Returns the protocol that {@link #addWebSocket} added for a path, or null. */
  @Nullable StreamProtocol webSocketAt(String path) {
    return streams.get(path);
  }

  /** Shows browsers a page at the root, unless a route replaces it, and at the WebSocket path. */
  public HttpRoutes withFrontPage(FrontPage page) {
    front = page;
    return this;
  }

  /**
   * Sets the fallback handler for requests without a route, including those for the front page: see
   * {@link #showFrontPage}.
   *
   * @param longestBody its maximum body size, in bytes
   */
  public HttpRoutes withOthers(Handler handler, int longestBody) {
    others = handler;
    bodySize = longestBody;
    return this;
  }

  /**
   * Raises the listener's body size limit.
   *
   * @param longest the limit for all requests, in bytes
   */
  public HttpRoutes withBodies(int longest) {
    bodySize = longest;
    return this;
  }

  /** Returns the handlers' body size limit, or 0 to use the listener's. */
  int bodySize() {
    return bodySize;
  }

  /** Responds with the front page if the request asks for it, and otherwise returns false. */
  public boolean showFrontPage(HttpExchange exchange) {
    FrontPage page = front;
    if (page == null
        || !exchange.path().equals("/")
        || !(exchange.method().equals(HttpMethod.GET)
            || exchange.method().equals(HttpMethod.HEAD))) {
      return false;
    }
    show(page, exchange, HttpResponseStatus.OK);
    return true;
  }

  @Nullable FrontPage front() {
    return front;
  }

  private static void put(
      Map<String, Handler> handlers, HttpMethod method, String path, Handler handler) {
    if (handlers.putIfAbsent(method.name(), handler) != null) {
      throw new IllegalStateException("there is a route for " + method + " " + path + " already");
    }
  }

  Match find(HttpMethod method, String path) {
    Diversion diverted = diversion;
    if (diverted != null && !diverted.isServing.getAsBoolean()) {
      return new Match.Found(diverted.handler);
    }
    Handler changing = exact.containsKey(path) ? null : dynamicAt(path);
    if (changing != null) {
      return new Match.Found(changing);
    }
    Map<String, Handler> handlers = handlers(path);
    if (handlers == null) {
      Handler rest = others;
      return rest == null ? new Match.Unknown() : new Match.Found(rest);
    }
    Handler handler = handlers.get(method.name());
    if (handler == null && method.equals(HttpMethod.HEAD)) {
      handler = handlers.get(HttpMethod.GET.name());
    }
    return handler == null
        ? new Match.OtherMethods(new TreeSet<>(handlers.keySet()))
        : new Match.Found(handler);
  }

  private @Nullable Map<String, Handler> handlers(String path) {
    Map<String, Handler> handlers = exact.get(path);
    if (handlers != null) {
      return handlers;
    }
    for (Prefix prefix : prefixes) {
      if (isBelow(path, prefix.path)) {
        return prefix.handlers;
      }
    }
    FrontPage page = front;
    return page != null && others == null && path.equals("/")
        ? Map.of(HttpMethod.GET.name(), exchange -> show(page, exchange, HttpResponseStatus.OK))
        : null;
  }

  static void show(FrontPage page, HttpExchange exchange, HttpResponseStatus status) {
    exchange.respond(HtmlPage.response(status, page.content(exchange)));
  }

  private static boolean isBelow(String path, String prefix) {
    return prefix.equals("/")
        || (path.startsWith(prefix)
            && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/'));
  }
}
