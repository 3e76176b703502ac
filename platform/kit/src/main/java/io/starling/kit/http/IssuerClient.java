package io.starling.kit.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.security.oauth.Fetcher;
import io.starling.security.oauth.OAuthSettings;
import io.starling.wamp.retry.RetryAfter;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

/**
 * Fetches the metadata and keys of token issuers. Each request has a connection of its own, because
 * the issuers of several realms can share a host, and a late response must not swap their keys.
 *
 * <p>Thread-safe.
 */
public final class IssuerClient implements Fetcher, AutoCloseable {

  private static final int DOCUMENT_MAX = 256 << 10;

  private final BlockingClient client;
  private final Duration timeout;

  /**
   * Creates a client without connections.
   *
   * @throws IllegalArgumentException if the issuers' trust store has no certificates
   */
  public IssuerClient(OutboundPolicy policy, OAuthSettings settings) {
    this.client = new BlockingClient(policy.trustingIssuers(settings), DOCUMENT_MAX);
    this.timeout = settings.timeout();
  }

  @Override
  public String fetch(URI address) throws IOException {
    Upstreams.Response response =
        client.send(
            Upstream.originOf(address),
            new Upstreams.Request(
                HttpMethod.GET,
                Upstream.targetOf(address),
                new DefaultHttpHeaders()
                    .set(HttpHeaderNames.ACCEPT, HttpHeaderValues.APPLICATION_JSON)
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                    .set(HttpHeaderNames.USER_AGENT, "starling"),
                new byte[0],
                timeout,
                timeout,
                0));
    return switch (response.status()) {
      case 200 -> new String(response.body(), StandardCharsets.UTF_8);
      case 429, 503 ->
          throw new Busy(
              response.status(),
              RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now()));
      default -> throw new IOException("the response has the status " + response.status());
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
