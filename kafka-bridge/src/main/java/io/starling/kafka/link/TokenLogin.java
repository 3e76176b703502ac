package io.starling.kafka.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.json.Json;
import io.starling.security.oauth.SmallExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Gets the tokens that the node logs in with at Kafka, by the client credentials of OAuth 2.0.
 * Kafka's library asks for a new one before the last has expired. Its own login for this needs
 * Jackson, which would be the largest jar of the bridge.
 *
 * <p>Threads: one at a time, which may wait.
 */
public final class TokenLogin implements AuthenticateCallbackHandler {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long LIFETIME_SECONDS = 300;
  private static final long LIFETIME_SECONDS_MAX = Duration.ofDays(365).toSeconds();

  private record Token(
      String value, long lifetimeMs, Long startTimeMs, String principalName, Set<String> scope)
      implements OAuthBearerToken {

    @Override
    public String toString() {
      return principalName + " until " + lifetimeMs;
    }
  }

  private URI endpoint = URI.create("");
  private Map<String, Object> options = Map.of();

  /** Made by Kafka's library. */
  public TokenLogin() {}

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
    endpoint =
        URI.create(String.valueOf(configs.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)));
    options = new HashMap<>(modules.getFirst().getOptions());
  }

  @Override
  public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      switch (callback) {
        case OAuthBearerTokenCallback wanted -> wanted.token(fetch());
        case SaslExtensionsCallback _ -> {} // There are none.
        default -> throw new UnsupportedCallbackException(callback);
      }
    }
  }

  private Token fetch() throws IOException {
    HttpURLConnection connection = (HttpURLConnection) endpoint.toURL().openConnection();
    connection.setRequestProperty("Authorization", "Basic " + credentials());
    try {
      return token(SmallExchange.of(connection, form().getBytes(UTF_8), TIMEOUT));
    } catch (IOException failed) {
      throw new IOException(endpoint + " gives no token; " + failed.getMessage(), failed);
    }
  }

  /** RFC 6749, section 2.3.1: both parts are encoded as in a form. */
  private String credentials() {
    String both = encoded("clientId") + ':' + encoded("clientSecret");
    return Base64.getEncoder().encodeToString(both.getBytes(UTF_8));
  }

  private String form() {
    return "grant_type=client_credentials"
        + (options.containsKey("scope") ? "&scope=" + encoded("scope") : "");
  }

  private String encoded(String option) {
    return URLEncoder.encode(String.valueOf(options.get(option)), UTF_8);
  }

  private Token token(String answer) throws IOException {
    long now = System.currentTimeMillis();
    try {
      if (Json.read(answer) instanceof Map<?, ?> told
          && told.get("access_token") instanceof String value) {
        long seconds = told.get("expires_in") instanceof Long said ? said : LIFETIME_SECONDS;
        Set<String> scope =
            told.get("scope") instanceof String said
                ? Set.copyOf(List.of(said.split(" ")))
                : Set.of();
        return new Token(
            value,
            now + Duration.ofSeconds(Math.clamp(seconds, 0, LIFETIME_SECONDS_MAX)).toMillis(),
            now,
            String.valueOf(options.get("clientId")),
            scope);
      }
    } catch (IllegalArgumentException malformed) {
      throw new IOException("its response is not valid JSON", malformed);
    }
    throw new IOException("its response has no access_token");
  }

  @Override
  public void close() {}
}
