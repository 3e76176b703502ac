package io.starling.router.session;

import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Queues a session's messages while a request waits for an authorizer or a validation, so that they
 * keep their order.
 *
 * <p>CANCEL takes effect at once, even on a queued CALL. So do GOODBYE and ABORT, except that
 * GOODBYE waits for a validation.
 *
 * <p>A long queue pauses reading. Messages that were already read are still queued, up to a hard
 * limit. Exceeding that limit or the routing memory ends the session.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Waiting {

  static final int MESSAGES_PAUSE = 100;
  static final int BYTES_PAUSE = 64 << 10;

  /** More messages than fit in one 64 KiB read, which a pause cannot undo. */
  static final int MESSAGES_MAX = 8_192;

  static final int BYTES_MAX = 8 << 20;

  final Session session;
  private final ParkedMessages messages;
  private boolean paused;
  private boolean isForValidation;
  private @Nullable Uri goodbyeReason;
  private final Set<Long> canceled = new HashSet<>();

  /** The first message is the one that needs the decision. */
  Waiting(Session session, Message first) {
    this.session = session;
    this.messages = new ParkedMessages(session.allowance().account());
    add(first);
  }

  /** Returns a wait for the router's own validation, which the client cannot see. */
  static Waiting forValidation(Session session, Message first) {
    Waiting waiting = new Waiting(session, first);
    waiting.isForValidation = true;
    return waiting;
  }

  /** Returns whether a GOODBYE has to wait, because it would discard the messages before it. */
  boolean delays(Goodbye goodbye) {
    if (isForValidation && session.connection().link.isWampTransport()) {
      goodbyeReason = goodbye.reason();
    }
    return goodbyeReason != null;
  }

  /** Handles a delayed GOODBYE, after all other messages. */
  void passGoodbye() {
    if (goodbyeReason != null
        && session.isOpen()
        && session.connection().phase() instanceof Open open) {
      open.receive(new Goodbye(Map.of(), goodbyeReason));
    }
  }

  private void add(Message message) {
    if (!messages.add(message)) {
      session
          .connection()
          .refuse(
              WampUris.LIMIT_EXCEEDED,
              "there is no memory for the messages that wait for authorization or validation; "
                  + session.memoryExceeded().text());
    }
  }

  /** Queues a message or cancels a queued CALL. Returns false if the caller must handle it now. */
  boolean takes(Message message) {
    return switch (message) {
      case Call _,
          Publish _,
          Subscribe _,
          Unsubscribe _,
          Register _,
          Unregister _,
          Yield _,
          Error _ -> {
        park(message);
        yield true;
      }
      case Cancel cancel -> !session.isCalling(cancel.request()) && cancels(cancel.request());
      default -> false;
    };
  }

  /** Queues a call that has its answer already, so that its request id is checked in order. */
  void addAnswered(Call call) {
    canceled.add(call.request());
    park(call);
  }

  private void park(Message message) {
    if (messages.count() >= MESSAGES_MAX || messages.bytes() >= BYTES_MAX) {
      session.violate("too many messages arrived while a request was waiting for the authorizer");
      return;
    }
    add(message);
    if (!paused && (messages.count() > MESSAGES_PAUSE || messages.bytes() > BYTES_PAUSE)) {
      paused = true;
      session.pauseReading();
    }
  }

  /** Cancels a queued CALL. Returns false if none has this id. */
  private boolean cancels(long request) {
    boolean waits =
        messages.stream()
            .anyMatch(message -> message instanceof Call call && call.request() == request);
    if (waits && canceled.add(request)) {
      session.send(
          Errors.of(MessageType.CALL, request, WampUris.CANCELED, "cancelled by the caller"));
    }
    return waits;
  }

  /** Fails each queued CALL that has not started, unless the client will retry it. */
  void answerCalls() {
    for (Message message : messages.stream().toList()) {
      if (message instanceof Call call
          && !session.isCalling(call.request())
          && !(session.isStarlingClient() && call.options().isIdempotent())
          && canceled.add(call.request())) {
        session.send(
            Errors.of(
                MessageType.CALL,
                call.request(),
                WampUris.CANCELED,
                "the caller's session is closing"));
      }
    }
  }

  /** Returns whether a queued message is a CALL that was already answered. */
  boolean isCanceled(Message message) {
    return message instanceof Call call && canceled.contains(call.request());
  }

  /** Removes the next message, or returns null. The caller releases its payload. */
  @Nullable Message next() {
    return messages.poll();
  }

  /** Takes over the remaining messages and the state of the previous wait. */
  void followedBy(Waiting other) {
    messages.takeOver(other.messages);
    canceled.addAll(other.canceled);
    goodbyeReason = other.goodbyeReason;
    paused = other.paused;
    other.paused = false;
  }

  /** Drops the queued messages, and resumes reading. */
  void end() {
    for (Message message = next(); message != null; message = next()) {
      if (isForValidation && message instanceof Publish publish) {
        reportLost(publish);
      }
      message.payload().release();
    }
    if (paused) {
      paused = false;
      session.resumeReading();
    }
  }

  private void reportLost(Publish publish) {
    session
        .loop()
        .lost(
            new Passage(
                session.realm().settings().uri(),
                publish.topic(),
                publish,
                session.party(),
                Passage.Party.ROUTER,
                Fate.of(WampUris.CANCELED),
                "the publisher's session ended while the event waited for validation"));
  }
}
