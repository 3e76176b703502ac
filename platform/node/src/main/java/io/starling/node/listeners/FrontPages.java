package io.starling.node.listeners;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.node.host.ConsoleFiles;
import io.starling.node.host.ManualFiles;
import io.starling.transport.http.HtmlPage;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes.FrontPage;

/** The landing pages that a listener shows in a browser. */
public final class FrontPages {
  private static final String MORE =
      "<p>Learn more: <code>starling help</code>, the <code>docs</code> folder of the"
          + " source, and <a href=\"https://wamp-proto.org\">wamp-proto.org</a>.</p>\n";

  private static final String CONSOLE =
      "<p>Monitor and manage this node in <a href=\"console/\">the console</a>.</p>\n";

  private static final String MANUAL = "<p>Read <a href=\"manual/\">the manual</a>.</p>\n";

  private FrontPages() {}

  /**
   * Returns the page of a client listener.
   *
   * @param path the WebSocket path
   */
  static FrontPage ofClients(String version, String path) {
    return exchange -> {
      String url =
          HtmlPage.escape((isSecure(exchange) ? "wss://" : "ws://") + host(exchange) + path);
      return heading(version)
          + "<p>This is a router for WAMP: remote procedure calls and publish/subscribe. It is for"
          + " programs; a browser alone sees only this page.</p>\n"
          + "<p>WAMP clients connect to <code>"
          + url
          + "</code>. In a terminal:</p>\n<pre>starling subscribe com.example.news --url "
          + url
          + "</pre>\n"
          + MORE;
    };
  }

  /** Returns the page of a listener for administration. */
  public static FrontPage ofAdministration(String version) {
    String manual = ManualFiles.ofThisNode().isInstalled() ? MANUAL : "";
    return _ ->
        heading(version)
            + "<p>This is the administration port of a WAMP router. Clients connect to"
            + " another port, which <code>starling start</code> prints.</p>\n"
            + (ConsoleFiles.areThere() ? CONSOLE : "")
            + manual
            + "<p>These paths need no login: <a href=\"/serving\">/serving</a>,"
            + " <a href=\"/ready\">/ready</a> and <a href=\"/live\">/live</a>."
            + " By default, <a href=\"/metrics\">/metrics</a> needs none either. With a"
            + " login, you can also use <code>/realms</code> and the other paths in"
            + " <code>docs/administration.md</code>.</p>\n"
            + MORE;
  }

  private static String heading(String version) {
    return "<h1>Starling " + HtmlPage.escape(version) + "</h1>\n";
  }

  /** Also true behind a TLS proxy. The header needs no trust, because the result is only shown. */
  private static boolean isSecure(HttpExchange exchange) {
    return exchange.isSecure()
        || "https".equalsIgnoreCase(exchange.headers().get("X-Forwarded-Proto"));
  }

  private static String host(HttpExchange exchange) {
    String host = exchange.headers().get(HttpHeaderNames.HOST);
    return host == null ? "this-host" : host;
  }
}
