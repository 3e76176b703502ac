package io.starling.openid.provider;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.kit.http.BlockingClient;
import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.Upstream;
import io.starling.kit.http.Upstreams;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The connections to all providers, under the node's outbound policy. It is created on first use.
 * Each request has its own connection, because the providers of several realms can share a host.
 *
 * <p>Threads: safe for all, except event loops.
 */
final class ProviderHttp implements AutoCloseable {

  static final int RESPONSE_MAX = 256 << 10;
  private static final Duration REFRESH_TIMEOUT_MIN = Duration.ofSeconds(30);

  private final OAuthSettings settings;
  private final BlockingClient client;
  private final IssuerClient documents;
  private final Issuers keys;

  ProviderHttp(OutboundPolicy policy, OAuthSettings settings) {
    this.settings = settings;
    this.client = new BlockingClient(policy.trustingIssuers(settings), RESPONSE_MAX);
    this.documents = new IssuerClient(policy, settings);
    this.keys = new Issuers(settings, documents);
  }

  /** Returns the cache of the providers' signing keys. */
  Issuers keys() {
    return keys;
  }

  String fetch(URI url) throws IOException {
    return documents.fetch(checked(url));
  }

  Upstreams.Response get(URI url, Secret bearer) throws IOException {
    HttpHeaders headers = new DefaultHttpHeaders();
    return send(
        HttpMethod.GET,
        url,
        headers.set(HttpHeaderNames.AUTHORIZATION, "Bearer " + bearer.reveal()),
        "",
        settings.timeout());
  }

  Duration timeout() {
    return settings.timeout();
  }

  /** No user waits for a refresh, and a late response can have the only valid refresh token. */
  Duration refreshTimeout() {
    return Collections.max(List.of(timeout(), REFRESH_TIMEOUT_MIN));
  }

  Upstreams.Response post(Messages.Post post, Duration timeout) throws IOException {
    HttpHeaders headers = new DefaultHttpHeaders();
    post.headers().forEach(headers::set);
    return send(HttpMethod.POST, post.url(), headers, post.body().reveal(), timeout);
  }

  /** It never retries, because a code or a refresh token may be valid only once. */
  private Upstreams.Response send(
      HttpMethod method, URI url, HttpHeaders headers, String body, Duration timeout)
      throws IOException {
    headers
        .set(HttpHeaderNames.ACCEPT, HttpHeaderValues.APPLICATION_JSON)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
        .set(HttpHeaderNames.USER_AGENT, "starling");
    return client.send(
        Upstream.originOf(checked(url)),
        new Upstreams.Request(
            method,
            Upstream.targetOf(url),
            headers,
            body.getBytes(StandardCharsets.UTF_8),
            settings.timeout(),
            timeout,
            0));
  }

  /** Refuses an address that would expose a secret to the network. */
  URI checked(URI url) throws IOException {
    if (WebUrls.parse(url.toString()) == null || !(settings.allowHttp() || WebUrls.isSecure(url))) {
      throw new IOException(
          "one of its endpoints is not an https URL; see security.oauth2.allow-http");
    }
    return url;
  }

  @Override
  public void close() {
    client.close();
    documents.close();
  }
}
