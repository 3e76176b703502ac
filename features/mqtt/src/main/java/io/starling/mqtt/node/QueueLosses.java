package io.starling.mqtt.node;

import io.starling.kit.RealmStore;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.mqtt.persistent.Loss;
import io.starling.wamp.uri.Uri;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts lost messages under the name of their client or group. Each name is an entry in the
 * replicated store, so only the first names of a realm get their own count.
 *
 * <p>Threads: safe for all.
 */
final class QueueLosses {

  private static final String KIND = "mqtt";
  private static final int NAMES_MAX = 100;
  private static final int NAME_CHARS_MAX = 200;
  private static final Set<Loss> OF_CONNECTIONS =
      EnumSet.of(Loss.DISCONNECTED, Loss.OVERSIZED, Loss.NOT_RETAINED);

  /** Connections and stored queues have separate name limits, so neither crowds out the other. */
  private record Scope(Uri realm, boolean isConnection) {

    String prefix() {
      return isConnection ? "client " : "queue ";
    }

    String others() {
      return isConnection ? "clients" : "sessions";
    }
  }

  /** The names that have their own count, in one incarnation of a realm. */
  private record Named(int incarnation, Set<String> names) {}

  private final RealmStore realms;
  private final Map<Scope, Named> named = new HashMap<>();

  QueueLosses(RealmStore realms) {
    this.realms = realms;
  }

  void count(Uri realm, @Nullable String queue, Loss cause, long messages) {
    if (messages > 0) {
      Scope scope = new Scope(realm, OF_CONNECTIONS.contains(cause));
      realms
          .losses()
          .count(new Subject(realm, KIND, nameOf(scope, queue)), causeOf(cause), messages);
    }
  }

  private LossCause causeOf(Loss loss) {
    return loss == Loss.DAMAGED
            && realms.losses().onLostDisks(SessionData.queues(realms.masterRealm())).isPresent()
        ? LossCause.DISK_LOST
        : describe(loss);
  }

  private synchronized String nameOf(Scope scope, @Nullable String queue) {
    if (queue == null || queue.length() > NAME_CHARS_MAX) {
      return scope.others();
    }
    String name = scope.prefix() + queue;
    Set<String> names = namesIn(scope);
    if (names.size() < NAMES_MAX) {
      names.add(name);
    }
    return names.contains(name) ? name : scope.others();
  }

  private Set<String> namesIn(Scope scope) {
    int incarnation = realms.secrets().incarnation(scope.realm());
    Named known = named.get(scope);
    if (known == null || known.incarnation() != incarnation) {
      known = new Named(incarnation, namesAtStart(scope));
      named.put(scope, known);
    }
    return known.names();
  }

  /** Clean sessions often have random ids, which would add new entries after each restart. */
  private Set<String> namesAtStart(Scope scope) {
    return realms.losses().all().stream()
        .map(count -> count.subject())
        .filter(it -> scope.isConnection() && it.realm().equals(scope.realm()))
        .filter(it -> it.kind().equals(KIND) && it.name().startsWith(scope.prefix()))
        .map(Subject::name)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static LossCause describe(Loss cause) {
    return switch (cause) {
      case DISCONNECTED ->
          LossCause.live(
              "client_disconnected",
              "an MQTT client's connection ended while messages were queued or unacknowledged",
              "use QoS 1 and a persistent session for messages that must survive a lost"
                  + " connection");
      case QUEUE_FULL ->
          LossCause.durable(
              "queue_full",
              "the queue of a persistent session or a group was full, or its realm, or a node that"
                  + " stores its messages",
              "find long queues with 'starling mqtt session list', or raise queue-size, realm-size"
                  + " or node-size in mqtt.sessions");
      case OLDEST_DROPPED ->
          LossCause.durable(
              "oldest_dropped",
              "the full queue of a persistent session or a group dropped its oldest message",
              "find the queue with 'starling mqtt session list', or raise"
                  + " mqtt.sessions.queue-size");
      case REFUSED ->
          LossCause.live(
              "queue_refused",
              "a message was refused because the queue of a session or a group was full",
              "find the queue with 'starling mqtt session list', or raise the limits in"
                  + " mqtt.sessions");
      case STORAGE_FAILED ->
          LossCause.live(
              "not_stored",
              "the disk failed or was too slow; publishers that requested an"
                  + " acknowledgement got an error",
              "check the disk, and publish with QoS 1 or acknowledgement");
      case UNCONFIRMED ->
          LossCause.live(
              "not_confirmed",
              "the disk or a second node did not confirm a message in time; it may still"
                  + " be delivered",
              "see 'starling alarm list', start a second node, and publish the message again");
      case DAMAGED ->
          LossCause.durable(
              "damaged",
              "the session journal is damaged, or all nodes that held a message were removed with"
                  + " 'starling cluster forget'",
              "replace a damaged disk; remove running nodes with 'starling cluster leave'");
      case NOT_JOINED ->
          LossCause.live(
              "not_joined",
              "a message was refused because a new node has not reached its cluster",
              "start a node in cluster.join; to run alone, empty that list and restart");
      case BEFORE_JOINING ->
          LossCause.durable(
              "before_joining",
              "a new node accepted messages for a realm that its cluster had deleted and created"
                  + " again",
              "list all nodes in a new node's cluster.join, and do not set node.bootstrap to true");
      case MESSAGE_EXPIRED ->
          LossCause.live(
              "message_expired",
              "a queued message's expiry interval passed",
              "publish with a longer message expiry interval");
      case SESSION_ENDED ->
          LossCause.live(
              "session_ended",
              "a session expired or was deleted, its user was deleted, or a group lost"
                  + " its last member",
              "check the audit log for a deletion; if the session expired, connect with"
                  + " a longer session expiry interval, up to mqtt.sessions.max-expiry");
      case NOT_AUTHORIZED ->
          LossCause.live(
              "not_authorized",
              "the client lost the permission to receive a queued message",
              "grant wamp.subscribe on the topic, and check the role lists of the publication");
      case TOO_LARGE ->
          LossCause.live(
              "too_large",
              "a queued message exceeded the client's Maximum Packet Size",
              "publish smaller messages, or raise the client's limit");
      case OVERSIZED ->
          LossCause.live(
              "oversized",
              "an MQTT client published a packet above the size limit",
              "publish smaller messages, or raise limits.message-size");
      case NOT_RETAINED ->
          LossCause.live(
              "not_retained",
              "an MQTT message was delivered, but the realm had no room to retain it",
              "delete retained messages, or raise limits.retained-events or limits.retained-size");
      case UNREPRESENTABLE ->
          LossCause.live(
              "unrepresentable",
              "the payload of a WAMP event could not be converted for MQTT",
              "publish values that JSON can express, or binary data as the only argument");
    };
  }
}
