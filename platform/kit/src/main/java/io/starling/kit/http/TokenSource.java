package io.starling.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.json.Json;
import io.starling.settings.Secret;
import io.starling.transport.http.UrlEncoded;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Requests OAuth 2.0 access tokens with a client secret (RFC 6749, section 4.4). Immutable. */
public final class TokenSource {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long DEFAULT_LIFETIME_SECONDS = 300;
  private static final long LIFETIME_SECONDS_MAX = Duration.ofDays(365).toSeconds();

  /** A form starts with a field and has no spaces, unlike JSON or an error page. */
  private static final Pattern FORM = Pattern.compile("\\w++=[!-~]*+");

  /** An access token, and how long it is valid from the time of its request. */
  public record Token(Secret value, Duration lifetime) {

    /** Returns the token in an issuer's response, or null if it has none. */
    public static @Nullable Token in(Upstreams.Response response) {
      Map<?, ?> fields = response.status() / 100 == 2 ? fieldsOf(response) : Map.of();
      return fields.get("access_token") instanceof String value && value.matches("[!-~]+")
          ? new Token(Secret.of(value), lifetime(fields.get("expires_in")))
          : null;
    }

    /** Some issuers send the number as a string, or 0 for a token that does not expire. */
    private static Duration lifetime(@Nullable Object expiresIn) {
      long seconds =
          switch (expiresIn) {
            case Number number -> number.longValue();
            case String text when text.matches("\\d{1,18}") -> Long.parseLong(text);
            case null, default -> 0;
          };
      return Duration.ofSeconds(
          seconds > 0 ? Math.min(seconds, LIFETIME_SECONDS_MAX) : DEFAULT_LIFETIME_SECONDS);
    }
  }

  private final URI endpoint;
  private final String authorization;
  private final byte[] form;

  /** Creates a source. A null scope asks for the issuer's default. */
  public TokenSource(URI endpoint, String clientId, Secret clientSecret, @Nullable String scope) {
    String login = encoded(clientId) + ':' + encoded(clientSecret.reveal());
    this.endpoint = endpoint;
    this.authorization = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    this.form =
        ("grant_type=client_credentials" + (scope == null ? "" : "&scope=" + encoded(scope)))
            .getBytes(UTF_8);
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, UTF_8);
  }

  /**
   * Returns the fields of an issuer's response; empty if it has none. The standard requires JSON,
   * but some issuers send a form, often as {@code text/plain}.
   */
  public static Map<?, ?> fieldsOf(Upstreams.Response response) {
    String body = new String(response.body(), UTF_8).strip();
    try {
      if (FORM.matcher(body).matches()) {
        return fieldsOfForm(body);
      }
      return Json.read(body) instanceof Map<?, ?> json ? json : Map.of();
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  private static Map<String, String> fieldsOfForm(String form) {
    Map<String, String> fields = new HashMap<>();
    UrlEncoded.fields(form).forEach((name, values) -> fields.put(name, values.getFirst()));
    return fields;
  }

  /** Requests a new token. */
  public CompletableFuture<Token> request(Upstreams client, EventLoop loop) {
    HttpHeaders headers =
        new DefaultHttpHeaders()
            .set(HttpHeaderNames.AUTHORIZATION, authorization)
            .set(HttpHeaderNames.ACCEPT, HttpHeaderValues.APPLICATION_JSON)
            .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_X_WWW_FORM_URLENCODED);
    Upstreams.Request request =
        new Upstreams.Request(
            HttpMethod.POST, Upstream.targetOf(endpoint), headers, form, TIMEOUT, TIMEOUT, 0);
    return client.send(loop, Upstream.originOf(endpoint), request).thenApply(TokenSource::parse);
  }

  private static Token parse(Upstreams.Response response) {
    Token token = Token.in(response);
    if (token == null) {
      throw new CompletionException(
          new IOException(
              response.status() / 100 == 2
                  ? "the token endpoint's response has no valid access_token"
                  : "the token endpoint responded with status " + response.status()));
    }
    return token;
  }
}
