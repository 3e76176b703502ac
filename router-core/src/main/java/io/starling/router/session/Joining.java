package io.starling.router.session;

import io.starling.router.heap.Lease;
import io.starling.router.loop.Loop;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Answer;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.RealmChoice;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Compatibility;
import io.starling.router.port.Counter;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Link;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A login, from HELLO to WELCOME. It alternates between waiting for the authenticator and waiting
 * for the client's response to a challenge.
 *
 * <p>Threads: belongs to the connection's home loop.
 */
final class Joining extends Unjoined {

  /**
   * Only a safeguard against a lost decision. It is long because the authenticator queues logins
   * under load and bounds its own work, and the client is not to blame for that.
   */
  private static final Duration DECISION_MAX = Duration.ofMinutes(10);

  /** An ordinary HELLO is a part of a connection's fixed cost, so its login is never evicted. */
  private static final int PREPAID_BYTES = 2 << 10;

  private static final int PARKED_MAX = 100;

  private final Sessions sessions;
  private final Loop loop;
  private final Link link;
  private final Hello hello;
  private final LocalRealm realm;
  private final long sessionId;
  private final PendingLogins.Login memory;
  private final ParkedMessages parked;

  /** Verifies the response to the last challenge; null before the first one. */
  private @Nullable Answer answer;

  private boolean isDeciding;

  /** Completed when the authenticator's decision is no longer needed. */
  private final CompletableFuture<Void> gone = new CompletableFuture<>();

  Joining(Connection connection, Hello hello, LocalRealm realm) {
    super(connection);
    this.sessions = connection.sessions;
    this.loop = connection.loop;
    this.link = connection.link;
    this.hello = hello;
    this.realm = realm;
    this.sessionId = sessions.drawSessionId();
    this.memory = sessions.logins().open(this::evict);
    this.parked = new ParkedMessages(memory);
  }

  @Override
  boolean isIn(LocalRealm other) {
    return realm.equals(other);
  }

  /** Starts the authentication. */
  void begin() {
    if (!keeps(hello) || !keeps(link.keptForLogin())) {
      return;
    }
    Attempt attempt =
        new Attempt(
            realm.settings().uri(),
            sessionId,
            hello.details(),
            connection.origin(),
            loop.drawAuthid(),
            gone,
            realmChoice());
    decide(next -> sessions.authenticator().begin(attempt, next));
  }

  /** Charges a value until the login ends. Without room, it ends the login and returns false. */
  private boolean keeps(@Nullable Object value) {
    boolean hasRoom = value == null || Lease.of(value, PREPAID_BYTES, memory) != null;
    if (!hasRoom) {
      evict();
    }
    return hasRoom;
  }

  private void evict() {
    loop.count(Counter.MEMORY_SESSIONS_REFUSED);
    connection.postpone();
  }

  private RealmChoice realmChoice() {
    if (!link.isWampTransport()) {
      return RealmChoice.FIXED;
    }
    return hello.realm().equals(Hello.NO_REALM) ? RealmChoice.DEFAULT : RealmChoice.REQUESTED;
  }

  @Override
  void receive(Message message) {
    if (message instanceof Abort) {
      connection.close(CloseCause.PEER_ABORT);
    } else if (isDeciding) {
      // Messages that were already read wait for the decision. Reading pauses only after the first
      // one, so that a disconnect is noticed until then.
      if (parked.count() == PARKED_MAX) {
        connection.violate(
            "the client sent too many messages before the router answered its login");
      } else if (parked.add(message)) {
        loop.outputs().pauseReading(link);
      } else {
        evict();
      }
    } else if (message instanceof Authenticate authenticate) {
      authenticate(authenticate);
    } else {
      connection.violate("expected AUTHENTICATE, found " + message.type());
    }
  }

  private void authenticate(Authenticate message) {
    Answer judge = answer;
    if (loop.now() - connection.deadlineNanos() > 0) {
      expired();
    } else if (judge != null && keeps(message)) {
      decide(next -> judge.judge(message.signature(), message.extra(), next));
    }
  }

