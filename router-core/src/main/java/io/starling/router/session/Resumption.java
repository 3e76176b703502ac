package io.starling.router.session;

import io.starling.router.port.ResumeLimits;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.resumption.ReceivedMessages;
import java.util.Map;

/**
 * The state of a resumable session: its token, its unacknowledged messages, and the count of
 * received messages ({@code docs/internals/session-resumption.md}).
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Resumption {

  private final ResumeToken token;
  private final ResumableLink link;
  private final ReceivedMessages received = new ReceivedMessages();

  Resumption(ResumeToken token, ResumableLink link) {
    this.token = token;
    this.link = link;
  }

  ResumableLink link() {
    return link;
  }

  boolean isOf(ResumeToken other) {
    return token.isSame(other);
  }

  ReceivedMessages received() {
    return received;
  }

  /** Adds to the details of the first WELCOME. */
  void offer(Map<String, Object> welcome, ResumeLimits limits) {
    welcome.put("x_resume_token", token.text());
    welcome.put("x_resume_timeout", limits.timeout().toMillis());
    welcome.put("x_resume_buffer", limits.buffer());
  }

  /** Adds to the details of a later WELCOME. */
  void resumed(Map<String, Object> welcome, ResumeLimits limits) {
    offer(welcome, limits);
    welcome.put("x_resumed", true);
    welcome.put("x_resume_received", received.tell().messages());
  }

  /**
   * Returns whether the client reports more messages than were sent, or fewer than it has
   * acknowledged. The latter means that newer messages have overtaken this request.
   */
  boolean isImpossible(ResumeRequest request) {
    return request.received() > link.sent().last()
        || request.received() < link.sent().acknowledged();
  }

  /** Returns whether a message that the client has not received was evicted. */
  boolean isLost(ResumeRequest request) {
    return request.received() < link.sent().forgotten();
  }
}
