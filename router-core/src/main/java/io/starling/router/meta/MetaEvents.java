package io.starling.router.meta;

import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;

/**
 * Publishes the router's own events. They have no publisher, and use its reserved namespaces.
 *
 * <pre>{@code
 * if (events.isHeard(ON_JOIN)) {
 *   events.publish(ON_JOIN, Payload.of(details), session);
 * }
 * }</pre>
 *
 * <p>Every loop sees a realm's events in publication order, because each is posted in the realm's
 * write section to all loops that have subscribers, including the publishing one. An event
 * therefore follows all output of the current input.
 *
 * <p>Threads: belongs to one loop.
 */
public interface MetaEvents {

  /** Returns whether a topic has subscribers. It costs one snapshot lookup. */
  boolean isHeard(Uri topic);

  /**
   * Publishes an event.
   *
   * @param excluded a session that does not receive it, 0 for none
   */
  void publish(Uri topic, Payload payload, long excluded);

  /** Publishes an event to all subscribers. */
  default void publish(Uri topic, Payload payload) {
    publish(topic, payload, 0);
  }
}
