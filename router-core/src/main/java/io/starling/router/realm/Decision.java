package io.starling.router.realm;

import io.starling.router.port.Authorizer.Action;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The final answer to an {@link AccessRequest}, from the grants or from a dynamic authorizer.
 *
 * @param refusal the error for the client, or null if the request is allowed
 * @param disclose whether the authorizer wants the sender disclosed
 * @param cachedUntil the loop's time at which the decision expires; empty if it cannot be cached
 * @param isInvalidAnswer whether the authorizer was reached, but raised an error or returned no
 *     decision
 */
public record Decision(
    @Nullable Uri refusal, boolean disclose, OptionalLong cachedUntil, boolean isInvalidAnswer) {

  public static final Decision ALLOWED = of(null);
  public static final Decision REFUSED = of(WampUris.NOT_AUTHORIZED);
  public static final Decision FAILED = of(WampUris.AUTHORIZATION_FAILED);
  public static final Decision INVALID_ANSWER =
      new Decision(WampUris.AUTHORIZATION_FAILED, false, OptionalLong.empty(), true);

  /** Creates a decision that does not come from an invalid answer. */
  public Decision(@Nullable Uri refusal, boolean disclose, OptionalLong cachedUntil) {
    this(refusal, disclose, cachedUntil, false);
  }

  /** Returns a decision that is not cached. */
  public static Decision of(@Nullable Uri refusal) {
    return new Decision(refusal, false, OptionalLong.empty());
  }

  /** Returns the message of a refusal. */
  public static String message(Uri refusal, Action action, Uri uri) {
    String request =
        switch (action) {
          case CALL -> "call " + uri;
          case REGISTER -> "register " + uri;
          case PUBLISH -> "publish to " + uri;
          case SUBSCRIBE -> "subscribe to " + uri;
        };
    return refusal.equals(WampUris.AUTHORIZATION_FAILED)
        ? "may not " + request + " now, because the authorizer failed; the router logs the cause"
        : "may not " + request;
  }

  /** Returns whether the request could not be decided, so that a retry may succeed. */
  public boolean isFailure() {
    return refusal != null && !refusal.equals(WampUris.NOT_AUTHORIZED);
  }

  /** Returns whether the decision had a lifetime that has passed. */
  public boolean hasExpired(long now) {
    return cachedUntil.isPresent() && cachedUntil.getAsLong() - now <= 0;
  }
}
