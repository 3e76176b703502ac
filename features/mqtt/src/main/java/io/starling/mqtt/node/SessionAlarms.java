package io.starling.mqtt.node;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The alarms of the session store.
 *
 * <p>Threads: safe for all.
 */
public final class SessionAlarms {

  private static final String SUBJECT = "mqtt-sessions";
  private static final String UNREACHABLE =
      "some queued MQTT messages are stored only on missing nodes. Start these nodes."
          + " Removing them with 'starling cluster forget' would discard the messages";
  private static final String REMEDY =
      "; start the missing nodes, or remove them as the alarm node_down describes";

  private final StoreThread sessions;

  /** Creates the alarms for a node's store. */
  public SessionAlarms(StoreThread sessions) {
    this.sessions = sessions;
  }

  /** Returns the declarations. */
  public List<Condition> all() {
    return List.of(
        alarm("mqtt_sessions_not_stored", Condition.Severity.CRITICAL, this::storageFailure)
            .causedBy(AlarmCause.OWN_DISK),
        alarm("mqtt_replica_missing", Condition.Severity.CRITICAL, this::missingReplica)
            .causedBy(AlarmCause.UNAVAILABLE_NODE),
        alarm("mqtt_copies_missing", Condition.Severity.WARNING, this::missingCopies)
            .causedBy(AlarmCause.UNAVAILABLE_NODE),
        alarm("mqtt_expiry_delayed", Condition.Severity.WARNING, this::delayedExpiry)
            .causedBy(AlarmCause.onAnyNode("node_down", "link_down")));
  }

  private static Condition alarm(
      String name, Condition.Severity severity, Supplier<@Nullable String> problem) {
    return new Condition(
        name,
        severity,
        () -> {
          String text = problem.get();
          return text == null ? Map.of() : Map.of(SUBJECT, text);
        });
  }

  private @Nullable String storageFailure() {
    String failure = sessions.store().failure();
    return failure == null
        ? null
        : "persistent MQTT sessions and their messages are refused: " + failure;
  }

  private @Nullable String missingReplica() {
    if (sessions.store().isIsolated()) {
      return (sessions.settings().minReplicas() > 1
              ? "no second node can store replicas, so persistent MQTT sessions and their messages"
                  + " are refused"
              : "no second node can store replicas, so MQTT messages are stored on only one disk")
          + REMEDY
          + ". If the other nodes are up, check their disks and the network";
    }
    return sessions.store().hasUnreachableMessages() ? UNREACHABLE : null;
  }

  private @Nullable String missingCopies() {
    return sessions.store().lacksCopies()
        ? "this node has yet to copy queued MQTT messages from other nodes, so they may have too"
            + " few replicas; do not replace or forget another node until this alarm ends"
        : null;
  }

  private @Nullable String delayedExpiry() {
    return sessions.store().lacksMember() && hasSessions()
        ? "a cluster member is missing, so expired and deleted MQTT sessions take up space for"
            + " longer"
            + REMEDY
        : null;
  }

  private boolean hasSessions() {
    return sessions.store().table().total().memory() > 0;
  }
}
