package io.starling.node.listeners;

import io.starling.kit.Feature;
import io.starling.node.cluster.JoinGate;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import io.starling.node.host.Banner;
import io.starling.node.host.NodeException;
import io.starling.transport.Listener;
import io.starling.transport.ListenerPurpose;
import io.starling.transport.NettyTransport;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's open and suspended listeners.
 *
 * <p>Threads: the node's thread opens them; the rest is safe for all.
 */
public final class OpenListeners {

  private static final Logger LOG = LoggerFactory.getLogger(OpenListeners.class);

  public static final String SHAPE =
      """
      Listener {
        node: string, name: string, type: string, state: string, urls: string[],
        for_clients: boolean
      }
      """;

  private final Configuration configuration;
  private final NettyTransport transport;
  private final Feature features;
  private final JoinGate gate;
  private final Path data;
  private final String version;
  private final Map<String, List<String>> addresses = new ConcurrentHashMap<>();

  /**
   * The MQTT protocol of each realm. The feature learns its realms before anything can publish.
   * Otherwise it would acknowledge events for sessions that it has not fetched yet.
   */
  private final Map<String, StreamProtocol> mqttByRealm = new HashMap<>();

  /** The time of each suspension, by listener name. */
  private final Map<String, Instant> suspended = new ConcurrentSkipListMap<>();

  /** The listeners closed during {@code cluster leave}. They do not count as suspended. */
  private final Set<String> closedForLeave = new HashSet<>();

  private boolean isStopping;

  /**
   * Opens no listener yet.
   *
   * @param features serve HTTP on the client listeners
   * @param data the folder for generated development certificates
   */
  OpenListeners(
      Configuration configuration,
      NettyTransport transport,
      Feature features,
      JoinGate gate,
      Path data,
      String version) {
    this.configuration = configuration;
    this.transport = transport;
    this.features = features;
    this.gate = gate;
    this.data = data;
    this.version = version;
    for (ListenerSettings settings : configuration.listeners().values()) {
      String realm =
          settings.type() == ListenerSettings.Type.MQTT
              ? settings.realm()
              : settings.mqtt().realm();
      if (settings.enabled() && realm != null) {
        mqttByRealm.computeIfAbsent(
            realm, uri -> features.protocol(ListenerSettings.Type.MQTT.toString(), Uri.of(uri)));
      }
    }
  }

  /**
   * Opens the enabled listeners of the matching types.
   *
   * @param admin the routes of admin listeners
   * @throws NodeException if an address is in use
   */
  public void open(
      Predicate<ListenerSettings.Type> kind, EffectiveConfiguration effective, HttpRoutes admin) {
    configuration
        .listeners()
        .forEach(
            (name, settings) -> {
              if (!settings.enabled() || !kind.test(settings.type())) {
                return;
              }
              if (settings.type() == ListenerSettings.Type.MQTT) {
                Listener plain =
                    Listener.stream(name, mqtt(settings.realm()), settings.tcpAddresses());
                open(Wiring.secured(plain, settings, data));
              } else {
                Listener listener =
                    Wiring.listener(
                        name,
                        settings,
                        Wiring.strangers(effective, name, settings),
                        clientRoutes(name, settings),
                        admin,
                        configuration.limits().httpIdleTimeout(),
                        data);
                open(
                    settings.type() == ListenerSettings.Type.ADMIN_HTTP
                        ? withCommands(listener)
                        : listener);
              }
            });
  }

  /** Applies the {@code origins} of a reloaded configuration to the listeners that it still has. */
  public void allowOrigins(EffectiveConfiguration written, Configuration running) {
    running
        .listeners()
        .forEach(
            (name, settings) -> {
              ListenerSettings wanted = written.configuration().listeners().get(name);
              if (wanted != null && wanted.type() == settings.type()) {
                transport.allowOrigins(
                    name, settings.origins(), Wiring.strangers(written, name, settings));
              }
            });
  }

  /** Accepts admin commands over WebSocket, even while the client listeners are suspended. */
  private Listener withCommands(Listener listener) {
    return listener
        .withRealms(Set.of(configuration.security().masterRealm()))
        .withHttp(listener.http().withWebSockets("/ws", HttpSettings.Compression.OFF, false));
  }

  private HttpRoutes clientRoutes(String name, ListenerSettings settings) {
    HttpRoutes routes =
        new HttpRoutes(name).withFrontPage(FrontPages.ofClients(version, settings.path()));
    features.addTo(routes);
    gate.guard(routes);
    if (settings.mqtt().realm() != null) {
      routes.addWebSocket(settings.mqtt().path(), mqtt(settings.mqtt().realm()));
    }
    return routes;
  }

  private StreamProtocol mqtt(@Nullable String realm) {
    StreamProtocol protocol = mqttByRealm.get(realm);
    if (protocol == null) {
      throw new NodeException("a listener serves MQTT, but that feature is not installed");
    }
    return protocol;
  }

