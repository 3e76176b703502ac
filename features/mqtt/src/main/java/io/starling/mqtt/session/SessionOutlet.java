package io.starling.mqtt.session;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.Publication;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.mqtt.persistent.state.Routes;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.Outlet;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes publications that match stored subscriptions to the session store, on the publisher's
 * node. The publisher's acknowledgement waits until they are committed.
 *
 * <p>Threads: safe for all.
 */
public final class SessionOutlet implements Outlet {

  /** The size of the messages that can wait for the disk and for other nodes. */
  private static final long PENDING_BYTES_MAX = 64 << 20;

  private static final Failure FULL =
      new Failure(WampUris.LIMIT_EXCEEDED, "the queue of a persistent MQTT session is full");
  private static final Failure UNAVAILABLE =
      new Failure(
          WampUris.UNAVAILABLE,
          "the disk for MQTT sessions has failed or is too slow; see 'starling alarm list'");
  private static final Failure UNCONFIRMED =
      new Failure(
          WampUris.UNAVAILABLE,
          "the message for MQTT sessions did not reach the disk or a second node in time; see"
              + " 'starling alarm list'");

  private static final Failure NOT_JOINED =
      new Failure(
          WampUris.UNAVAILABLE,
          "this node has not joined its cluster yet, so it does not know the MQTT sessions");

  private final StoreExecutor sessions;
  private final Predicate<Uri> isServed;
  private final long pendingMax;
  private final AtomicLong pendingBytes = new AtomicLong();
  private final Qos0Topics qos0Topics = new Qos0Topics();

  /** The persistent sessions that publish at QoS 2, by their session id in the router. */
  private final Map<Long, PersistentSession> publishers = new ConcurrentHashMap<>();

  SessionOutlet(StoreExecutor sessions, Predicate<Uri> isServed) {
    this.sessions = sessions;
    this.isServed = isServed;
    this.pendingMax = Math.min(PENDING_BYTES_MAX, sessions.host().sessionPool().size() / 2);
  }

  void register(long routerSession, PersistentSession publisher) {
    publishers.put(routerSession, publisher);
  }

  void unregister(long routerSession) {
    publishers.remove(routerSession);
  }

  @Override
  public boolean wants(Uri realm, Uri topic) {
    if (sessions.store().isCopyingSessions()
        || (sessions.host().clusterContact() != ClusterContact.SETTLED && isServed.test(realm))) {
      return true;
    }
    boolean isCaughtUp =
        sessions.store().isCaughtUp(); // If true, the routes read next are complete.
    Routes routes = routesOf(realm);
    return isCaughtUp
        ? routes != null && routes.matchesAny(topic)
        : routes != null || isServed.test(realm);
  }

  private @Nullable Routes routesOf(Uri realm) {
    SessionTable.RealmSessions stored = sessions.store().table().realms().get(realm.text());
    return stored == null ? null : stored.routes();
  }

  @Override
  public boolean wantsRelayed(Uri realm, Uri topic) {
    return wants(realm, topic);
  }

  @Override
  public Taken take(Outgoing event, Consumer<@Nullable Failure> then) {
    Routes routes = routesOf(event.realm());
    long nowMillis = sessions.host().uptimeMillis();
    if (Attributes.qos(event.told().attributes()) == 0) {
      qos0Topics.add(event.realm(), event.topic(), nowMillis);
      if (routes == null || !routes.hasGroups()) {
        return Taken.AT_ONCE;
      }
    }
    String realm = event.realm().text();
    MqttMessage message = messageOf(event);
    if (message == null) {
      if (routes != null && routes.matchesAny(event.topic()) && Topic.of(event.topic()) != null) {
        sessions.host().lost(realm, null, Loss.UNREPRESENTABLE, 1);
      }
      return Taken.AT_ONCE;
    }

    if (pendingBytes.get() > pendingMax) {
      sessions.host().lost(realm, null, Loss.STORAGE_FAILED, 1);
      if (event.isAcknowledged()) {
        return Taken.REFUSED;
      }
      then.accept(UNAVAILABLE); // Clean sessions still get it, and a duplicate can repair it.
      return Taken.LATER;
    }

    // Without its event, a connection cannot see that a WAMP publisher's message is retained.
    boolean followsEvents =
        qos0Topics.mayContain(event.realm(), event.topic(), nowMillis)
            || (event.isRetained() && !message.retain());
    PersistentSession publisher = message.qos() == 2 ? publishers.get(event.session()) : null;
    Publication publication =
        new Publication(
            realm,
            event.incarnation(),
            event.id(),
            message,
            event.receivers(),
            event.session(),
            followsEvents,
            publisher == null ? null : publisher.senderOf(message));
    int size = publication.size();
    pendingBytes.addAndGet(size);
    Consumer<Publication.Result> finished =
        result -> {
          pendingBytes.addAndGet(-size);
          if (result == Publication.Result.UNCONFIRMED) {
            sessions.host().lost(realm, null, Loss.UNCONFIRMED, 1);
          }
          then.accept(failureOf(result));
        };
    boolean hasNoDeadline = event.source() == Source.BRIDGE;
    sessions.execute(
        store ->
            store.intake().publish(publication, hasNoDeadline ? patiently(finished) : finished));
    return Taken.LATER;
  }

  /** Continues to wait for a slow commit, because a retry would queue the message twice. */
  private Consumer<Publication.Result> patiently(Consumer<Publication.Result> then) {
    return result -> {
      if (result == Publication.Result.UNCONFIRMED) {
        sessions.store().intake().awaitCommit(patiently(then));
      } else {
        then.accept(result);
      }
    };
  }

  private static @Nullable Failure failureOf(Publication.Result result) {
    return switch (result) {
      case STORED -> null;
      case FULL -> FULL;
      case NOT_JOINED -> NOT_JOINED;
      case UNAVAILABLE -> UNAVAILABLE;
      case UNCONFIRMED -> UNCONFIRMED;
    };
  }

  /** Returns null if MQTT cannot express the event's URI or payload. */
  private static @Nullable MqttMessage messageOf(Outgoing event) {
    if (event.payload() instanceof MqttPayload original
        && original.message().topic().uri().equals(event.topic())) {
      return original.message();
    }
    Topic topic = Publications.topicOf(event.topic());
    return topic == null
        ? null
        : Attributes.toMessage(topic, event.told().attributes(), event.payload(), false);
  }
}
