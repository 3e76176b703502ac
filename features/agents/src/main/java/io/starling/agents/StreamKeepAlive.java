package io.starling.agents;

import io.starling.transport.http.SentEvents;
import java.util.concurrent.TimeUnit;

/**
 * Whether an agent still listens to events. While nothing happens it is sent a sign of life, so
 * that nobody on the way takes the connection for dead.
 *
 * <p>Threads: {@link #goesOn} belongs to one thread.
 */
final class StreamKeepAlive {

  private static final long SIGN_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final AgentRequest agentRequest;
  private final Runnable sent;
  private volatile boolean isGone;
  private long lastSign = System.nanoTime();

  /**
   * Begins.
   *
   * @param sent is run with each sign of life
   */
  StreamKeepAlive(AgentRequest agentRequest, Runnable sent) {
    this.agentRequest = agentRequest;
    this.sent = sent;
    agentRequest.onGone(() -> isGone = true);
  }

  boolean goesOn() {
    long now = System.nanoTime();
    SentEvents events = agentRequest.reply().events();
    if (isGone || events.hasEnded()) { // Another connection may have taken the stream over.
      return false;
    }
    if (now - lastSign > SIGN_NANOS) {
      lastSign = now;
      events.keepAlive();
      sent.run();
    }
    return true;
  }
}
