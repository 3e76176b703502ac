package io.starling.router.broker;

import io.starling.router.loop.Peer;
import io.starling.router.port.OperatorEvents;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.Set;

/**
 * Restricts {@link OperatorEvents} to the sessions that may read the audit log.
 *
 * <p>These events are addressed to no session, and each node makes the exception for its own
 * subscribers.
 */
final class OperatorTopics {

  /** The receivers of an operator event. */
  static final Receivers NO_SESSION = new Receivers(null, null, null, Set.of(), null, null);

  private OperatorTopics() {}

  static boolean contain(Uri topic) {
    return topic.text().startsWith(OperatorEvents.PREFIX);
  }

  /** Returns whether a subscriber gets an event although its receiver lists exclude it. */
  static boolean isFor(Uri topic, Peer subscriber, Rules rules) {
    return contain(topic) && rules.isGrantedByName(subscriber, OperatorEvents.READ_AUDIT_LOG);
  }
}
