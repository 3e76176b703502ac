package io.starling.router.port;

import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates clients (WAMP, "Authentication").
 *
 * <p>Threads: called on the client's home loop and must not block it. An authenticator that has to
 * wait keeps the continuation and calls it later, from any thread.
 */
public interface Authenticator {

  /**
   * Begins an attempt for a HELLO. The router also starts an attempt when an open session renews
   * its ticket or token, and answers the challenge with the new credential.
   *
   * @param next called once with the next step, immediately or later
   */
  void begin(Attempt attempt, Consumer<Step> next);

  /**
   * Called when a client sends GOODBYE with {@code wamp.close.logout}. Revokes its credential, if
   * possible.
   */
  default void loggedOut(Uri realm, Principal principal) {}

  /**
   * Returns the identity that a session should have now. It differs from the principal if the
   * user's groups have changed since the login. The router asks whenever permissions change, and
   * before it acts for a session that has ended. Any thread can ask.
   */
  default Principal current(Uri realm, Principal principal) {
    return principal;
  }

  /** Returns the realm that checks the login if HELLO names none; null refuses such a client. */
  default @Nullable Uri defaultRealm(Origin origin) {
    return null;
  }

  /**
   * Returns whether a HELLO gets {@link Postpone} at once. The router asks before it looks for the
   * realm, because a node may not know yet which realms exist.
   */
  default boolean postpones(Uri realm, Origin origin) {
    return false;
  }

  /** How the realm of an attempt was chosen. */
  enum RealmChoice {
    /** An HTTP endpoint, an MQTT listener or a renewal. The session cannot be in another realm. */
    FIXED,
    /** A WAMP client. {@link Accept} can name another realm. */
    REQUESTED,
    /** The listener, because HELLO names no realm. {@link Accept} can name another realm. */
    DEFAULT
  }

  /**
   * An attempt to join a realm.
   *
   * @param realm an existing realm
   * @param session the id that the session will have
   * @param randomAuthid an identity for a client that has none: random, at least 96 bits
   * @param gone completed on the client's loop when the client stops waiting for a decision
   */
  record Attempt(
      Uri realm,
      long session,
      HelloDetails hello,
      Origin origin,
      String randomAuthid,
      CompletableFuture<Void> gone,
      RealmChoice choice) {

    /** An attempt that can only lead into its own realm. */
    public Attempt(
        Uri realm,
        long session,
        HelloDetails hello,
        Origin origin,
        String randomAuthid,
        CompletableFuture<Void> gone) {
      this(realm, session, hello, origin, randomAuthid, gone, RealmChoice.FIXED);
    }

    /** An attempt whose client never stops waiting. */
    public Attempt(
        Uri realm, long session, HelloDetails hello, Origin origin, String randomAuthid) {
      this(realm, session, hello, origin, randomAuthid, new CompletableFuture<>());
    }
  }

  /** Verifies the client's response to a challenge. */
  interface Answer {
    /**
     * Verifies an AUTHENTICATE.
     *
     * @param next called once with the next step, immediately or later
     */
    void judge(String signature, Map<String, Object> extra, Consumer<Step> next);

    /** Returns the data from another service that this object keeps, to be charged to the login. */
    default @Nullable Object kept() {
      return null;
    }
  }

  /** The next step of an attempt. */
  sealed interface Step permits Accept, Challenge, Deny, Postpone {}

  /**
   * Admits the client.
   *
   * @param expires when the router ends the session; null for never
   * @param realm the realm that the client joins instead of the attempt's, or null
   */
  record Accept(Principal principal, @Nullable Instant expires, @Nullable Uri realm)
      implements Step {

    /** Admits the client to the realm of its attempt. */
    public Accept(Principal principal, @Nullable Instant expires) {
      this(principal, expires, null);
    }

    /** Admits the client without an expiry time. */
    public Accept(Principal principal) {
      this(principal, null);
    }

    /** Returns whether the credential has expired since the decision. */
    public boolean hasExpired(long unixMillis) {
      return expires != null && expires.toEpochMilli() <= unixMillis;
    }
  }

  /** Sends CHALLENGE to the client. */
  record Challenge(String method, Map<String, Object> extra, Answer answer) implements Step {

    /**
     * Returns this challenge with an answer that reports a value as {@linkplain Answer#kept kept}.
     */
    public Challenge keeping(@Nullable Object value) {
      return value == null ? this : new Challenge(method, extra, new KeepingAnswer(answer, value));
    }

    private record KeepingAnswer(Answer answer, Object kept) implements Answer {
      @Override
      public void judge(String signature, Map<String, Object> extra, Consumer<Step> next) {
        answer.judge(signature, extra, next);
      }
    }
  }

  /** The client is refused with ABORT, after which many client libraries never try again. */
  record Deny(Uri reason, @Nullable String message) implements Step {}

  /**
   * A decision is temporarily impossible. The router closes the connection without ABORT, so that
   * the client reconnects.
   */
  record Postpone() implements Step {}
}
