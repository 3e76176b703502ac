package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Observes routed messages, for message tracing. A call appears as
 *
 * <pre>
 *   CALL        caller -&gt; router   RECEIVED
 *   CALL        caller -&gt; node     FORWARDED, when its callee is elsewhere
 *   INVOCATION  caller -&gt; callee   DELIVERED
 *   YIELD       callee -&gt; caller   RECEIVED
 *   RESULT      callee -&gt; caller   DELIVERED
 * </pre>
 *
 * <p>and a publication as PUBLISH, and an EVENT for each subscriber. On another node, the sending
 * node stands in for its client.
 *
 * <p>Threads: called on any loop, which is blocked during the call.
 */
@FunctionalInterface
public interface Observer {

  /**
   * Called for each message that a loop handles, whatever its fate.
   *
   * @param now the loops' clock, in nanoseconds
   */
  void saw(Passage passage, long now);

  /** Returns the only realm to observe, or null for all realms. The value must not change. */
  default @Nullable Uri realm() {
    return null;
  }
}
