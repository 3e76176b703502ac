package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Looks on while messages pass: the port of traces. A call passes as
 *
 * <pre>
 *   CALL        caller -&gt; router   RECEIVED
 *   CALL        caller -&gt; node     FORWARDED, when its callee is elsewhere
 *   INVOCATION  caller -&gt; callee   DELIVERED
 *   YIELD       callee -&gt; caller   RECEIVED
 *   RESULT      callee -&gt; caller   DELIVERED
 * </pre>
 *
 * <p>and a publication as PUBLISH, and an EVENT for each subscriber. On another node, the first
 * node stands for whom it speaks for.
 *
 * <p>Threads: called on any loop, whose messages wait meanwhile.
 */
@FunctionalInterface
public interface Observer {

  /**
   * Called for each message that a loop handles, whatever becomes of it.
   *
   * @param now the time of the loops, in nanoseconds
   */
  void saw(Passage passage, long now);

  /** Returns the only realm to observe, or null for all realms. The value must not change. */
  default @Nullable Uri realm() {
    return null;
  }
}
