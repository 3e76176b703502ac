package io.starling.mqtt.bridge;

import io.starling.kit.http.ClientTls;
import io.starling.kit.http.Upstream;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The section {@code mqtt-bridge.connections.NAME}. */
public record RemoteBrokerSettings(
    @Key(
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc =
                "The nodes of one broker, as `mqtt://host:1883`, or as `mqtts://host:8883` for TLS."
                    + " A private address must be in `outbound.allow`.")
        List<String> urls,
    @Key(unset = "none", applies = Applies.AT_RELOAD, doc = "The node's MQTT credentials.")
        @Nullable BrokerLogin login,
    @Key(
            unset = "`outbound.trust`",
            applies = Applies.AT_RELOAD,
            doc = "Certificates for `mqtts://` URLs.")
        @Nullable ClientTls tls,
    @Key(
            unset = "no limit",
            min = "1",
            max = "1000000",
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc = "Maximum number of messages that each rule sends in a second.")
        @Nullable Integer rate) {

  private static final int PORT = 1883;
  private static final int TLS_PORT = 8883;
  private static final int PORT_MAX = 0xFFFF;
  private static final Pattern URL =
      Pattern.compile("mqtt(s?)://(?:\\[([\\p{XDigit}:.]+)]|(\\w[\\w.-]*))(?::([1-9]\\d{0,4}))?/?");

  /** The section {@code login}. */
  public record BrokerLogin(
      @Key(doc = "The MQTT user name.") String username,
      @Key(unset = "none", doc = "The user's password.") @Nullable Secret password) {}

  /** Validates the URLs. The errors do not quote them, because they can contain a password. */
  public RemoteBrokerSettings {
    urls = List.copyOf(urls);
    if (urls.isEmpty()) {
      throw ConfigException.of("urls", "is empty; list at least one broker");
    }
    for (String url : urls) {
      if (!addressOf(url).isTls() && tls != null) {
        throw ConfigException.of("tls", "has no effect with mqtt://; use mqtts://");
      }
    }
  }

  ClientTls tlsFiles() {
    return Objects.requireNonNullElse(tls, ClientTls.DEFAULT);
  }

  static Upstream addressOf(String url) {
    if (url.contains("@")) {
      throw ConfigException.of(
          "urls", "must not contain a login; set login.username and login.password");
    }
    Matcher parts = URL.matcher(url);
    if (parts.matches()) {
      boolean isTls = !parts.group(1).isEmpty();
      int usual = isTls ? TLS_PORT : PORT;
      int port = parts.group(4) == null ? usual : Integer.parseInt(parts.group(4));
      if (port <= PORT_MAX) {
        String host = Objects.requireNonNullElse(parts.group(2), parts.group(3));
        return new Upstream(isTls, host, port, "");
      }
    }
    throw ConfigException.of("urls", "expected mqtt://host:port or mqtts://host:port");
  }
}