  private void open(Listener listener) {
    ListenerPurpose purpose =
        isForClients(type(listener.name()))
            ? ListenerPurpose.CLIENTS
            : ListenerPurpose.ADMINISTRATION;
    try {
      opened(listener.name(), transport.open(listener, purpose));
    } catch (IOException e) {
      String message = "listener " + listener.name() + ": " + e.getMessage();
      throw message.contains("in use")
          ? NodeException.taken(message, e)
          : new NodeException(message, e);
    }
  }

  /** Records the addresses of an opened listener. */
  void opened(String name, Collection<? extends SocketAddress> at) {
    addresses.put(name, at.stream().map(OpenListeners::text).toList());
  }

  /** Returns each listener's addresses, as {@code host:port} or a path, in configuration order. */
  public Map<String, List<String>> addresses() {
    Map<String, List<String>> open = new LinkedHashMap<>();
    for (String name : configuration.listeners().keySet()) {
      List<String> found = addresses.get(name);
      if (found != null) {
        open.put(name, found);
      }
    }
    return open;
  }

  /** Returns the names of the open and suspended client listeners, in configuration order. */
  public List<String> ofClients() {
    return configuration.listeners().keySet().stream()
        .filter(name -> addresses.containsKey(name) || suspended.containsKey(name))
        .filter(name -> isForClients(type(name)))
        .toList();
  }

  /** Describes each listener that is open or suspended, in order of configuration. */
  public List<Map<String, Object>> describe() {
    List<Map<String, Object>> views = new ArrayList<>();
    configuration
        .listeners()
        .forEach(
            (name, settings) -> {
              List<String> open = addresses.getOrDefault(name, List.of());
              if (!open.isEmpty() || suspended.containsKey(name)) {
                Map<String, Object> view = new LinkedHashMap<>();
                view.put("name", name);
                view.put("type", settings.type().toString());
                view.put("state", open.isEmpty() ? "suspended" : "open");
                view.put(
                    "urls", open.stream().map(address -> Banner.url(settings, address)).toList());
                view.put("for_clients", isForClients(settings.type()));
                views.add(view);
              }
            });
    return views;
  }

  /** Returns the time of each suspension, by listener name. */
  public Map<String, Instant> suspended() {
    return suspended;
  }

  /** Returns whether listeners are suspended, and none is left for clients of other machines. */
  boolean isNodeSuspended() {
    return !suspended.isEmpty()
        && addresses.keySet().stream()
            .map(this::type)
            .noneMatch(type -> isForClients(type) && type != ListenerSettings.Type.RAW_UNIX);
  }

  /** Refuses new clients on a listener until {@link #resume}. Connected clients stay. */
  public synchronized void suspend(String name) {
    if (addresses.containsKey(name)) {
      if (!closedForLeave.remove(name)) {
        transport.suspend(name);
      }
      suspended.put(name, Instant.now().truncatedTo(ChronoUnit.SECONDS));
      addresses.remove(name);
      LOG.atInfo().addKeyValue("listener", name).log("a listener has stopped accepting clients");
    }
  }

  /**
   * Reopens a suspended listener.
   *
   * @throws IOException if another program has taken its address; it then stays suspended
   */
  public synchronized void resume(String name) throws IOException {
    if (suspended.containsKey(name) && !isStopping) {
      opened(name, transport.resume(name));
      suspended.remove(name);
      LOG.atInfo().addKeyValue("listener", name).log("a listener accepts clients again");
    }
  }

  /** Refuses new clients until {@link #reopenAfterLeave}; those that are connected stay. */
  public synchronized void closeForLeave() {
    for (String name : ofClients()) {
      if (addresses.containsKey(name) && closedForLeave.add(name)) {
        transport.suspend(name);
      }
    }
  }

  /** Accepts clients again. A listener whose address is taken now counts as suspended. */
  public synchronized void reopenAfterLeave() {
    for (String name : isStopping ? List.<String>of() : List.copyOf(closedForLeave)) {
      try {
        transport.resume(name);
        closedForLeave.remove(name);
      } catch (IOException failure) {
        LOG.atWarn()
            .addKeyValue("listener", name)
            .addKeyValue("error", FailureText.of(failure))
            .log("a listener cannot be opened again");
        suspend(name);
      }
    }
  }

  private ListenerSettings.Type type(String name) {
    return Objects.requireNonNull(configuration.listeners().get(name)).type();
  }

  /** Stops accepting clients permanently. */
  public synchronized void stopAccepting() {
    isStopping = true;
    configuration
        .listeners()
        .forEach(
            (name, settings) -> {
              if (isForClients(settings.type())) {
                transport.stopAccepting(name);
              }
            });
  }

  /** Returns whether this type of listener serves the router's clients. */
  public static boolean isForClients(ListenerSettings.Type type) {
    return type != ListenerSettings.Type.ADMIN_HTTP && type != ListenerSettings.Type.CLUSTER;
  }

  private static String text(SocketAddress address) {
    if (address instanceof InetSocketAddress internet) {
      String host = internet.getAddress().getHostAddress();
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + internet.getPort();
    }
    return address.toString();
  }
}
