package io.starling.mqtt.persistent;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/** The section {@code mqtt.sessions} of the configuration. */
public record SessionSettings(
    @Key(
            fallback = "30d",
            min = "1s",
            max = "3650d",
            zero = "the client decides",
            doc = "Longest time for which an offline session is kept, including MQTT 3 sessions.")
        Duration maxExpiry,
    @Key(
            bytes = true,
            fallback = "64MiB",
            min = "1KiB",
            max = "1024GiB",
            doc = "Maximum size of the messages queued for one client or group.")
        long queueSize,
    @Key(
            bytes = true,
            fallback = "1GiB",
            min = "1KiB",
            max = "1024GiB",
            doc = "Maximum size of the messages queued in one realm.")
        long realmSize,
    @Key(
            bytes = true,
            fallback = "2GiB",
            min = "1KiB",
            max = "1024GiB",
            doc = "Maximum size of the queued messages that one node holds, for all realms.")
        long nodeSize,
    @Key(
            fallback = "drop",
            doc =
                "What happens when a queue is full. With `drop`, the new message is not"
                    + " added to that queue. With `drop-oldest`, the queue drops its oldest"
                    + " messages. With `refuse`, the publisher gets an error.")
        Overflow overflow,
    @Key(
            fallback = "2",
            min = "1",
            max = "2",
            doc =
                "Number of cluster nodes that must store a message before it is"
                    + " acknowledged. With 1, a node that reaches no other member keeps"
                    + " acknowledging messages for persistent sessions.")
        int minReplicas,
    @Key(
            fallback = "3",
            min = "3",
            max = "1000",
            doc = "Number of cluster nodes that hold each queued message.")
        int replicas,
    @Key(
            fallback = "64",
            min = "1",
            max = "4096",
            doc =
                "Maximum number of unacknowledged messages sent to one member of a shared"
                    + " subscription.")
        int groupWindow,
    @Key(
            fallback = "none",
            doc =
                "With `topic`, a shared subscription delivers each topic's messages in"
                    + " order, to one member. With `none`, each message goes to the least busy"
                    + " member.")
        GroupOrder groupOrder) {

  public static final SessionSettings DEFAULT = Schema.defaults(SessionSettings.class);

  /** What happens to a message for a full queue. */
  public enum Overflow {
    DROP,
    DROP_OLDEST,
    REFUSE
  }

  /** Which order a shared subscription keeps. */
  public enum GroupOrder {
    NONE,
    TOPIC
  }

  /** Returns the session expiry interval that a client gets when it asks for one. */
  public long grantExpiry(long seconds) {
    return maxExpiry.isZero() ? seconds : Math.min(seconds, maxExpiry.toSeconds());
  }
}
