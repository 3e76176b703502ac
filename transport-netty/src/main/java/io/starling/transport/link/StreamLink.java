package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Origin;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a {@link StreamProtocol}'s client. It cuts the input into packets for a {@link
 * StreamHandler} and batches its output, within the same memory budgets as WAMP connections.
 *
 * <p>Threads: confined to its loop, except for {@link #execute}.
 */
public final class StreamLink extends ReadingLink {

  /** Larger packets get a buffer of their own, which all receivers on a loop can share. */
  public static final int SMALL_PACKET = 8 << 10;

  private final StreamProtocol protocol;
  private final StreamHandler handler;

  /** The listener, until the client has sent something. TLS is established by then. */
  private @Nullable ListenerContext listener;

  private @Nullable Origin origin;
  private @Nullable ByteBuf partial;
  private int framingMemory;
  private boolean isInputHeld;
  private boolean isPacketUnfinished;
  private int bytesToDiscard;
  private @Nullable Runnable afterHeldInput;

  private StreamLink(NettyLoop loop, Channel channel, StreamProtocol protocol) {
    super(loop, channel);
    this.protocol = protocol;
    this.handler = protocol.open(this);
  }

  /** Serves a connection that has just been accepted. */
  public static void install(
      NettyLoop loop, Channel channel, StreamProtocol protocol, ListenerContext listener) {
    StreamLink link = new StreamLink(loop, channel, protocol);
    link.listener = listener;
    channel.pipeline().addLast(link);
    if (listener.isTooMany(channel)) {
      link.end();
    } else {
      link.schedule(loop.settings().silence().handshakeTimeout());
    }
  }

  /** Serves a connection whose WebSocket upgrade has been answered. */
  public static void installOnWebSocket(
      NettyLoop loop,
      Channel channel,
      StreamProtocol protocol,
      ConnectionInfo client,
      Map<String, String> headers) {
    StreamLink link = new StreamLink(loop, channel, protocol);
    channel.pipeline().addLast(new WebSocketStream(link, protocol), link);
    link.begin(client.origin(protocol.name() + "-websocket", headers));
  }

  /** Returns where the client comes from, once its handler is connected. */
  public Origin origin() {
    return Objects.requireNonNull(origin);
  }

  private void begin(Origin from) {
    origin = from;
    unschedule();
    establish(handler, from);
    Connection client = connection();
    if (client != null) {
      handler.connected(client);
    }
  }

  // Input.

  @Override
  void decode(ByteBuf in) {
    ListenerContext arrivedAt = listener;
    if (arrivedAt != null) {
      listener = null;
      begin(arrivedAt.arrival(channel).origin(protocol.name(), Map.of()));
    }
    while (isOpen() && in.isReadable()) {
      if (bytesToDiscard > 0) {
        int skipped = Math.min(bytesToDiscard, in.readableBytes());
        in.skipBytes(skipped);
        bytesToDiscard -= skipped;
        continue;
      }
      if (isInputHeld) {
        suspend();
      }
      if (mustWait()) {
        break;
      }
      ByteBuf begun = partial;
      if (begun == null) {
        decodeNext(in);
      } else {
        complete(begun, in);
      }
    }
    handler.packetsEnded();
  }

  private void decodeNext(ByteBuf in) {
    int size = checkedSize(in);
    if (size > 0 && size <= in.readableBytes()) {
      deliver(in, size);
    } else if (isOpen()) {
      int readable = in.readableBytes();
      int capacity = size == 0 ? readable : loop.settings().receiving().memoryFor(size, readable);
      partial = loop.allocator().directBuffer(capacity).writeBytes(in);
      chargeInput();
    }
  }

  /** Adds to an incomplete packet: byte by byte while even its size is unknown. */
  private void complete(ByteBuf begun, ByteBuf in) {
    int size = checkedSize(begun);
    while (size == 0 && isOpen() && in.isReadable()) {
      size = checkedSize(begun.writeByte(in.readByte()));
    }
    if (size == 0) {
      return;
    }
    int more = Math.min(in.readableBytes(), size - begun.readableBytes());
    if (more > begun.writableBytes()) {
      begun.capacity(loop.settings().receiving().memoryFor(size, begun.readableBytes() + more));
    }
    begun.writeBytes(in, more);
    if (begun.readableBytes() < size) {
      chargeInput();
      return;
    }
    partial = null;
    try {
      chargeInput();
      deliver(begun, size);
    } finally {
      begun.release();
    }
  }

  private int checkedSize(ByteBuf in) {
    int size = handler.packetSize(in);
    if (size <= receiveMax()) {
      return size;
    }
    recordOversized();
    handler.oversized(size, receiveMax());
    return 0;
  }

  private void deliver(ByteBuf in, int size) {
    loop.counters().add(TransportCounter.FRAMES_IN);
    handler.packet(in, size);
  }

  /** Records the memory of an incomplete WebSocket message, 0 if there is none. */
  void framingHolds(int memory) {
    framingMemory = memory;
    chargeInput();
  }

  private void chargeInput() {
    ByteBuf begun = partial;
    int memory = framingMemory + (begun == null ? 0 : begun.capacity());
    if (memory > 0) {
      keeps(memory);
    } else {
      keepsNothing();
    }
  }

  @Override
  void releaseInput() {
    backlogEnded();
    ByteBuf begun = partial;
    if (begun != null) {
      partial = null;
      begun.release();
    }
  }

  @Override
  @Nullable ByteBuf frameRoom() {
    return null;
  }

  /** Delivers no further packet, even of those already read, until {@link #continueInput}. */
  public void holdInput() {
    isInputHeld = true;
  }

  /** Delivers the packets that were held. Must not be called while the router is running. */
  public void continueInput() {
    isInputHeld = false;
    if (!awaitsTurn()) {
      goOn();
    }
  }

  /** Runs an action outside the router, once no packet that was already read is waiting. */
  public void afterHeldInput(Runnable action) {
    Runnable earlier = afterHeldInput;
    if (!isOpen() || !isResting()) {
      run(action);
    } else if (earlier == null) {
      afterHeldInput = action;
    } else {
      afterHeldInput =
          () -> {
            earlier.run();
            action.run();
          };
    }
  }

  @Override
  void backlogEnded() {
    Runnable action = afterHeldInput;
    afterHeldInput = null;
    if (action != null) {
      execute(action);
    }
  }

  @Override
  boolean finishesSuspendedInput() {
    return handler.finishesInput();
  }

  /** Skips the next bytes of the input without keeping them. */
  public void discardInput(int bytes) {
    bytesToDiscard = bytes;
  }

  /** Returns whether the socket is read, so that silence is the client's own. */
  public boolean isListening() {
    return isRead();
  }

  // Output.

  /** Returns whether packets are still delivered and sent. */
  public boolean isConnected() {
    return isOpen();
  }

  /** Returns the buffer to append a packet to. {@link #endPacket} must follow. */
  public ByteBuf beginPacket(int size) {
    abandonUnfinishedPacket();
    isPacketUnfinished = true;
    return output.buffer(size > SMALL_PACKET ? size : 0);
  }

  /** Queues the packet that was appended to the buffer of {@link #beginPacket}. */
  public void endPacket(ByteBuf out) {
    loop.counters().add(TransportCounter.FRAMES_OUT);
    output.appended(out);
    isPacketUnfinished = false;
  }

  /** The handler writes packets itself, so a failure shows as a packet without its end. */
  private void abandonUnfinishedPacket() {
    if (isPacketUnfinished) {
      abandonOutput();
    }
  }

  /** Queues the parts of one message of a {@linkplain StreamProtocol#isText text protocol}. */
  public void sendText(byte[]... utf8) {
    if (isOpen()) {
      framing().append(WebSocketDecoder.TEXT, Unpooled.wrappedBuffer(utf8));
    }
  }

  /** Closes a WebSocket after its queued output. A reason is truncated to fit the close frame. */
  public void closeWebSocket(int code, String reason) {
    if (isOpen()) {
      framing().closeWith(code, reason);
      close(CloseCause.REFUSED);
    }
  }

  private WebSocketStream framing() {
    return channel.pipeline().get(WebSocketStream.class);
  }

  /** Queues the rest of the last packet, from a copy that all receivers on this loop share. */
  public void appendShared(SharedFrames frames, byte[] bytes, int offset, int length) {
    isPacketUnfinished = true;
    ByteBuf shared = frames.get(SharedKinds.STREAM_PAYLOAD);
    if (shared == null) {
      shared = loop.allocator().directBuffer(length).writeBytes(bytes, offset, length);
      frames.put(SharedKinds.STREAM_PAYLOAD, shared);
      loop.slowReceivers().burst.copied(length);
    }
    output.add(null, shared.retainedDuplicate());
    isPacketUnfinished = false;
  }

  /**
   * Runs an action on the loop, outside the router, once the network has taken all packets so far.
   * It also runs if the connection fails first.
   */
  public void whenWritten(Runnable action) {
    if (isOpen() && channel.isActive()) {
      output.whenWritten(() -> execute(action));
    } else {
      execute(action);
    }
  }

  /** Returns the encoded bytes that the network has not taken. It falls while the client reads. */
  public long unwrittenBytes() {
    return output.unwrittenBytes();
  }

  /** Returns whether more than this many encoded bytes wait for the network. */
  public boolean isOutputAbove(long bytes) {
    return output.isAbove(bytes);
  }

  /** Returns the queue size at which a client counts as slow. */
  public long outboundSoft() {
    return loop.settings().outboundSoft();
  }

  /** Charges the handler's {@linkplain StreamHandler#heldBytes queue} to the send budget. */
  public void heldBytesChanged() {
    output.markDirty();
  }

  @Override
  long heldBytes() {
    return handler.heldBytes();
  }

  @Override
  void writable() {
    loop.readClock();
    handler.writable();
  }

  // Time and the end.

  /** Returns the connection's loop. */
  public NettyLoop loop() {
    return loop;
  }

  /** Runs work on the loop soon, outside the router. Callable from any thread. */
  public void execute(Runnable work) {
    try {
      loop.eventLoop().execute(() -> run(work));
    } catch (RejectedExecutionException _) {
      // The node has stopped, and has closed this connection.
    }
  }

  /** Runs work on the loop after other connections have been served. */
  public void executeAfterIo(Runnable work) {
    NettyLoop.runBehindIo(loop.eventLoop(), () -> run(work));
  }

  private void run(Runnable work) {
    try {
      loop.readClock();
      loop.core().serve(connection());
      work.run();
    } catch (RuntimeException | VirtualMachineError bug) {
      failed(bug);
    } finally {
      loop.core().serve(null);
    }
  }

  /** Schedules {@link StreamHandler#timeout}, in place of an earlier request. */
  public void setTimer(Duration delay, long now) {
    if (isOpen()) {
      schedule(delay, now);
    }
  }

  @Override
  void silent(long now) {
    handler.timeout(now);
  }

  @Override
  void appendGoodbye(CloseCause cause) {
    abandonUnfinishedPacket(); // Otherwise the handler has appended its protocol's last packet.
  }

  @Override
  void endOutput() {
    WebSocketStream framing = channel.pipeline().get(WebSocketStream.class);
    if (framing == null) {
      super.endOutput();
    } else {
      var _ = framing.sendClose().addListener(_ -> super.endOutput());
    }
  }

  @Override
  void disconnected(Connection client) {
    handler.disconnected();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    loop.readClock();
    super.channelInactive(context);
  }
}
