package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpResponse;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.kit.endpoint.AccessLog;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.ResponseWatcher;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request's id, and its line in the access log. The line repeats nothing that the client wrote,
 * because a path, a header or a refused user name can contain a secret.
 *
 * <p>Threads: belongs to the connection's loop, except for {@link #id} and {@link #loggedIn}.
 */
final class AccessEntry implements ResponseWatcher {

  private static final Logger LOG = LoggerFactory.getLogger(AccessLog.LOGGER);

  /** The status that nginx logs for a request whose connection closed before any response. */
  private static final int NO_RESPONSE = 499;

  private final HttpExchange exchange;
  private final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  private final long begun = System.nanoTime();
  private @Nullable Endpoint endpoint;
  private volatile String user = "";
  private int status = NO_RESPONSE;

  AccessEntry(HttpExchange exchange) {
    this.exchange = exchange;
  }

  String id() {
    return id;
  }

  /** Logs the request when it ends, if the access log is on. A second call changes nothing. */
  void logAtEnd() {
    if (LOG.isInfoEnabled()) {
      exchange.watch(this);
    }
  }

  void matched(Endpoint route) {
    endpoint = route;
  }

  void loggedIn(String authid) {
    user = authid;
  }

  @Override
  public void begins(HttpResponse head) {
    status = head.status().code();
    head.headers().set(Responder.REQUEST_ID, id);
  }

  @Override
  public void ended(boolean isComplete) {
    String method = exchange.method().name();
    LOG.atInfo()
        .addKeyValue("request", id)
        .addKeyValue("method", HttpGateway.METHODS.contains(method) ? method : "OTHER")
        .addKeyValue("realm", endpoint == null ? "" : quotable(endpoint.realm().text()))
        .addKeyValue("api", endpoint == null ? "" : quotable(endpoint.specification()))
        .addKeyValue("route", endpoint == null ? "" : quotable(endpoint.path()))
        .addKeyValue("user", quotable(user))
        .addKeyValue("address", Objects.requireNonNullElse(exchange.address(), ""))
        .addKeyValue("status", status)
        .addKeyValue("millis", TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun) / 1e3)
        .addKeyValue("complete", isComplete)
        .log("a request ended");
  }

  /** The log escapes control characters, but quotes and backslashes could forge fields. */
  private static String quotable(String name) {
    return name.replace("\"", "%22").replace("\\", "%5C");
  }
}
