package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * Publishes events for operators, such as refused logins. Only sessions that may read the audit log
 * receive them. The events are rate-limited and long strings are shortened, so a caller can report
 * whatever clients cause.
 *
 * <p>Threads: safe for all; never blocks.
 */
@FunctionalInterface
public interface OperatorEvents {

  /** Publishes nothing. */
  OperatorEvents NONE = (_, _, _) -> {};

  /** The start of every topic. */
  String PREFIX = "starling.operator.";

  /** A subscriber also needs a grant that names this procedure or its namespace. */
  Uri READ_AUDIT_LOG = Uri.of("starling.audit.read");

  /** Returns whether a topic or pattern names these events, as opposed to merely covering them. */
  static boolean areNamedBy(Uri pattern) {
    return (pattern.text() + ".").startsWith(PREFIX);
  }

  /**
   * Publishes an event.
   *
   * @param realm the realm in which it happened
   * @param topic the topic without {@link #PREFIX}, such as {@code login.refused}
   * @param fields the keyword arguments
   */
  void publish(Uri realm, String topic, Map<String, Object> fields);
}
