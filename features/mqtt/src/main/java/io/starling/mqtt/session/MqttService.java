package io.starling.mqtt.session;

import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.router.port.OperatorEvents;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The shared state of a node's MQTT connections.
 *
 * <p>Threads: safe for all.
 */
public final class MqttService {

  private final MqttSettings settings;
  private final String version;
  private final StoreExecutor sessions;
  private final OperatorEvents operatorEvents;
  private final SessionOutlet outlet;
  private final long startedNanos = System.nanoTime();
  private final Map<Uri, MqttRealm> realms = new ConcurrentHashMap<>();
  private final Map<NettyLoop, LoopState> loops = new ConcurrentHashMap<>();

  /**
   * Creates a service without clients.
   *
   * @param version of this software
   */
  public MqttService(
      MqttSettings settings,
      String version,
      StoreExecutor sessions,
      OperatorEvents operatorEvents) {
    this.operatorEvents = operatorEvents;
    this.sessions = sessions;
    this.outlet = new SessionOutlet(sessions, realms::containsKey);
    this.settings = settings;
    this.version = version;
  }

  /** Returns the protocol for all listeners of a realm. The realm need not exist yet. */
  public MqttRealm realm(Uri uri) {
    return realms.computeIfAbsent(uri, _ -> new MqttRealm(this, uri));
  }

  /** Returns the realms that have an MQTT listener. */
  public Collection<MqttRealm> realms() {
    return realms.values();
  }

  /** Returns the outlet that queues publications for persistent sessions and groups. */
  public SessionOutlet outlet() {
    return outlet;
  }

  StoreExecutor sessions() {
    return sessions;
  }

  OperatorEvents operatorEvents() {
    return operatorEvents;
  }

  MqttSettings settings() {
    return settings;
  }

  String version() {
    return version;
  }

  Duration uptime(long now) {
    return Duration.ofNanos(now - startedNanos);
  }

  LoopState stateOf(NettyLoop loop) {
    return loops.computeIfAbsent(loop, _ -> new LoopState());
  }
}
