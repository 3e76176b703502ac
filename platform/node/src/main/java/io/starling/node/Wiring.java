package io.starling.node;

import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.node.config.BindAddress;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.LimitSettings;
import io.starling.node.config.ListenerSettings;
import io.starling.node.config.ListenerTls;
import io.starling.node.config.SecuritySettings;
import io.starling.node.host.NodeException;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.security.authentication.ListenerPolicy;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Cidr;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.TokenVerifier;
import io.starling.settings.Origin;
import io.starling.transport.Listener;
import io.starling.transport.SocketSettings;
import io.starling.transport.TransportSettings;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings.Strangers;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the configuration means to the router and the transport. */
final class Wiring {

  private Wiring() {}

  /** Returns the tickets of users, with the keys that they are signed with. */
  static Tickets tickets(
      SecuritySettings security, SecurityDirectory directory, SecretStore secrets, Clock clock) {
    return new Tickets(
        directory,
        new RealmKeys(
            secrets, security.ticket().maxExpiryTime().plus(security.clockLeeway()), clock),
        new TokenVerifier(clock, security.clockLeeway()),
        security.ticket(),
        secrets,
        clock);
  }

  /** Returns the policy for outbound connections. Development mode allows this machine. */
  static OutboundPolicy outbound(EffectiveConfiguration effective) {
    try {
      return OutboundPolicy.of(effective.configuration().outbound(), System.getenv())
          .allowing(
              effective.developmentMode()
                  ? List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1"))
                  : List.of());
    } catch (IllegalArgumentException e) {
      throw new NodeException("outbound: " + e.getMessage(), e);
    }
  }

  /** Returns the client that fetches the keys of token issuers. */
  static IssuerClient issuerClient(Configuration configuration, OutboundPolicy outbound) {
    try {
      return new IssuerClient(
          configuration.outbound().restrictIssuers() ? outbound : outbound.unrestricted(),
          configuration.security().oauth2());
    } catch (IllegalArgumentException e) {
      throw new NodeException("security.oauth2.trust: " + e.getMessage(), e);
    }
  }

  /** Returns the paths that HTTP listeners and features reserve. */
  static List<String> reservedPaths(Configuration configuration) {
    List<String> taken = new ArrayList<>();
    for (ListenerSettings listener : configuration.listeners().values()) {
      if (listener.enabled() && listener.type() == ListenerSettings.Type.HTTP) {
        taken.add(listener.path());
        if (listener.mqtt().realm() != null) {
          taken.add(listener.mqtt().path());
        }
        if (listener.longPoll().enabled()) {
          taken.add(listener.longPoll().path());
        }
        if (listener.sse().enabled()) {
          taken.add(listener.sse().path());
        }
      }
    }
    taken.addAll(configuration.features().paths());
    taken.removeIf(String::isEmpty);
    return taken;
  }

  /** Returns the limits of the router. */
  static Limits limits(LimitSettings limits) {
    Limits said = limits.routing();
    long memory = said.quotas().of(Quota.ROUTING_SIZE);
    return memory > 0
        ? said
        : said.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, Runtime.getRuntime().maxMemory() / 4)));
  }

  /** Returns the settings that all listeners share. */
  static TransportSettings transport(
      SocketSettings sockets, LimitSettings limits, boolean developmentMode) {
    return TransportSettings.DEFAULT
        .with(sockets)
        .with(limits.messages())
        .with(limits.receiving())
        .with(limits.sending())
        .with(limits.silence())
        .with(limits.connections())
        .withLoopbackFree(developmentMode);
  }

  /** Less than for others, since documents take several times as much when they are read. */
  static long uploadSize(LimitSettings limits) {
    long said = limits.uploadSize().bytes();
    return said == 0 ? Runtime.getRuntime().maxMemory() / 16 : said;
  }

  /**
   * Returns a listener of the transport.
   *
   * @param strangers what counts for web pages
   * @param front what browsers are shown at listeners for clients
   * @param admin what admin listeners serve
   * @param httpIdleTimeout how long a connection of HTTP stays open between requests
   * @param dataDir where a certificate for development is kept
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
              Listener.http(name, tcpAddresses(settings))
                  .withHttp(settings.http())
                  .withRoutes(front);
          case ADMIN_HTTP -> Listener.adminHttp(name, admin, tcpAddresses(settings));
          case RAW_TCP -> Listener.rawTcp(name, tcpAddresses(settings));
          case RAW_UNIX ->
              Listener.rawUnix(name, socketPath(settings))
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

  /** Returns where a listener of an internet type listens. */
  static InetSocketAddress[] tcpAddresses(ListenerSettings settings) {
    return settings.bind().stream()
        .map(
            address ->
                switch (address) {
                  case BindAddress.HostPort hostPort -> hostPort.resolve();
                  case BindAddress.UnixSocket unix -> throw misplaced(unix);
                })
        .toArray(InetSocketAddress[]::new);
  }

  private static Path socketPath(ListenerSettings settings) {
    return switch (settings.bind().getFirst()) {
      case BindAddress.UnixSocket unix -> unix.path();
      case BindAddress.HostPort hostPort -> throw misplaced(hostPort);
    };
  }

  private static IllegalStateException misplaced(BindAddress address) {
    return new IllegalStateException("ListenerSettings let pass the address " + address);
  }

  /**
   * Returns what counts for web pages: {@code origins}, if somebody has written it. In development
   * mode all may do anything, so nobody is let in but who is named, unless that is everybody.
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

  /** Returns the login settings of each listener. */
  static Map<String, ListenerPolicy> listenerPolicies(Configuration configuration) {
    Map<String, ListenerPolicy> policies = new HashMap<>();
    configuration.listeners().forEach((name, listener) -> policies.put(name, listener.logins()));
    return policies;
  }
}
