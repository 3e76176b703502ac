package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that modules outside the core implement, such as administration and bridges. Their
 * calls are authorized, limited, timed out and canceled like any other. Clients' registrations and
 * the core's own procedures take precedence.
 *
 * <p>Threads: called from any loop; must not block.
 */
public interface Services {

  /** No procedures. */
  Services NONE = (realm, procedure) -> null;

  /** Returns a realm's procedure, or null if it does not exist. */
  @Nullable Service find(Uri realm, Uri procedure);

  /**
   * Passes on the procedures of a realm that clients and agents can discover, with their
   * descriptions in the form of {@link Descriptions}.
   */
  default void describe(Uri realm, BiConsumer<Uri, Map<String, Object>> visitor) {}

  /** Returns a number that grows whenever {@link #describe} would give another answer. */
  default long version() {
    return 0;
  }

  /**
   * Called on a session's loop when it has ended, so nothing that was kept for it is needed. It can
   * be called twice for a session that outlives its client to publish a delayed testament.
   */
  default void ended(long session) {}

  /**
   * Called on a session's loop when its permissions may have changed, so that what was kept for the
   * session ends with its permission.
   *
   * @param isForbidden valid only during this call
   */
  default void revokeForbidden(long session, BiPredicate<Authorizer.Action, Uri> isForbidden) {}

  /** Combines these procedures with others, which have lower precedence. */
  default Services and(Services others) {
    Services first = this;
    return new Services() {
      @Override
      public @Nullable Service find(Uri realm, Uri procedure) {
        Service found = first.find(realm, procedure);
        return found == null ? others.find(realm, procedure) : found;
      }

      @Override
      public void describe(Uri realm, BiConsumer<Uri, Map<String, Object>> visitor) {
        first.describe(realm, visitor);
        others.describe(realm, visitor);
      }

      @Override
      public long version() {
        return first.version() + others.version();
      }

      @Override
      public void ended(long session) {
        first.ended(session);
        others.ended(session);
      }

      @Override
      public void revokeForbidden(long session, BiPredicate<Authorizer.Action, Uri> isForbidden) {
        first.revokeForbidden(session, isForbidden);
        others.revokeForbidden(session, isForbidden);
      }
    };
  }

  /** One procedure. */
  @FunctionalInterface
  interface Service {

    /**
     * Handles a call, on the caller's loop, which must not be blocked. The call may be answered at
     * once or later, from any thread. An exception is answered with an internal error.
     */
    void handle(ServiceCall call);

    /** Called instead of {@link #handle} if the caller may not call it. Must not block. */
    default void denied(Principal principal, long session, Origin origin) {}

    /**
     * Returns whether the procedure exists for the router's own calls, such as a consumer's. No
     * client's registration can intercept those calls.
     */
    default boolean isInternal() {
      return false;
    }

    /**
     * Returns whether the procedure is a running connector's. Under a call policy's split, it gets
     * the calls of each label value that has no callee.
     */
    default boolean isConnector() {
      return false;
    }

    /**
     * Opens the memory for a call's values, which counts towards the share of the caller's realm.
     */
    default ValueMemory.Share openMemory(ValueMemory values, Uri realm) {
      return values.open(realm);
    }
  }
}
