package io.starling.mqtt.session;

import io.starling.kit.assignment.LiveNodes;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which node queues the events that are published on nodes without a session store.
 *
 * <p>One current node, the <i>collector</i>, attracts all events of the realms that have stored
 * sessions, and queues the events from older nodes for all sessions and groups. Clients can
 * therefore sleep and roam without any change of routes. While a new collector starts, the previous
 * one continues, and other nodes queue for their connected clients. This can repeat a message.
 *
 * <p>Threads: safe for all.
 */
public final class OlderNodes {

  /** The queues for which this node stores an older node's event. */
  enum Duty {
    ALL,
    CONNECTED_CLIENTS,
    NONE
  }

  /** Long enough for a new collector to copy the sessions and announce its routes. */
  private static final long OVERLAP_MILLIS = 10_000;

  private final StoreExecutor sessions;
  private volatile Set<String> names = Set.of();
  private volatile boolean isCollecting;

  /** The realms for which a collector has had time to start. */
  private volatile Set<Uri> settled = Set.of();

  /** Since when the present collector should have been serving each realm. */
  private final Map<Uri, Long> sinceMillis = new HashMap<>();

  private Set<Uri> attracted = Set.of();
  private String collector = "";
  private long collectsUntilMillis = Long.MIN_VALUE;

  OlderNodes(StoreExecutor sessions) {
    this.sessions = sessions;
  }

  /** Chooses the collector: the first by name, which an upgrade in that order never changes. */
  public synchronized void setNodes(LiveNodes live) {
    names = live.legacy();
    String chosen =
        live.withoutLegacyNodes().all().stream()
            .filter(_ -> live.hasLegacyNodes())
            .min(
                Comparator.<String, Boolean>comparing(live.leaving()::contains)
                    .thenComparing(name -> name))
            .orElse("");
    if (!chosen.equals(collector)) {
      if (isCollector()) {
        collectsUntilMillis = sessions.host().uptimeMillis() + OVERLAP_MILLIS;
      }
      collector = chosen;
      sinceMillis.clear();
      settled = Set.of();
    }
  }

  private boolean isCollector() {
    return collector.equals(sessions.host().nodeName());
  }

  /**
   * Brings the routes in line with the stored sessions. Call it after {@link #setNodes}, and then
   * several times a second until it returns false.
   */
  public synchronized boolean update(Router router, long nowNanos) {
    long now = sessions.host().uptimeMillis();
    Set<Uri> realms = realmsWithSessions();
    isCollecting = isCollector() || now < collectsUntilMillis;
    Set<Uri> wanted = isCollecting ? realms : Set.of();
    attracted.stream()
        .filter(realm -> !wanted.contains(realm))
        .forEach(router::stopAttractingEvents);
    wanted.forEach(realm -> router.attractEvents(realm, sessions.host().latestMillis(), nowNanos));
    attracted = wanted;

    sinceMillis.keySet().retainAll(realms);
    realms.forEach(realm -> sinceMillis.putIfAbsent(realm, now));
    settled =
        realms.stream()
            .filter(
                realm ->
                    !names.isEmpty()
                        && now - sinceMillis.getOrDefault(realm, now) >= OVERLAP_MILLIS)
            .collect(Collectors.toUnmodifiableSet());
    return isCollecting || !names.isEmpty();
  }

  private Set<Uri> realmsWithSessions() {
    return sessions.store().table().realms().entrySet().stream()
        .filter(realm -> realm.getValue().usage().sessions() > 0)
        .map(realm -> Uri.of(realm.getKey()))
        .collect(Collectors.toUnmodifiableSet());
  }

  Duty dutyFor(Uri realm) {
    if (isCollecting) {
      return Duty.ALL;
    }
    return settled.contains(realm) ? Duty.NONE : Duty.CONNECTED_CLIENTS;
  }

  /** Returns the alarm text for each older node, if any session is stored. */
  public Map<String, String> warnings() {
    return sessions.store().table().total().sessions() == 0
        ? Map.of()
        : names.stream().collect(Collectors.toMap(name -> name, OlderNodes::warning));
  }

  private static String warning(String node) {
    return node
        + " runs an older version and acknowledges events before they are stored in MQTT queues, so"
        + " a node failure can lose events. Upgrade that node, or move its publishers to another"
        + " node";
  }
}
