package io.starling.mqtt.session;

import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.persistent.Client;
import io.starling.router.loop.Timer;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the router's session after its connection is gone: until the client's last messages are
 * routed, and until the other nodes have confirmed that the client has not connected to one of
 * them. Only then is its will published.
 */
final class Departure extends Timer {

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final MqttSession session;

  Departure(MqttSession session) {
    this.session = session;
  }

  void begin() {
    if (session.hasEnded()) {
      return;
    }
    if (session.hasWaitingMessages()) {
      session.router().timers().schedule(this, session.now() + RECHECK_NANOS);
    } else if (session.hasWill() && !session.realm().service().sessions().store().isAlone()) {
      session.handle().withdraw();
      ClientClaim claim = session.claim();
      claim.execute(
          store -> store.connections().confirmWill(claim.attachment(), claim.onLoop(session::end)));
    } else {
      session.end();
    }
  }

  @Override
  public void expired(long nowNanos) {
    session.link().execute(this::begin);
  }

  /** Returns the reason to send to a client whose connection the store closes. */
  static Outcome outcomeOf(Client.Eviction reason) {
    return switch (reason) {
      case TAKEN_OVER, SUPERSEDED ->
          new Outcome(ReasonCode.SESSION_TAKEN_OVER, "another connection has the same client id");
      case DELETED -> new Outcome(ReasonCode.ADMINISTRATIVE_ACTION, "the session was deleted");
      case QUOTA_EXCEEDED ->
          new Outcome(ReasonCode.QUOTA_EXCEEDED, "there is no memory for more stored sessions");
      case UNAVAILABLE ->
          new Outcome(ReasonCode.SERVER_BUSY, "the session cannot be stored at the moment");
    };
  }
}
