package io.starling.client;

import io.starling.client.transport.Transport;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.resumption.ReceivedMessages;
import io.starling.wamp.resumption.SentMessages;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state for resuming a session on a new connection: the router's token, the unacknowledged
 * messages, and the number of messages received. Confined to the home loop.
 */
final class Resumption {

  /** The WELCOME detail that holds the secret resume token. */
  static final String TOKEN = "x_resume_token";

  /** The router acknowledges more often than this. */
  private static final int UNACKNOWLEDGED_MESSAGES = 128;

  private final long session;
  private final String token;
  private final Duration timeout;
  private final long bytesHeldBack;
  private final SentMessages sent = new SentMessages(Long.MAX_VALUE);
  private final ReceivedMessages received = new ReceivedMessages();

  private Resumption(long session, String token, Duration timeout, long bytesHeldBack) {
    this.session = session;
    this.token = token;
    this.timeout = timeout;
    this.bytesHeldBack = bytesHeldBack;
  }

  /**
   * Returns null if WELCOME does not offer resumption.
   *
   * @param bytesHeldBack the unacknowledged bytes at which requests are held back
   */
  static @Nullable Resumption of(Welcome welcome, long bytesHeldBack) {
    Map<String, Object> details = welcome.details();
    return details.get(TOKEN) instanceof String token
            && details.get("x_resume_timeout") instanceof Long millis
        ? new Resumption(welcome.session(), token, Duration.ofMillis(millis), bytesHeldBack)
        : null;
  }

  /** Returns how long the router keeps the session without a connection. */
  Duration timeout() {
    return timeout;
  }

  /** Returns the resume request for the HELLO on a new connection. */
  ResumeRequest request() {
    return new ResumeRequest(token, received.count());
  }

  /** Sends a session message, and keeps it for replay unless sending throws. */
  void send(EncodedMessage encoded, Transport transport) {
    transport.send(encoded);
    sent.add(encoded);
  }

  /** Returns whether so much is unacknowledged that further requests have to wait. */
  boolean isFull() {
    return sent.size() >= UNACKNOWLEDGED_MESSAGES && sent.bytes() >= bytesHeldBack;
  }

  /** Counts a session message. Returns the acknowledgement to send, or null if none is due. */
  @Nullable Received received(Message message) {
    return message.type().isOfSession() ? received.add(message) : null;
  }

  /** Applies the router's count of received messages. Returns false if fewer were sent. */
  boolean acknowledged(long messages) {
    if (messages > sent.last()) {
      return false;
    }
    sent.acknowledge(messages);
    return true;
  }

  /**
   * Replays the messages that the router lacks. Returns false unless WELCOME resumes the session.
   */
  boolean resume(Welcome welcome, Transport transport) {
    Map<String, Object> details = welcome.details();
    if (welcome.session() != session
        || !Boolean.TRUE.equals(details.get("x_resumed"))
        || !(details.get("x_resume_received") instanceof Long messages)
        || messages < sent.forgotten()
        || !acknowledged(messages)) {
      return false;
    }
    sent.forEach(transport::send);
    return true;
  }
}
