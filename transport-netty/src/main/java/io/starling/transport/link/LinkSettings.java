package io.starling.transport.link;

import io.netty.buffer.ByteBufAllocator;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import java.time.Duration;

/**
 * Settings for all connections of a transport.
 *
 * @param allocator the buffer allocator
 * @param messages limits incoming messages, to between 512 and 2^26 bytes; a raw socket can only
 *     announce a power of two up to 2^24, and rounds down
 * @param silence the timeouts for silent clients
 * @param closeTimeout how long a client has to complete the closing handshake
 * @param outboundSoft the queued bytes above which a client is slow, until {@code writable} is
 *     called
 * @param receiving the budget for partly received messages
 * @param sending the budget for the output of slow clients
 */
public record LinkSettings(
    ByteBufAllocator allocator,
    MessageLimits messages,
    SilenceLimits silence,
    Duration closeTimeout,
    long outboundSoft,
    ReceiveBudget receiving,
    SendBudget sending) {

  /** The default of {@code closeTimeout}. */
  public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private static final int MESSAGE_SIZE_MIN = 512;
  private static final int MESSAGE_SIZE_MAX = 1 << 26;

  /** Creates default settings, which several loops can share. */
  public LinkSettings(ByteBufAllocator allocator, long outboundSoft) {
    this(
        allocator,
        MessageLimits.DEFAULT,
        SilenceLimits.DEFAULT,
        CLOSE_TIMEOUT,
        outboundSoft,
        new ReceiveBudget(ReceiveLimits.DEFAULT),
        new SendBudget(SendLimits.DEFAULT));
  }

  public LinkSettings {
    long size = messages.messageSize().bytes();
    if (size < MESSAGE_SIZE_MIN || size > MESSAGE_SIZE_MAX) {
      throw new IllegalArgumentException("message size must be from 512 to 67108864, not " + size);
    }
    if (silence.pingMissed() < 1) {
      throw new IllegalArgumentException(
          "pings missed must be at least 1, not " + silence.pingMissed());
    }
  }
}
