package io.starling.client.session;

import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Invocation;

/** Receives an open invocation's later chunks and interruptions. */
public interface InvocationListener {

  /** Called for each later chunk of a progressive call. The payload is borrowed. */
  void continued(Invocation chunk);

  /** Called when the call is canceled or times out. A response is allowed, but may be discarded. */
  void interrupted(Interrupt interrupt);

  /** Called when the session has ended, so that a response would be dropped. */
  void lost(SessionEnd end);
}
