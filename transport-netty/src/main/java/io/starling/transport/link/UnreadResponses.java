package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.starling.router.port.Counter;

/**
 * The HTTP responses that one client has not read yet. They count towards {@code
 * limits.outbound-size}, like the queue of a WAMP session.
 *
 * <p>Threads: confined to its loop.
 */
public final class UnreadResponses implements SlowReceivers.Receiver {

  private final NettyLoop loop;
  private final Channel channel;
  private long bytes;

  /** Creates the account of a connection, or of an HTTP/2 stream. */
  public UnreadResponses(NettyLoop loop, Channel channel) {
    this.loop = loop;
    this.channel = channel;
  }

  /** Charges the bytes of a write until it has completed or failed. */
  public void add(ChannelFuture write, long size) {
    if (!write.isDone()) {
      change(size);
      write.addListener(_ -> change(-size));
      addToConnection(write, Math.min(size, SlowReceivers.LITTLE)); // The limit ignores so little.
    }
  }

  /** Charges a write and its bytes to the connection's account instead. */
  public void addToConnection(ChannelFuture write, long size) {
    if (!write.isDone()) {
      ConnectionAccount account = ConnectionAccount.of(channel);
      long memory = ConnectionCosts.QUEUED_WRITE + size;
      account.add(memory);
      write.addListener(_ -> account.add(-memory));
    }
  }

  private void change(long difference) {
    bytes += difference;
    loop.slowReceivers().note(this, bytes);
  }

  @Override
  public long queuedBytes() {
    return bytes;
  }

  @Override
  public long queuedMemory() {
    return bytes;
  }

  @Override
  public void tooSlow() {
    if (channel.isActive()) {
      loop.core().counters().add(Counter.SLOW_RECEIVERS_CLOSED);
      ChannelFuture _ = channel.close();
    }
  }
}
