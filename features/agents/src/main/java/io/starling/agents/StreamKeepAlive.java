package io.starling.agents;

import io.starling.transport.http.SentEvents;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether an agent still reads its event stream, and sends keep-alives so that proxies do
 * not close the idle connection.
 *
 * <p>Threads: {@link #goesOn} is confined to one thread.
 */
final class StreamKeepAlive {

  private static final long SIGN_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final AgentRequest agentRequest;
  private final Runnable sent;
  private volatile boolean isGone;
  private long lastSign = System.nanoTime();

  /**
   * Starts tracking a request's stream.
   *
   * @param sent runs after each keep-alive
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
