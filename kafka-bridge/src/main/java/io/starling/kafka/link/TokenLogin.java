package io.starling.kafka.link;

import io.starling.kafka.feature.KafkaLoginSettings;
import io.starling.kit.http.BlockingClient;
import io.starling.kit.http.TokenSource;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * Fetches Kafka login tokens with the OAuth 2.0 client credentials grant. Kafka's library requests
 * a new token before the last one expires. Its own handler needs Jackson, which would be the
 * bridge's largest jar.
 *
 * <p>Threads: one at a time, which may block.
 */
public final class TokenLogin implements AuthenticateCallbackHandler {

  private static final int RESPONSE_MAX = 256 << 10;

  private record Token(
      String value, long lifetimeMs, Long startTimeMs, String principalName, Set<String> scope)
      implements OAuthBearerToken {

    @Override
    public String toString() {
      return principalName + " until " + lifetimeMs;
    }
  }

  private URI endpoint = URI.create("");

  private BrokerAccess access = BrokerAccess.in(Map.of());

  /** Called by Kafka's library. */
  public TokenLogin() {}

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
    endpoint =
        URI.create(String.valueOf(configs.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)));
    access = BrokerAccess.in(configs);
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
    KafkaLoginSettings login = Objects.requireNonNull(access.login());
    String clientId = login.username();
    long now = System.currentTimeMillis();
    try (BlockingClient client =
        new BlockingClient(access.outbound().unrestricted(), RESPONSE_MAX)) {
      TokenSource.Token token =
          client.await(
              new TokenSource(endpoint, clientId, login.password(), login.scope())::request);
      return new Token(
          token.value().reveal(), now + token.lifetime().toMillis(), now, clientId, Set.of());
    } catch (IOException failed) {
      throw new IOException("got no token from " + endpoint + ": " + failed.getMessage(), failed);
    }
  }

  @Override
  public void close() {}
}
