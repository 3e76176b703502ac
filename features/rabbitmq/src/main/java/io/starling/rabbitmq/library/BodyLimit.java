package io.starling.rabbitmq.library;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.WriteListener;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.FrameHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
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

  FrameHandler around(FrameHandler frames) {
    return new Filter(frames, this);
  }

  /** Returns the frame for the library; null to drop it. */
  private @Nullable Frame filter(Frame frame) {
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

  private record Filter(FrameHandler frames, BodyLimit limit) implements FrameHandler {

    @Override
    public @Nullable Frame readFrame() throws IOException {
      while (true) {
        Frame read = frames.readFrame();
        Frame kept = read == null ? null : limit.filter(read);
        if (read == null || kept != null) {
          return kept;
        }
      }
    }

    @Override
    public void writeFrame(Frame frame) throws IOException {
      frames.writeFrame(frame);
    }

    @Override
    public void flush(WriteListener listener) throws IOException {
      frames.flush(listener);
    }

    @Override
    public void sendHeader() throws IOException {
      frames.sendHeader();
    }

    @Override
    public void initialize(AMQConnection connection) {
      frames.initialize(connection);
    }

    @Override
    public void startProcessing() {
      frames.startProcessing();
    }

    @Override
    public void finishConnectionNegotiation() {
      frames.finishConnectionNegotiation();
    }

    @Override
    public void setFrameMax(int bytes) {
      frames.setFrameMax(bytes);
    }

    @Override
    public void setTimeout(int millis) throws SocketException {
      frames.setTimeout(millis);
    }

    @Override
    public int getTimeout() throws SocketException {
      return frames.getTimeout();
    }

    @Override
    public InetAddress getLocalAddress() {
      return frames.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
      return frames.getLocalPort();
    }

    @Override
    public InetAddress getAddress() {
      return frames.getAddress();
    }

    @Override
    public int getPort() {
      return frames.getPort();
    }

    @Override
    public void close() {
      frames.close();
    }
  }
}
