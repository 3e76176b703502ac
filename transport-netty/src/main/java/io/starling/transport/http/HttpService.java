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
   * Makes the service of a listener.
   *
   * @param perAddress counts the HTTP transports of each address, of all listeners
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

  /** Applies other origins to the requests that follow. Open WebSockets stay open. */
  public void allowOrigins(List<String> origins, HttpSettings.Strangers strangers) {
    pages.allow(origins, strangers);
  }

  HttpRoutes routes() {
    return routes;
  }

  List<HttpTransports<?>> transports() {
    return transports;
  }

  /** Returns the longest body that any request may have. */
  int bodyMax(NettyLoop loop) {
    int most = Math.max(settings.bodySize(), routes.bodySize());
    return transports.isEmpty() ? most : Math.max(most, loop.messageSize());
  }

  /** Returns the longest body of a request, which is short for who has not logged in. */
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

  /** Ends what outlives connections: the HTTP transports. */
  public void close() {
    transports.forEach(HttpTransports::close);
  }
}
