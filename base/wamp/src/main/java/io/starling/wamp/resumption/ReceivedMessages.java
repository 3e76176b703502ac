package io.starling.wamp.resumption;

import io.starling.wamp.message.Message;
import io.starling.wamp.message.Received;
import org.jspecify.annotations.Nullable;

/**
 * Counts a session's received messages, and decides when to acknowledge them: after 64 messages or
 * about 64 KiB, whichever comes first.
 *
 * <p>Threads: belongs to one thread at a time.
 */
public final class ReceivedMessages {

  private static final int MESSAGES_MAX = 64;
  private static final long BYTES_MAX = 64 << 10;

  /** A message's assumed size without its payload. */
  private static final long ENVELOPE_BYTES = 64;

  private long count;
  private int messagesUntold;
  private long bytesUntold;

  public ReceivedMessages() {}

  /** Returns the number of messages so far. */
  public long count() {
    return count;
  }

  /** Counts a message. Returns the acknowledgement to send, or null if none is due. */
  public @Nullable Received add(Message message) {
    return add(message.payload().size());
  }

  /** Like {@link #add(Message)}, given the payload's size in bytes. */
  public @Nullable Received add(int payload) {
    count++;
    messagesUntold++;
    bytesUntold += ENVELOPE_BYTES + payload;
    return messagesUntold < MESSAGES_MAX && bytesUntold < BYTES_MAX ? null : tell();
  }

  /** Returns an acknowledgement of all messages, which the caller must send. */
  public Received tell() {
    messagesUntold = 0;
    bytesUntold = 0;
    return new Received(count);
  }
}
