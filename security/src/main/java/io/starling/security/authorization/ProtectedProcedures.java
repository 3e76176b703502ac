package io.starling.administration;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that clients may call only with a grant on exactly their URI. A feature enforces
 * this in its {@link Feature#authorizer}, and reports it here so that explanations agree.
 *
 * <p>Threads: safe for all.
 */
@FunctionalInterface
public interface ProtectedProcedures {

  /** Protects nothing. */
  ProtectedProcedures NONE = (_, _) -> null;

  /** Returns what protects a procedure, such as {@code consumer billing}; null if nothing does. */
  @Nullable String protector(Uri realm, Uri procedure);
}
