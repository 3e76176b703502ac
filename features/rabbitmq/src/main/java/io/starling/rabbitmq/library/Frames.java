package io.starling.rabbitmq.library;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.WriteListener;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.FrameHandler;
import io.starling.rabbitmq.AmqpEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one connection. It applies a {@link BodyLimit} to those that are read, and lets
 * publications share a write. The library itself flushes after every message.
 *
 * <p>Threads: safe for all.
 */
final class Frames implements FrameHandler {

  private final FrameHandler frames;
  private final BodyLimit limit;
  private volatile @Nullable Thread buffering;
  private volatile Consumer<AmqpEvent> announcements = _ -> {};

  Frames(FrameHandler frames, BodyLimit limit) {
    this.frames = frames;
    this.limit = limit;
  }

  /**
   * Keeps this thread's frames in the socket's buffer, until it is full or {@link #stopBuffering}
   * is called.
   */
  void startBuffering() {
    buffering = Thread.currentThread();
  }

  void stopBuffering() throws IOException {
    if (buffering != null) {
      buffering = null;
      frames.flush(null);
    }
  }

  /** Announces each further message to a listener, which can block to delay reading the body. */
  void announceTo(Consumer<AmqpEvent> listener) {
    announcements = listener;
  }

  /** Returns the size that the latest message's body had on the wire. */
  long latestSize() {
    return limit.latestSize();
  }

  @Override
  public @Nullable Frame readFrame() throws IOException {
    while (true) {
      Frame read = frames.readFrame();
      Frame kept = read == null ? null : limit.filter(read);
      if (kept != null && kept.getType() == AMQP.FRAME_HEADER) {
        announcements.accept(new AmqpEvent.Announced(kept.getPayload().length, limit.keptSize()));
      }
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
    if (!Thread.currentThread().equals(buffering)) { // Heartbeats are never delayed.
      frames.flush(listener);
    }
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
