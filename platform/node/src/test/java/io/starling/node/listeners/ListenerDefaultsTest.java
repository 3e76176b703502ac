package io.starling.node.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.config.Configuration;
import io.starling.node.config.Configurations;
import io.starling.transport.Listener;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * The keys of a listener stand apart from {@link HttpSettings} and {@link TlsSettings}, which
 * programs that embed a router use as they were released: both have the same defaults.
 */
class ListenerDefaultsTest {
  private static final Path FOLDER = Path.of("data");
  private static final HttpRoutes ROUTES = new HttpRoutes();

  private static Listener listener(String name, String yaml) {
    Configuration configuration = Configurations.parse("c", yaml).configuration();
    return Wiring.listener(
        name,
        Objects.requireNonNull(configuration.listeners().get(name)),
        HttpSettings.Strangers.CHOSEN,
        ROUTES,
        ROUTES,
        HttpSettings.DEFAULT.idleTimeout(),
        FOLDER);
  }

  @Test
  void ofHttp() {
    Listener embedded = Listener.http("http", new InetSocketAddress("127.0.0.1", 0));

    Listener configured = listener("http", "");

    assertThat(configured.http()).isEqualTo(embedded.http());
    assertThat(configured.formats()).isEqualTo(embedded.formats());
    assertThat(configured.realms()).isEqualTo(embedded.realms());
    assertThat(configured.socketMode()).isEqualTo(embedded.socketMode());
    assertThat(configured.proxies().header()).isEqualTo(embedded.proxies().header());
    assertThat(configured.proxies().way()).isEqualTo(embedded.proxies().way());
  }

  @Test
  void ofTls() {
    Listener configured =
        listener("https", "listeners: {https: {tls: {development-certificate: true}}}");

    assertThat(configured.tls()).isEqualTo(TlsSettings.development(FOLDER.resolve("https")));
  }
}
