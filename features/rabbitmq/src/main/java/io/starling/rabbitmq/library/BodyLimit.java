package io.starling.rabbitmq.library;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.Frame;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Skips the body of an oversized message while it is read. The library's own limit closes the
 * connection instead, and the broker then delivers the same message again, without end.
 *
 * <p>Threads: confined to the thread that reads the socket.
 */
final class BodyLimit {

  /** A content header starts with the class id and the weight, followed by the body's size. */
  private static final int SIZE_OFFSET = 4;

  private final long bodyMax;
  private long latestSize;

  BodyLimit(long bodyMax) {
    this.bodyMax = bodyMax;
  }

  /** Returns the size that the latest message's body had on the wire. */
  long latestSize() {
    return latestSize;
  }

  /** Returns how many bytes of the latest message's body are read into memory. */
  long keptSize() {
    return latestSize > bodyMax ? 0 : latestSize;
  }

  /** Returns the frame for the library; null to drop it. */
  @Nullable Frame filter(Frame frame) {
    if (frame.getType() == AMQP.FRAME_HEADER) {
      ByteBuffer header = ByteBuffer.wrap(frame.getPayload());
      latestSize = header.getLong(SIZE_OFFSET);
      if (latestSize > bodyMax) {
        return new Frame(
            frame.getType(), frame.getChannel(), header.putLong(SIZE_OFFSET, 0).array());
      }
    }
    return frame.getType() == AMQP.FRAME_BODY && latestSize > bodyMax ? null : frame;
  }
}
