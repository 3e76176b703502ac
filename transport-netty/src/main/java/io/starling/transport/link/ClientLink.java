package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.starling.router.loop.Timer;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TransferProgress;
import io.starling.wamp.serializer.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a WAMP client, and the router's {@link Link} to it. These are one object
 * because a node holds a million of them. It parses and serializes messages; a subclass adds the
 * framing.
 *
 * <p>Threads: confined to its loop.
 */
abstract class ClientLink extends ReadingLink implements Link {

  /** It acknowledges nothing, so it is valid whether or not the session is resumable. */
  private static final Received RECEIPT = new Received(0);

  private @Nullable Serializer serializer;
  private TransferProgress progress = TransferProgress.NONE;
  private boolean reportsPause;

  ClientLink(NettyLoop loop, Channel channel) {
    super(loop, channel);
  }

  /** Connects to the router, once the client has chosen a serializer. */
  final void establish(Serializer chosen, Origin origin) {
    serializer = chosen;
    establish(this, origin);
  }

  /**
   * Parses one message and passes it to the router.
   *
   * @param in holds the message from {@code start} to {@code end}, and outlives the call
   */
  void deliver(ByteBuf in, int start, int end) {
    Serializer reader = serializer;
    Connection client = connection();
    if (reader == null || client == null) {
      return;
    }
    loop.counters().add(TransportCounter.FRAMES_IN);
    int readerIndex = in.readerIndex();
    int writerIndex = in.writerIndex();
    Message message;
    try {
      in.setIndex(start, end);
      message = reader.read(in, client.conformance());
    } catch (ProtocolViolation violation) {
      undecodable(client, violation, in, start, end);
      return;
    } finally {
      in.setIndex(readerIndex, writerIndex);
    }
    if (message instanceof Hello hello) {
      progress = hello.details().progress();
    }
    loop.core().receive(client, message, loop.now());
  }

  final TransferProgress progress() {
    return progress;
  }

  /** The client's pings wait behind its large message, so it would otherwise hear nothing. */
  @Override
  final void stillReceiving() {
    Connection client = openConnection();
    if (progress != TransferProgress.NONE
        && client != null
        && !client.isJoining()
        && !output.isAboveSoft()) {
      send(RECEIPT, null);
    }
  }

  /** The client's pings are not read either, so it gets receipts until the pause ends. */
  @Override
  final void readingPaused() {
    if (progress != TransferProgress.NONE && !reportsPause) {
      reportsPause = true;
      loop.timers()
          .schedule(new PauseReport(), loop.currentTime() + UnfinishedMessage.REPORT_INTERVAL);
    }
  }

  private final class PauseReport extends Timer {

    @Override
    public void expired(long nowNanos) {
      reportsPause = isOpen() && !isRead();
      if (reportsPause) {
        stillReceiving();
        loop.timers().schedule(this, nowNanos + UnfinishedMessage.REPORT_INTERVAL);
      }
    }
  }

  /**
   * Handles a valid frame with an invalid message. The router reports it, and may close the link.
   */
  void undecodable(Connection client, ProtocolViolation violation, ByteBuf in, int start, int end) {
    loop.core().violated(client, violation, System.nanoTime());
  }

  /**
   * Appends a message with its frame.
   *
   * @param effort applies if the link compresses
   * @return the tail of a large message, to be sent without copying; null if all was appended
   */
  abstract @Nullable ByteBuf encode(
      Serializer writer, Message message, ByteBuf out, int payloadHint, Deflate.Effort effort);

  /** Returns the framing overhead of a frame of this total size, in bytes. */
  abstract int overhead(int frameSize);

  /** Returns the maximum message size that the client accepts. */
  abstract int peerMax();

  /**
   * Returns the kind of frames that this link shares with others for a message of this size, or
   * {@link SharedKinds#NONE}.
   */
  abstract int sharedKind(int payloadHint);

  @Override
  public final @Nullable SerializerFormat format() {
    Serializer present = serializer;
    return present == null ? null : present.format();
  }

  @Override
  public final boolean isWampTransport() {
    return true;
  }

  @Override
  public final int messageSizeMax() {
    return peerMax();
  }

  @Override
  public final SendResult send(Message message, @Nullable SharedFrames frames) {
    Serializer writer = serializer;
    if (!isOpen() || writer == null || !loop.slowReceivers().burst.admits(this, message)) {
      return SendResult.CLOSED;
    }
    SendResult result;
    try {
      result = WampFrames.append(this, writer, message, frames);
    } catch (RuntimeException | Error failure) {
      abandonOutput();
      throw failure;
    }
    if (result == SendResult.SENT) {
      loop.counters().add(TransportCounter.FRAMES_OUT);
      if (message.type() == MessageType.ABORT) {
        abort();
      }
    }
    return result;
  }

  /** Called before a message is appended, so that a subclass can begin a batch frame. */
  void beforeMessage(ByteBuf out) {}

  /** Returns the header to send before a shared message that has its own buffer, or null. */
  @Nullable ByteBuf headOf(int size) {
    return null;
  }
}
