package io.starling.kafka.feature;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The section {@code login} of a connection to Kafka. */
public record KafkaLoginSettings(
    @Key(
            fallback = "scram-sha-512",
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc = "The SASL mechanism.")
        Mechanism mechanism,
    @Key(
            applies = Applies.AT_RELOAD,
            doc = "The Kafka user name, or the client id for `oauthbearer`.")
        String username,
    @Key(
            applies = Applies.AT_RELOAD,
            doc = "The user's password, or the client secret for `oauthbearer`.")
        Secret password,
    @Key(
            unset = "none",
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc = "Token endpoint for `oauthbearer`, such as `https://login.example.com/token`.")
        @Nullable String tokenUrl,
    @Key(unset = "none", doc = "Scope to request with `oauthbearer`.") @Nullable String scope) {

  private static final String TOKEN_LOGIN = "io.starling.kafka.link.TokenLogin";

  /** The SASL mechanisms. */
  public enum Mechanism {
    PLAIN("PLAIN", "plain.PlainLoginModule"),
    SCRAM_SHA_256("SCRAM-SHA-256", "scram.ScramLoginModule"),
    SCRAM_SHA_512("SCRAM-SHA-512", "scram.ScramLoginModule"),
    OAUTHBEARER("OAUTHBEARER", "oauthbearer.OAuthBearerLoginModule");

    private final String name;
    private final String module;

    Mechanism(String name, String module) {
      this.name = name;
      this.module = module;
    }
  }

  /** Checks that the OAuth keys match the mechanism. */
  public KafkaLoginSettings {
    if ((mechanism == Mechanism.OAUTHBEARER) != (tokenUrl != null)) {
      throw ConfigException.of(
          "token-url", "is required for the mechanism oauthbearer, and not allowed for others");
    }
    if (scope != null && mechanism != Mechanism.OAUTHBEARER) {
      throw ConfigException.of("scope", "is allowed only for the mechanism oauthbearer");
    }
  }

  Map<String, String> library() {
    Map<String, String> library = new HashMap<>();
    library.put("sasl.mechanism", mechanism.name);
    if (tokenUrl == null) {
      library.put("sasl.jaas.config", module("username", "password"));
    } else {
      library.put("sasl.oauthbearer.token.endpoint.url", tokenUrl);
      library.put("sasl.login.callback.handler.class", TOKEN_LOGIN);
      library.put("sasl.jaas.config", module("clientId", "clientSecret"));
    }
    return library;
  }

  /** Builds {@code sasl.jaas.config}, which Kafka's library masks when it logs its settings. */
  private String module(String nameKey, String secretKey) {
    return "org.apache.kafka.common.security."
        + mechanism.module
        + " required "
        + nameKey
        + '='
        + quoted(username)
        + ' '
        + secretKey
        + '='
        + quoted(password.reveal())
        + (scope == null ? "" : " scope=" + quoted(scope))
        + ';';
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
