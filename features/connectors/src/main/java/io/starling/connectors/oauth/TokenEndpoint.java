package io.starling.connectors.oauth;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.kit.http.TokenSource;
import io.starling.kit.http.TokenSource.Token;
import io.starling.kit.http.Upstream;
import io.starling.kit.http.Upstreams;
import io.starling.kit.session.SessionPool;
import io.starling.kit.work.RealmWorkers;
import io.starling.wamp.retry.RetryAfter;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests tokens from an issuer, through the node's HTTP client. Thread-safe. */
public record TokenEndpoint(
    OAuthClient client, Uri realm, Upstreams http, Supplier<EventLoop> loop) {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A client assertion that an error quotes could still be used. */
  private static final Pattern JWT = Pattern.compile("eyJ[\\w-]++\\.[\\w.-]++");

  /** Requests a new token. Loading the library and signing would block an event loop. */
  public CompletableFuture<Token> request() {
    CompletableFuture<TokenMessages> library = new CompletableFuture<>();
    CompletableFuture<Token> token = library.thenCompose(this::send);
    RealmWorkers.shared()
        .execute(
            realm,
            "the token request",
            () -> {
              var _ = library.completeAsync(TokenMessages::load, Runnable::run);
            },
            () -> library.completeExceptionally(new NoToken(SessionPool.TOO_MANY, Duration.ZERO)));
    return token;
  }

  private CompletableFuture<Token> send(TokenMessages messages) {
    TokenMessages.Request written = messages.request(client);
    HttpHeaders headers = new DefaultHttpHeaders();
    written.headers().forEach(headers::set);
    headers.set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_X_WWW_FORM_URLENCODED);
    headers.set(HttpHeaderNames.ACCEPT, HttpHeaderValues.APPLICATION_JSON);
    headers.set(HttpHeaderNames.USER_AGENT, "starling");
    Upstreams.Request request =
        new Upstreams.Request(
            HttpMethod.POST,
            Upstream.targetOf(client.tokenUrl()),
            headers,
            written.form().getBytes(StandardCharsets.UTF_8),
            TIMEOUT,
            TIMEOUT,
            0);
    return http.send(loop.get(), Upstream.originOf(client.tokenUrl()), request)
        .thenApply(TokenEndpoint::parse);
  }

  /** The SDK's own parser would refuse the many tokens that come without {@code token_type}. */
  private static Token parse(Upstreams.Response response) {
    Token token = Token.in(response);
    if (token != null) {
      return token;
    }
    int status = response.status();
    String error = errorIn(response);
    throw new NoToken(
        "the token endpoint responded with status "
            + status
            + (status / 100 == 2 ? ", but without a valid access_token" : "")
            + (error.isEmpty() ? "" : ": " + JWT.matcher(error).replaceAll("(hidden)")),
        RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now()));
  }

  /**
   * Returns the code and the description of an error; empty if the response has neither. The SDK's
   * parser removes quotes and non-ASCII characters, so an echoed secret would escape its mask.
   */
  private static String errorIn(Upstreams.Response response) {
    Map<?, ?> fields = TokenSource.fieldsOf(response);
    Map<?, ?> error = fields.get("error") instanceof Map<?, ?> nested ? nested : fields;
    return Stream.of("error", "error_description", "message")
        .filter(key -> error.get(key) instanceof String)
        .map(key -> String.valueOf(error.get(key)).replaceAll("\\p{Cc}++", " "))
        .collect(Collectors.joining(": "));
  }
}