  private void decide(Consumer<Consumer<Step>> question) {
    isDeciding = true;
    connection.expireAfter(DECISION_MAX);
    NextStep decision = new NextStep(loop, connection, this);
    try {
      question.accept(decision);
    } catch (RuntimeException e) {
      loop.count(Counter.INTERNAL_ERRORS);
      connection.refuse(WampUris.AUTHENTICATION_FAILED, "the authenticator failed");
      return;
    }
    decision.carryOutIfMade();
  }

  /**
   * Resumes reading after an asynchronous decision.
   *
   * @return the parked messages, to be handled after the decision; null if the login no longer
   *     waits for it
   */
  @Nullable List<Message> wakeUp() {
    if (!isDeciding || !connection.isIn(this)) {
      return null;
    }
    loop.outputs().resumeReading(link);
    return parked.takeAll();
  }

  /** Applies the authenticator's decision. */
  void take(Step step) {
    if (!connection.isIn(this)) {
      return;
    }
    switch (step) {
      case Accept accept -> admit(accept);
      case Authenticator.Challenge challenge -> challenge(challenge);
      case Deny deny -> {
        String text = deny.message();
        Compatibility compatibility =
            link.isWampTransport() ? realm.settings().compatibility() : Compatibility.NONE;
        connection.refuse(compatibility.abortReason(deny.reason()), text == null ? "" : text);
      }
      case Postpone _ -> connection.postpone();
    }
  }

  private void challenge(Authenticator.Challenge challenge) {
    if (!keeps(challenge.extra()) || !keeps(challenge.answer().kept())) {
      return;
    }
    answer = challenge.answer();
    isDeciding = false;
    connection.expireAfter(loop.limits().helloTimeout());
    loop.outputs().send(link, new Challenge(challenge.method(), challenge.extra()));
  }

  private void admit(Accept accept) {
    LocalRealm assigned = realm.other(accept.realm());
    if (assigned == null) {
      connection.refuse(WampUris.NO_SUCH_REALM, "no such realm: " + accept.realm());
    } else if (accept.realm() != null && loop.shortage().refuses(accept.realm())) {
      loop.count(Counter.MEMORY_SESSIONS_REFUSED);
      connection.postpone();
    } else if (accept.hasExpired(loop.unixMillis())) {
      connection.postpone(); // The client reconnects with a new credential.
    } else {
      welcome(accept, assigned);
    }
  }

  private void welcome(Accept accept, LocalRealm assigned) {
    String clientId = link.clientId();
    Session joined =
        new Session(
            sessionId,
            loop,
            link,
            clientId == null ? accept.principal() : accept.principal().withClientId(clientId),
            hello.details(),
            connection,
            assigned,
            resumption(assigned));
    joined.updateAuthrole(); // The user's groups may have changed since the decision.
    LimitExceeded limitExceeded = joined.enterRealm();
    if (limitExceeded != null) {
      connection.refuse(Errors.uri(limitExceeded), limitExceeded.text());
      return;
    }
    joined.expireAt(accept.expires());
    memory.close();
    connection.opened(joined);
  }

  /** Returns the new session's resumption state, or null if it is not resumable. */
  private @Nullable Resumption resumption(LocalRealm assigned) {
    SerializerFormat format = link.format();
    if (hello.details().resume() == null || !loop.limits().resume().isOffered() || format == null) {
      return null;
    }
    return new Resumption(
        ResumeToken.draw(loop, sessionId),
        new ResumableLink(
            link,
            format,
            sessions.encoder(),
            loop.limits().resume().buffer(),
            assigned.resumeMemory()));
  }

  @Override
  void expired() {
    connection.postpone();
  }

  @Override
  void end() {
    gone.complete(null);
    ParkedMessages.release(parked.takeAll());
    memory.close();
  }
}
