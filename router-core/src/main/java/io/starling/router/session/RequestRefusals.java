package io.starling.router.session;

import io.starling.router.dealer.Participant;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Validator.Verdict;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;

/**
 * Refuses a session's messages that are malformed, exceed a limit, or arrive while the router
 * stops. A refusal also ends the call that the message belongs to.
 *
 * <p>The methods are static, so that neither a session nor a message pays for another object.
 *
 * <p>Threads: called on the session's home loop.
 */
final class RequestRefusals {

  private RequestRefusals() {}

  /** Refuses a message that breaks the protocol. The session stays open. */
  static void malformed(Session session, BadRequest request, String text) {
    session.loop().count(Counter.MESSAGES_MALFORMED);
    long id = request.request();
    switch (request.type()) {
      case CANCEL ->
          session
              .realm()
              .dealer()
              .cancel(session.participant(), new Cancel(id, CancelMode.KILLNOWAIT));
      case YIELD, ERROR ->
          malformedAnswer(session, id, "the callee's answer is malformed: " + text);
      default -> malformedRequest(session, request, text);
    }
  }

  private static void malformedAnswer(Session session, long invocation, String text) {
    Error error = Errors.of(MessageType.INVOCATION, invocation, WampUris.RUNTIME_ERROR, text);
    failInvocation(session, error, Fate.INVALID_ARGUMENT, text);
  }

  private static void malformedRequest(Session session, BadRequest request, String text) {
    long id = request.request();
    if (request.type() == MessageType.CALL && session.isCalling(id)) {
      refuseChunk(session, id, WampUris.INVALID_ARGUMENT, Payload.of(text));
      return;
    }
    Error refusal = Errors.of(request.type(), id, WampUris.INVALID_ARGUMENT, text);
    session
        .loop()
        .lost(new Passage(realmOf(session), null, refusal, Party.ROUTER, session.party()));
    if (request.isAnswered()) {
      session.send(refusal);
    } else {
      session.loop().count(Counter.PUBLICATIONS_REFUSED);
    }
  }

  /** Charges a request to the allowance. Returns false if it exceeds a limit and was refused. */
  static boolean admits(Session session, Allowance allowance, Message message, long request) {
    long payload = InputSize.of(message);
    LimitExceeded limitExceeded = allowance.take(payload);
    if (limitExceeded != null && !allowance.endsForFlood(limitExceeded, payload)) {
      overLimit(session, message, request, limitExceeded);
    }
    return limitExceeded == null;
  }

  /**
   * Returns false if a result exceeds a limit, which fails its invocation. Rate limits apply only
   * to progressive results.
   */
  static boolean admits(Session session, Allowance allowance, Yield yield) {
    long payload = InputSize.of(yield);
    LimitExceeded limitExceeded =
        yield.options().progress() ? allowance.take(payload) : allowance.tooLarge(payload);
    if (limitExceeded != null && !allowance.endsForFlood(limitExceeded, payload)) {
      answerOverLimit(session, yield.request(), limitExceeded);
    }
    return limitExceeded == null;
  }

  /** Returns false if a callee's error is too large, which fails its invocation. */
  static boolean admits(Session session, Allowance allowance, Error error) {
    LimitExceeded limitExceeded = allowance.tooLarge(InputSize.of(error));
    if (limitExceeded != null) {
      answerOverLimit(session, error.request(), limitExceeded);
    }
    return limitExceeded == null;
  }

  /** Applies the session's verdict on a payload. Returns false if the message was refused. */
  static boolean conforms(Session session, Message message) {
    Verdict verdict = session.verdict;
    Uri error = verdict == null ? null : verdict.error();
    if (verdict == null || error == null) {
      return true;
    }
    Fate cause = error.equals(WampUris.INVALID_ARGUMENT) ? Fate.CONTRACT_VIOLATION : Fate.of(error);
    String detail = verdict.redactedText();
    switch (message) {
      case Call call when session.isCalling(call.request()) ->
          refuseChunk(session, call.request(), error, Payload.of(detail));
      case Call call when session.participant().hasEndedProgressive(call.request()) -> {}
      case Call call -> {
        session.participant().ended(call.request(), call.options());
        session.callFailed();
        session.refuse(
            passage(session, call.procedure(), call, cause, detail),
            Errors.of(MessageType.CALL, call.request(), error, verdict.text()));
      }
      case Publish publish ->
          session.refuse(
              passage(session, publish.topic(), publish, cause, detail),
              Errors.of(MessageType.PUBLISH, publish.request(), error, verdict.text()));
      case Yield result -> refuseAnswer(session, result.request(), cause, detail);
      case Error failure -> refuseAnswer(session, failure.request(), cause, detail);
      default -> throw new IllegalStateException(message.type() + " has no payload to validate");
    }
    return false;
  }

  private static Passage passage(Session from, Uri uri, Message request, Fate cause, String text) {
    return new Passage(realmOf(from), uri, request, from.party(), Party.ROUTER, cause, text);
  }

  /** The procedure has run and the caller is not at fault, so the error is always the same. */
  private static void refuseAnswer(Session session, long invocation, Fate cause, String text) {
    Error error = Errors.of(MessageType.INVOCATION, invocation, WampUris.RUNTIME_ERROR, text);
    failInvocation(session, error, cause, text);
  }

  private static void answerOverLimit(
      Session session, long invocation, LimitExceeded limitExceeded) {
    Error error = Errors.of(MessageType.INVOCATION, invocation, limitExceeded);
    failInvocation(session, error, Fate.of(error.error()), limitExceeded.text());
  }

  /** Refuses a request over a limit. Later chunks of an ended call are ignored, as always. */
  private static void overLimit(
      Session session, Message message, long request, LimitExceeded limitExceeded) {
    if (message instanceof Call && session.isCalling(request)) {
      refuseChunk(session, request, Errors.uri(limitExceeded), Errors.payload(limitExceeded));
    } else if (!(message instanceof Call && session.participant().hasEndedProgressive(request))) {
      refuse(session, message, Errors.of(message.type(), request, limitExceeded));
    }
  }

  /** Refuses a new call or registration. Returns false for other messages, which are served. */
  static boolean refusesNewWork(Session session, Message message, long request, String reason) {
    Participant participant = session.participant();
    boolean begins =
        switch (message) {
          case Call _ ->
              !participant.isCalling(request) && !participant.hasEndedProgressive(request);
          case Register _ -> true;
          default -> false;
        };
    Error refusal = begins ? Errors.unavailable(message, reason) : null;
    if (refusal == null) {
      return false;
    }
    refuse(session, message, refusal);
    return true;
  }

  private static void refuse(Session session, Message request, Error refusal) {
    if (request instanceof Call call) {
      session.participant().ended(call.request(), call.options());
      session.callFailed();
    }
    session.refuse(realmOf(session), request, refusal);
  }

  private static void refuseChunk(Session session, long call, Uri error, Payload payload) {
    session.realm().dealer().refuseChunk(session.participant(), call, error, payload);
  }

  /** Records that a callee's answer is lost, and gives the caller an error in its place. */
  private static void failInvocation(Session session, Error error, Fate cause, String detail) {
    session
        .loop()
        .lost(
            new Passage(
                realmOf(session), null, error, session.party(), Party.ROUTER, cause, detail));
    session.realm().dealer().error(session.participant(), error);
  }

  private static Uri realmOf(Session session) {
    return session.realm().settings().uri();
  }
}
