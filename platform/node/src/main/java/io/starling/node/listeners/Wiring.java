package io.starling.node.listeners;

import io.starling.node.config.BindAddress;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.LimitSettings;
import io.starling.node.config.ListenerSettings;
import io.starling.node.config.ListenerTls;
import io.starling.settings.Origin;
import io.starling.transport.Listener;
import io.starling.transport.TransportSettings;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings.Strangers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** Converts the configuration to the transport's settings. */
final class Wiring {

  private Wiring() {}

  /** Returns the settings that all listeners share. */
  static TransportSettings transport(EffectiveConfiguration effective) {
    LimitSettings limits = effective.configuration().limits();
    return TransportSettings.DEFAULT
        .with(effective.configuration().transport())
        .with(limits.messages())
        .with(limits.receiving())
        .with(limits.sending())
        .with(limits.silence())
        .with(limits.connections())
        .withLoopbackFree(effective.developmentMode());
  }

  /**
   * Builds a transport listener.
   *
   * @param strangers the policy for web pages
   * @param front the routes of a client listener
   * @param admin the routes of an admin listener
   * @param httpIdleTimeout how long an HTTP connection stays open between requests
   * @param dataDir where a development certificate is stored
   */
  static Listener listener(
      String name,
      ListenerSettings settings,
      Strangers strangers,
      HttpRoutes front,
      HttpRoutes admin,
      Duration httpIdleTimeout,
      Path dataDir) {
    Listener listener =
        switch (settings.type()) {
          case HTTP ->
              Listener.http(name, settings.tcpAddresses())
                  .withHttp(settings.http())
                  .withRoutes(front);
          case ADMIN_HTTP -> Listener.adminHttp(name, admin, settings.tcpAddresses());
          case RAW_TCP -> Listener.rawTcp(name, settings.tcpAddresses());
          case RAW_UNIX ->
              Listener.rawUnix(name, settings.socketPath())
                  .withSocketMode(settings.socketMode().permissions());
          case MQTT, CLUSTER ->
              throw new IllegalArgumentException(name + " is not for WAMP or HTTP");
        };
    return secured(
            listener.withHttp(
                listener
                    .http()
                    .withIdleTimeout(httpIdleTimeout)
                    .withPages(settings.origins(), strangers)),
            settings,
            dataDir)
        .withRealms(Set.copyOf(settings.realms()))
        .withFormats(Set.copyOf(settings.serializers()));
  }

  /** Adds the TLS and proxy settings, which listeners of all protocols have. */
  static Listener secured(Listener listener, ListenerSettings settings, Path dataDir) {
    ListenerTls tls = settings.tls();
    Listener encrypted =
        tls == null ? listener : listener.withTls(tls.settings(dataDir.resolve(listener.name())));
    return encrypted.withProxies(settings.proxies());
  }

  /**
   * Returns the policy for web pages: {@code origins}, if it is configured. In development mode any
   * client may do anything, so foreign pages are refused unless {@code origins} explicitly lists
   * them or {@code *}.
   */
  static Strangers strangers(
      EffectiveConfiguration effective, String name, ListenerSettings listener) {
    boolean isChosen =
        !(effective.origin("listeners." + name + ".origins") instanceof Origin.Default);
    if (!effective.developmentMode()) {
      return isChosen ? Strangers.CHOSEN : Strangers.TOLD;
    }
    if (isChosen && listener.origins().contains("*")) {
      return Strangers.CHOSEN;
    }
    return listener.bind().stream().allMatch(BindAddress::isLocal)
        ? Strangers.REFUSED_BY_NAME
        : Strangers.REFUSED;
  }
}
