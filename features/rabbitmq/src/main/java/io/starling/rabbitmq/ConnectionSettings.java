package io.starling.rabbitmq;

import io.starling.kit.http.ClientTls;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The section {@code rabbitmq.connections.NAME}. */
public record ConnectionSettings(
    @Key(
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc =
                "The nodes of one RabbitMQ cluster, as `amqp://host:5672/vhost`, or with `amqps://`"
                    + " for TLS. Without a path, the virtual host is `/`.")
        List<String> urls,
    @Key(
            unset = "the client certificate, or else `guest`",
            applies = Applies.AT_RELOAD,
            doc = "The node's RabbitMQ credentials.")
        @Nullable Login login,
    @Key(
            unset = "Java's default authorities",
            applies = Applies.AT_RELOAD,
            doc = "Certificates for `amqps://` URLs.")
        @Nullable ClientTls tls) {

  /** The section {@code login}. */
  public record Login(
      @Key(doc = "The RabbitMQ user name.") String username,
      @Key(doc = "The user's password.") Secret password) {}

  /** Validates the URLs. The errors do not quote them, because they can contain a password. */
  public ConnectionSettings {
    urls = List.copyOf(urls);
    if (urls.isEmpty()) {
      throw ConfigException.of("urls", "is empty; list at least one broker");
    }
    for (String url : urls) {
      if (parse(url).getScheme().equals("amqp") && tls != null) {
        throw ConfigException.of("tls", "has no effect with amqp://; use amqps://");
      }
    }
  }

  ClientTls tlsFiles() {
    return Objects.requireNonNullElse(tls, ClientTls.DEFAULT);
  }

  private static URI parse(String url) {
    if (url.contains("@")) {
      throw ConfigException.of(
          "urls", "must not contain a login; set login.username and login.password");
    }
    try {
      URI uri = new URI(url);
      if (url.matches("amqps?://[^/?#]+(/[^/?#]*)?") && uri.getRawAuthority() != null) {
        return uri;
      }
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw ConfigException.of("urls", "expected amqp://host:port/vhost or amqps://host:port/vhost");
  }
}
