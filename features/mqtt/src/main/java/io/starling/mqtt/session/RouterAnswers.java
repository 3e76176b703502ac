package io.starling.mqtt.session;

import io.starling.mqtt.packet.ReasonCode;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.Welcome;

/** Passes the router's messages, other than events and invocations, to the parts of a session. */
final class RouterAnswers {

  private RouterAnswers() {}

  static void dispatch(MqttSession session, Message message) {
    switch (message) {
      case Published done -> session.inbound().confirmed(done.request(), null);
      case Error error when error.requestType() == MessageType.PUBLISH ->
          session.inbound().confirmed(error.request(), Outcome.of(error));
      case Error error -> session.answered(error.request(), error);
      case Result result -> session.answered(result.request(), result);
      case Subscribed done -> session.answered(done.request(), done);
      case Registered done -> session.answered(done.request(), done);
      case Unsubscribed done when done.revocation() == null ->
          session.answered(done.request(), done);
      case Unregistered done when done.revocation() == null ->
          session.answered(done.request(), done);
      // MQTT cannot end one subscription. The client finds out which when it subscribes again.
      case Unsubscribed _, Unregistered _ ->
          session.close(ReasonCode.NOT_AUTHORIZED, "a subscription was revoked");
      case Challenge _ -> session.link().execute(session.login()::authenticate);
      case Welcome _ -> session.link().execute(session.login()::welcomed);
      case Abort abort ->
          session.dismiss(Outcome.of(abort.reason(), abort.details().get("message")));
      case Goodbye goodbye -> session.dismiss(Outcome.of(goodbye));
      default -> throw new IllegalStateException("an MQTT client cannot get " + message.type());
    }
  }
}
