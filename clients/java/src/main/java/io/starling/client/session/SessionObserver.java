package io.starling.client.session;

import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Welcome;

/** Receives a session's messages other than replies. Payloads are valid only during a call. */
public interface SessionObserver {

  /** Called for CHALLENGE. Reply with {@link ClientSession#authenticate}, now or later. */
  void challenged(Challenge challenge);

  /** Called when the session is established; requests may be made. */
  void joined(Welcome welcome);

  /** Called for each EVENT, even if its subscription has just ended. */
  void received(Event event);

  /**
   * Called for a new invocation. Respond with {@link ClientSession#answer} or {@link
   * ClientSession#fail}.
   *
   * @return the listener for later chunks and interrupts
   */
  InvocationListener invoked(OpenInvocation open, Invocation invocation);

  /** Called when the router revokes a subscription. */
  void subscriptionRevoked(Revocation revocation);

  /** Called when the router revokes a registration. */
  void registrationRevoked(Revocation revocation);

  /**
   * Called once when the session ends, after all requests have failed. Must close the transport.
   */
  void ended(SessionEnd end);
}
