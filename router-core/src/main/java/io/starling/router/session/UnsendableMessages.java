package io.starling.router.session;

import io.starling.router.dealer.Dealer;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.SendResult;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Handles a message that is too long for its client, or that the client's serializer cannot encode.
 * An event is counted as lost, a call fails, and an error or WELCOME is sent in a shorter form.
 *
 * <p>Threads: called on the session's home loop.
 */
final class UnsendableMessages {

  private UnsendableMessages() {}

  static void handle(Session session, Message message, SendResult result) {
    Dealer dealer = session.realm().dealer();
    switch (message) {
      case Event event -> dropEvent(session, event, result);
      case Invocation invocation ->
          dealer.undeliveredInvocation(session.participant(), invocation.request(), result);
      case Result answer ->
          dealer.undeliveredAnswer(session.participant(), answer.request(), result);
      case Error error -> replaceError(session, error, result);
      case Welcome welcome when welcome.details().containsKey(Session.AGENT) ->
          session.send(new Welcome(session.id(), shortened(welcome.details())));
      default -> session.overflow();
    }
  }

  private static void dropEvent(Session session, Event event, SendResult result) {
    boolean isTooLong = result == SendResult.TOO_LONG;
    session.missed(1);
    session.subscriber().undeliverable(event);
    session
        .loop()
        .count(
            isTooLong ? Counter.EVENTS_DROPPED_TOO_LONG : Counter.EVENTS_DROPPED_UNREPRESENTABLE);
    session
        .loop()
        .lost(
            new Passage(
                session.realm().settings().uri(),
                session.subscriber().topicOf(event),
                event,
                Party.UNKNOWN,
                session.party(),
                isTooLong ? Fate.TOO_LONG : Fate.NOT_SERIALIZABLE));
  }

  /** Replaces a callee's error with the router's, or strips the router's text. No third attempt. */
  private static void replaceError(Session session, Error error, SendResult result) {
    if (error.payload() instanceof ValuePayload text && !text.isEmpty()) {
      session.send(
          new Error(
              error.requestType(),
              error.request(),
              ErrorDetails.DEFAULT,
              error.error(),
              Payload.EMPTY));
    } else if (error.requestType() == MessageType.CALL
        && !(error.payload().isEmpty() && error.error().equals(WampUris.PAYLOAD_SIZE_EXCEEDED))) {
      session.realm().dealer().undeliveredAnswer(session.participant(), error.request(), result);
    } else {
      session.overflow();
    }
  }

  /** Omits the feature announcements. Such a client must rely on what it knows about the router. */
  private static Map<String, Object> shortened(Map<String, Object> details) {
    Map<String, Object> shorter = new LinkedHashMap<>(details);
    shorter.remove(Session.AGENT);
    shorter.remove(Connection.EXTENSIONS_KEY);
    shorter.put("roles", RouterRoles.ANNOUNCED_WITHOUT_FEATURES);
    return shorter;
  }
}
