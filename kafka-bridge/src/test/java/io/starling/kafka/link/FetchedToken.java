package io.starling.kafka.link;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.KafkaLoginSettings;
import io.starling.kit.http.OutboundPolicy;
import io.starling.settings.Secret;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** The token that the node would log in with at Kafka. */
public record FetchedToken(String value) {

  /** Fetches one as Kafka's library does. */
  public static FetchedToken of(String url) throws IOException, UnsupportedCallbackException {
    OAuthBearerTokenCallback wanted = new OAuthBearerTokenCallback();
    TokenLogin login = new TokenLogin();
    KafkaLoginSettings client =
        new KafkaLoginSettings(
            KafkaLoginSettings.Mechanism.OAUTHBEARER, "ann", Secret.of("hush"), url, null);
    Map<String, Object> properties =
        new HashMap<>(Map.of(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL, url));
    new BrokerAccess(() -> new BrokerBridge.Identity(client, null), OutboundPolicy.DEFAULT)
        .addTo(properties);
    login.configure(properties, "OAUTHBEARER", List.of());
    login.handle(new Callback[] {wanted});
    return new FetchedToken(wanted.token().value());
  }
}
