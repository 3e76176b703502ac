package io.starling.security.authorization;

import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.GrantRule;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The applications' procedures that exist for the router to call, and that clients may therefore
 * call only with a grant on exactly their URI.
 *
 * <p>Threads: safe for all.
 */
public interface ProtectedProcedures {

  /** Protects nothing. */
  ProtectedProcedures NONE = (_, _) -> null;

  /** Returns what protects a procedure, such as {@code consumer billing}; null if nothing does. */
  @Nullable String protector(Uri realm, Uri procedure);

  /** Returns whether registering a procedure needs a grant on exactly its URI too. */
  default boolean decidesAccess(Uri realm, Uri procedure) {
    return false;
  }

  /** Returns a number that rises whenever {@link #protector} may give another answer. */
  default long version() {
    return 0;
  }

  /** Returns which grants allow a call of any procedure. */
  default GrantRule ruleOf(Uri realm, Uri procedure) {
    return procedure.isReserved() || protector(realm, procedure) == null
        ? BuiltInProcedure.ruleOf(procedure)
        : GrantRule.EXACT;
  }
}
