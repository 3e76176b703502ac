package io.starling.router.session;

import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.BuiltInProcedure;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;

/** The procedures with which a client keeps its own session alive. They need no grant. */
final class OwnSessionMeta {

  private OwnSessionMeta() {}

  static void addTo(MetaProcedures procedures) {
    // Only pings beyond the allowance of Heartbeat get here.
    procedures.add(
        BuiltInProcedure.SESSION_PING, Signature.NONE, call -> call.result(Payload.EMPTY));
    procedures.add(
        BuiltInProcedure.SESSION_RENEW,
        Signature.of(Argument.TEXT).onlyKeywords(),
        OwnSessionMeta::renew);
  }

  private static void renew(MetaCall call) {
    Session session = call.caller() instanceof Session caller ? caller : null;
    Renewal renewal = session == null ? null : session.renewal();
    if (session == null || renewal == null) {
      throw new Refusal(
          WampUris.FEATURE_NOT_SUPPORTED,
          "this session cannot be renewed: renewal needs a WAMP login with the method ticket or"
              + " oauth2, whose authid, authrole and authextra total at most "
              + Renewal.LOGIN_BYTES_MAX
              + " bytes");
    }
    renewal.begin(session, call, call.text(0));
  }
}
