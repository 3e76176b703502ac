package io.starling.transport.http;

import io.starling.transport.link.AddressLimit;
import io.starling.transport.link.NettyLoop;
import java.util.ArrayList;
import java.util.List;

/**
 * What all connections of an HTTP listener share.
 *
 * <p>Threads: safe for all.
 */
public final class HttpService {

  private final HttpSettings settings;
  private final HttpRoutes routes;
  private final Pages pages;
  private final List<HttpTransports<?>> transports;

  /**
   * Creates the shared state of a listener.
   *
   * @param perAddress counts each address's HTTP transports across all listeners
   */
  @SuppressWarnings("exports")
  public HttpService(HttpSettings settings, HttpRoutes routes, AddressLimit perAddress) {
    this.settings = settings;
    this.routes = routes;
    this.pages = new Pages(settings);
    List<HttpTransports<?>> kinds = new ArrayList<>();
    HttpSettings.LongPoll longPoll = settings.longPoll();
    if (longPoll != null) {
      kinds.add(new LongPolls(settings, pages, longPoll, perAddress));
    }
    HttpSettings.EventStream eventStream = settings.eventStream();
    if (eventStream != null) {
      kinds.add(new EventStreams(settings, pages, eventStream, perAddress));
    }
    this.transports = List.copyOf(kinds);
  }

  HttpSettings settings() {
    return settings;
  }

  Pages pages() {
    return pages;
  }

  /** Changes the allowed origins for later requests. Open WebSockets stay open. */
  public void allowOrigins(List<String> origins, HttpSettings.Strangers strangers) {
    pages.allow(origins, strangers);
  }

  HttpRoutes routes() {
    return routes;
  }

  List<HttpTransports<?>> transports() {
    return transports;
  }

  /** Returns the highest body size limit of any request. */
  int bodyMax(NettyLoop loop) {
    int most = Math.max(settings.bodySize(), routes.bodySize());
    return transports.isEmpty() ? most : Math.max(most, loop.messageSize());
  }

  /** Returns a request's body size limit, which is lower before login. */
  int bodyMax(NettyLoop loop, String target) {
    for (HttpTransports<?> kind : transports) {
      if (kind.serves(target)) {
        return kind.hasLoggedIn(target) ? bodyMax(loop) : loop.helloSize();
      }
    }
    return transports.isEmpty()
        ? Math.max(settings.bodySize(), routes.bodySize())
        : Math.max(routes.bodySize(), Math.min(settings.bodySize(), loop.helloSize()));
  }

  /** Closes the HTTP transports, which outlive connections. */
  public void close() {
    transports.forEach(HttpTransports::close);
  }
}
