package io.starling.kafka.feature;

import io.starling.kafka.feature.KafkaLoginSettings.Mechanism;
import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the login from the properties that a provider gives for Java or librdkafka clients. */
final class LoginProperties {

  private static final Set<String> CREDENTIALS = Set.of("username", "password");

  /** An option in {@code sasl.jaas.config}, with a quoted or a bare value. */
  private static final Pattern OPTION =
      Pattern.compile("(\\w+)\\s*=\\s*(?:([\"'])((?:\\\\.|(?!\\2).)*+)\\2|([^\\s;\"']+))");

  private LoginProperties() {}

  /**
   * Removes all secrets from the properties, because those are displayed.
   *
   * @param section the connection's {@code login}
   * @return the login to use
   * @throws ConfigException if the properties describe a login that the node cannot use
   */
  static @Nullable KafkaLoginSettings extract(
      Map<String, String> properties, @Nullable KafkaLoginSettings section) {
    String name = properties.getOrDefault("sasl.mechanism", properties.get("sasl.mechanisms"));
    Mechanism mechanism = name == null ? null : mechanism(name);
    boolean hasJaas = properties.containsKey("sasl.jaas.config");
    Map<String, String> credentials = credentials(properties);
    properties
        .keySet()
        .removeAll(
            Set.of(
                "sasl.mechanism",
                "sasl.mechanisms",
                "sasl.jaas.config",
                "sasl.username",
                "sasl.password"));
    properties.keySet().forEach(LoginProperties::refuseSecret);
    properties.replaceAll(
        (key, value) -> key.endsWith("basic.auth.user.info") ? Secret.of(value).toString() : value);

    if (hasJaas || !credentials.isEmpty()) {
      if (section != null) {
        throw refusal("has credentials, and so has the section 'login'; remove one of them");
      }
      return login(mechanism, credentials);
    }
    if (mechanism != null && (section == null || section.mechanism() != mechanism)) {
      throw refusal(
          "sasl.mechanism needs the same login.mechanism, with login.username and login.password"
              + (mechanism == Mechanism.OAUTHBEARER ? " and login.token-url" : ""));
    }
    return section;
  }

  private static KafkaLoginSettings login(
      @Nullable Mechanism mechanism, Map<String, String> credentials) {
    if (mechanism == null) {
      throw refusal("has credentials, but no sasl.mechanism");
    }
    if (mechanism == Mechanism.OAUTHBEARER) {
      throw refusal(
          "cannot describe an OAuth login; use the section 'login', with login.token-url");
    }
    String username = credentials.get("username");
    String password = credentials.get("password");
    if (username == null || password == null || credentials.size() > CREDENTIALS.size()) {
      throw refusal("the credentials must have a username and a password, and only these");
    }
    return new KafkaLoginSettings(mechanism, username, Secret.of(password), null, null);
  }

  private static Mechanism mechanism(String name) {
    try {
      return Mechanism.valueOf(name.strip().toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException _) {
      throw refusal(
          "sasl.mechanism must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER; Amazon MSK's"
              + " IAM and Kerberos are not supported");
    }
  }

  private static Map<String, String> credentials(Map<String, String> properties) {
    Map<String, String> found = new HashMap<>();
    Matcher option = OPTION.matcher(properties.getOrDefault("sasl.jaas.config", ""));
    while (option.find()) {
      String quoted = option.group(3);
      found.put(
          option.group(1), quoted == null ? option.group(4) : quoted.replaceAll("\\\\(.)", "$1"));
    }
    for (String key : CREDENTIALS) {
      String value = properties.get("sasl." + key);
      if (value != null) {
        found.put(key, value);
      }
    }
    return found;
  }

  private static void refuseSecret(String key) {
    if (key.startsWith("sasl.") || key.contains("password") || key.startsWith("ssl.keystore")) {
      throw refusal(
          key + " cannot be set here, because it may hold a secret; use " + settingFor(key));
    }
  }

  private static String settingFor(String key) {
    if (key.startsWith("ssl.truststore")) {
      return "tls.ca, with a PEM file";
    }
    return key.startsWith("ssl.")
        ? "tls.certificate and tls.key, with PEM files"
        : "the section 'login'";
  }

  private static ConfigException refusal(String message) {
    return ConfigException.of("properties", message);
  }
}
