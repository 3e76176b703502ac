package io.starling.wamp.serializer;

import io.starling.wamp.message.ProtocolViolation;
import java.util.function.LongConsumer;

/**
 * Limits the memory of a message's parsed values, and thus the parsing time. Objects take many
 * times their encoded size. Use it only for short-lived values.
 *
 * <p>Threads: belongs to one thread.
 */
public final class ValueBound implements LongConsumer {

  /** The limit for one message on an event loop, in bytes. */
  static final long MAX = 16 << 20;

  private long left;

  /** Creates the limit for an event loop, which also serves other clients. */
  public ValueBound() {
    this(MAX);
  }

  /**
   * Creates a limit for another thread.
   *
   * @param bytes the memory allowed for the values
   */
  public ValueBound(long bytes) {
    left = bytes;
  }

  /** Resets the remaining allowance. */
  void begin(long bytes) {
    left = bytes;
  }

  /**
   * Charges memory.
   *
   * @throws ProtocolViolation if the limit is exceeded
   */
  @Override
  public void accept(long bytes) {
    left -= bytes;
    if (left < 0) {
      throw new ProtocolViolation("the message has more values than the router accepts");
    }
  }
}
