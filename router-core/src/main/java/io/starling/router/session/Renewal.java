package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.memory.ValueSize;
import io.starling.router.meta.MetaCall;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Counter;
import io.starling.router.port.Principal;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the ticket or token of an open session.
 *
 * <p>A renewal is a login: the router repeats the session's HELLO to the authenticator, and answers
 * the challenge with the new credential. Sources, lock-outs, dynamic authenticators and the log of
 * refused logins therefore apply to both in the same way.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Renewal {

  /** Bounds what a session keeps of its HELLO, which the client chooses. */
  static final int LOGIN_BYTES_MAX = 8 << 10;

  /** The login methods whose whole proof is one string that does not depend on the challenge. */
  private static final Set<String> METHODS = Set.of("ticket", "oauth2");

  private final HelloDetails login;
  private boolean isPending;

  private Renewal(HelloDetails login) {
    this.login = login;
  }

  /** Returns the renewal for a session that has just logged in, or null if it cannot have one. */
  static @Nullable Renewal of(HelloDetails hello, Principal principal) {
    if (!METHODS.contains(principal.authmethod())) {
      return null;
    }
    String authid = Objects.requireNonNullElse(hello.authid(), principal.authid());
    long bytes = ValueSize.of(Arrays.asList(authid, hello.authrole(), hello.authExtra()));
    if (bytes > LOGIN_BYTES_MAX) {
      return null;
    }
    return new Renewal(
        HelloDetails.anonymous(hello.roles())
            .withAuthMethods(List.of(principal.authmethod()))
            .withAuthid(authid)
            .withAuthrole(hello.authrole())
            .withAuthExtra(hello.authExtra()));
  }

  /** Has the authenticator check a credential, and answers the call when it has decided. */
  void begin(Session session, MetaCall call, String credential) {
    if (isPending) {
      call.refuse(WampUris.UNAVAILABLE, "another renewal of this session is in progress");
    } else {
      new Exchange(session, call, credential).begin();
    }
  }

  /** One renewal, from the call to its answer. */
  private final class Exchange {

    private final Session session;
    private final MetaCall call;

    /** Completed when the call has ended, with or without an answer. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Null once the authenticator has it. */
    private @Nullable String credential;

    Exchange(Session session, MetaCall call, String credential) {
      this.session = session;
      this.call = call;
      this.credential = credential;
    }

    void begin() {
      isPending = true;
      call.onEnd(
          () -> {
            isPending = false;
            ended.complete(null);
          });
      Uri realm = session.realm().settings().uri();
      Attempt attempt =
          new Attempt(
              realm, session.id(), login, session.origin(), session.loop().drawAuthid(), ended);
      session.connection().sessions.authenticator().begin(attempt, this::post);
    }

    /**
     * Passes a step to the home loop, from any thread. If the credential is revoked right after it
     * was accepted, the order of the mailbox ensures that the revocation finds the session.
     */
    private void post(Step step) {
      Loop.postFromOutside(
          session.loop(),
          new Mail() {
            @Override
            public void deliver() {
              if (!ended.isDone()) {
                take(step);
              }
            }

            @Override
            public void failed() {
              call.fail();
            }
          },
          0);
    }

    private void take(Step step) {
      switch (step) {
        case Challenge challenge -> answer(challenge);
        case Accept accept when accept.hasExpired(session.loop().unixMillis()) ->
            deny("the credential has expired");
        case Accept accept when isSameIdentity(accept.principal()) -> apply(accept);
        case Accept _ -> deny("the credential belongs to another identity");
        case Deny deny when deny.reason().equals(WampUris.AUTHENTICATION_FAILED) ->
            postpone(
                Objects.requireNonNullElse(deny.message(), "the credential could not be checked"));
        case Deny _ -> deny("the credential was refused");
        case Postpone _ -> postpone("the credential cannot be checked now; try again later");
      }
    }

    private void answer(Challenge challenge) {
      String proof = credential;
      credential = null;
      if (proof == null) {
        deny("the login sent a second challenge, which a renewal cannot answer");
      } else {
        challenge.answer().judge(proof, Map.of(), this::post);
      }
    }

    private boolean isSameIdentity(Principal renewed) {
      Principal present = session.principal();
      return renewed.authid().equals(present.authid())
          && renewed.authmethod().equals(present.authmethod());
    }

    private void apply(Accept accept) {
      if (!session.allowance().leaseIdentity(accept.principal())) {
        postpone(session.memoryExceeded().text());
        return;
      }
      session.loop().count(Counter.SESSIONS_RENEWED);
      session.renewed(accept);
      Map<String, Object> result = new LinkedHashMap<>();
      session.expiresInMillis().ifPresent(millis -> result.put("expires_in", millis));
      result.put("authrole", session.principal().authrole());
      call.result(Payload.of(List.of(), result));
    }

    private void deny(String reason) {
      refuse(WampUris.AUTHENTICATION_DENIED, reason);
    }

    private void postpone(String reason) {
      refuse(WampUris.UNAVAILABLE, reason);
    }

    private void refuse(Uri error, String reason) {
      session.loop().count(Counter.RENEWALS_REFUSED);
      call.refuse(error, reason);
    }
  }
}
