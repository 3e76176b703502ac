package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.Conformance;

/** The phases after a session has ended, until the connection closes. */
abstract class Ending extends Phase {

  private final CloseCause answered;
  private final CloseCause unanswered;

  private Ending(Connection connection, CloseCause answered, CloseCause unanswered) {
    super(connection);
    this.answered = answered;
    this.unanswered = unanswered;
  }

  @Override
  void receive(Message message) {
    if (message instanceof Goodbye || message instanceof Abort) {
      connection.close(answered);
    }
  }

  @Override
  void expired() {
    connection.close(unanswered);
  }

  /** Waits a limited time for the client's reply to the router's GOODBYE. */
  static final class ShuttingDown extends Ending {

    ShuttingDown(Connection connection) {
      super(connection, CloseCause.SHUTDOWN, CloseCause.GOODBYE_TIMEOUT);
    }

    /** Ignores violations after the router's GOODBYE. */
    @Override
    void violated(ProtocolViolation violation) {}
  }

  /** The connection is about to close without GOODBYE: late requests are refused for a moment. */
  static final class HangingUp extends Ending {

    private final String reason;

    HangingUp(Connection connection, String reason) {
      super(connection, CloseCause.HANG_UP, CloseCause.HANG_UP);
      this.reason = reason;
    }

    @Override
    Conformance conformance() {
      return Conformance.LENIENT;
    }

    @Override
    void receive(Message message) {
      Error refusal = Errors.unavailable(message, reason);
      if (refusal == null) {
        super.receive(message);
      } else {
        connection.send(refusal);
      }
    }

    @Override
    void violated(ProtocolViolation violation) {
      connection.close(CloseCause.HANG_UP);
    }
  }

  /** Ignores all further messages. */
  static final class Closed extends Phase {

    Closed(Connection connection) {
      super(connection);
    }

    @Override
    boolean isClosed() {
      return true;
    }
  }
}
