package io.starling.router.port;

import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides who a client is: the port of authentication (WAMP, "Authentication").
 *
 * <p>Threads: called on the client's home loop and must not block it. An authenticator that has to
 * wait keeps the continuation and calls it later, from any thread.
 */
public interface Authenticator {

  /**
   * Begins an attempt for a HELLO. The router also starts an attempt when an open session renews
   * its ticket or token, and answers the challenge with the new credential.
   *
   * @param attempt who wants to join what
   * @param next takes the one next step, at once or later
   */
  void begin(Attempt attempt, Consumer<Step> next);

  /**
   * A client has said that it logs out: GOODBYE with {@code wamp.close.logout}. What it has logged
   * in with shall not be of use any longer, if that can be.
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

  /** Who has chosen the realm of an attempt. */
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
   * @param realm the realm, which exists
   * @param session the id that the session will have
   * @param hello the details of HELLO
   * @param origin where the connection came from
   * @param randomAuthid an identity for a client that has none: random, at least 96 bits
   * @param gone completed when the client does not wait for a decision any more, on its loop
   * @param choice who has chosen the realm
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

    /** An attempt of a client that waits as long as it takes. */
    public Attempt(
        Uri realm, long session, HelloDetails hello, Origin origin, String randomAuthid) {
      this(realm, session, hello, origin, randomAuthid, new CompletableFuture<>());
    }
  }

  /** The client's answer to a challenge. */
  interface Answer {
    /**
     * Judges an AUTHENTICATE.
     *
     * @param next takes the one next step, at once or later
     */
    void judge(String signature, Map<String, Object> extra, Consumer<Step> next);

    /** Returns the data from another service that this object keeps, to be charged to the login. */
    default @Nullable Object kept() {
      return null;
    }
  }

  /** What comes next in an attempt. */
  sealed interface Step permits Accept, Challenge, Deny, Postpone {}

  /**
   * The client is let in.
   *
   * @param expires when the router ends the session; null for never
   * @param realm the realm that the client joins in place of the attempt's, or null
   */
  record Accept(Principal principal, @Nullable Instant expires, @Nullable Uri realm)
      implements Step {

    /** The client is let into the realm of its attempt. */
    public Accept(Principal principal, @Nullable Instant expires) {
      this(principal, expires, null);
    }

    /** The client is let in for as long as it likes. */
    public Accept(Principal principal) {
      this(principal, null);
    }

    /** Returns whether the credential has expired since the decision. */
    public boolean hasExpired(long unixMillis) {
      return expires != null && expires.toEpochMilli() <= unixMillis;
    }
  }

  /** The client has to prove who it is. */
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
   * Nothing can be decided now, and that will pass: the router hangs up without a word, so that the
   * client comes again by itself.
   */
  record Postpone() implements Step {}
}
