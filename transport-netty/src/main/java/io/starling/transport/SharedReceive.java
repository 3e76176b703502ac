package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.netty.util.concurrent.FastThreadLocal;
import io.starling.transport.link.FrameRoom;
import org.jspecify.annotations.Nullable;

/**
 * Shares one read size estimate among all connections of a loop. Netty's default costs 130 bytes
 * per connection, which adds up with a million idle ones. Connections that are busy at the same
 * time tend to be alike.
 *
 * <p>The estimate is too small for a connection that is busier than the others, such as a publisher
 * among subscribers that only acknowledge. That connection is read again, until it has supplied 64
 * KiB. Otherwise its batch would be split over several rounds, and each round would write to every
 * subscriber.
 *
 * <p>A connection in the middle of a long frame reads into its {@link FrameRoom}.
 *
 * <p>This works with epoll and NIO, which reset the estimate and finish reading within one call. It
 * does not work with io_uring, whose reads overlap.
 */
@SuppressWarnings("deprecation") // Netty's interface uses deprecated types.
final class SharedReceive implements RecvByteBufAllocator {

  private static final int MIN = 512;
  private static final int INITIAL = 2048;
  private static final int MAX = 64 << 10;

  /** The estimate grows sixteenfold with each read that fills its buffer. */
  private static final int READS_MAX = 3;

  private final RecvByteBufAllocator allocator =
      new AdaptiveRecvByteBufAllocator(MIN, INITIAL, MAX).maxMessagesPerRead(READS_MAX);

  private final FastThreadLocal<Handle> handle =
      new FastThreadLocal<>() {
        @Override
        protected Handle initialValue() {
          return new Reads((ExtendedHandle) allocator.newHandle());
        }
      };

  @Override
  public Handle newHandle() {
    return handle.get();
  }

  private static final class Reads extends DelegatingHandle implements ExtendedHandle {

    private final ExtendedHandle estimate;
    private @Nullable ChannelConfig read;
    private long bytesRead;

    Reads(ExtendedHandle estimate) {
      super(estimate);
      this.estimate = estimate;
    }

    @Override
    public void reset(ChannelConfig config) {
      read = config;
      bytesRead = 0;
      super.reset(config);
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator buffers) {
      RecvByteBufAllocator chosen = read == null ? null : read.getRecvByteBufAllocator();
      ByteBuf rest = chosen instanceof FrameRoom room ? room.next() : null;
      return rest == null ? super.allocate(buffers) : rest;
    }

    @Override
    public void lastBytesRead(int bytes) {
      bytesRead += bytes;
      super.lastBytesRead(bytes);
    }

    @Override
    public boolean continueReading() {
      return bytesRead < MAX && super.continueReading();
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      return bytesRead < MAX && estimate.continueReading(maybeMoreData);
    }
  }
}
