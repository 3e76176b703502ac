package io.starling.client;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Calls the application's session listener on the executor, one call at a time and in order. */
final class SessionNews {

  private final SessionListener listener;
  private final Lane lane;
  private final Logger log;

  /** The client's own listeners, which run on the home loop, before the application's. */
  final Set<SessionListener> internal = ConcurrentHashMap.newKeySet();

  SessionNews(SessionListener listener, Lane lane, Logger log) {
    this.listener = listener;
    this.lane = lane;
    this.log = log;
  }

  void joined(SessionInfo session) {
    internal.forEach(part -> part.joined(session));
    lane.add(() -> listener.joined(session));
  }

  void detached(RuntimeException cause) {
    internal.forEach(part -> part.detached(cause));
    lane.add(() -> listener.detached(cause));
  }

  void resumed(SessionInfo session) {
    internal.forEach(part -> part.resumed(session));
    lane.add(() -> listener.resumed(session));
  }

  void lost(RuntimeException cause, Duration delay) {
    internal.forEach(part -> part.lost(cause, delay));
    lane.add(() -> listener.lost(cause, delay));
  }

  /** Reports no loss to the application, because the client was never without a session. */
  void handedOver() {
    RuntimeException cause = new ConnectionException("the session has moved to another node");
    internal.forEach(part -> part.lost(cause, Duration.ZERO));
  }

  void closed(RuntimeException cause) {
    internal.forEach(part -> part.closed(cause));
    lane.add(() -> listener.closed(cause));
  }

  void subscriptionEnded(Subscription subscription, String reason) {
    log.warn("the subscription to {} has ended: {}", subscription.topic(), reason);
    internal.forEach(part -> part.subscriptionEnded(subscription, reason));
    lane.add(() -> listener.subscriptionEnded(subscription, reason));
  }

  void registrationEnded(Registration registration, String reason) {
    log.warn("the registration of {} has ended: {}", registration.procedure(), reason);
    lane.add(() -> listener.registrationEnded(registration, reason));
  }

  /** Skips the call if the listener's queue is full. The next call has the higher total. */
  void eventDropped(Subscription subscription, long dropped) {
    internal.forEach(part -> part.eventDropped(subscription, dropped));
    boolean accepted = lane.offer(() -> listener.eventDropped(subscription, dropped));
    assert accepted || dropped > 0;
  }
}
