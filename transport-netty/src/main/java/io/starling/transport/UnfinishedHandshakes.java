package io.starling.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when TLS listeners leave new clients in the kernel's backlog, where they need no memory.
 * Otherwise the end of a login storm would evict its beginning.
 *
 * <p>Threads: {@link #mustPause} belongs to the accepting thread, and the rest is safe for all.
 */
final class UnfinishedHandshakes implements ChannelFutureListener {

  /** If no slot frees up for this long, the handshakes have stalled and must not block others. */
  static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
  private final LongSupplier max;
  private boolean isFull;
  private long fullSince;

  UnfinishedHandshakes(LongSupplier max) {
    this.max = max;
  }

  /** Counts a new connection until it is removed or closes. */
  void add(Channel channel) {
    channels.add(channel);
    var _ = channel.closeFuture().addListener(this);
  }

  void remove(Channel channel) {
    channels.remove(channel);
  }

  @Override
  public void operationComplete(ChannelFuture closed) {
    remove(closed.channel());
  }

  boolean mustPause(long now) {
    if (channels.size() < max.getAsLong()) {
      isFull = false;
    } else if (!isFull) {
      isFull = true;
      fullSince = now;
    }
    return isFull && now - fullSince < PAUSE_NANOS_MAX;
  }
}
