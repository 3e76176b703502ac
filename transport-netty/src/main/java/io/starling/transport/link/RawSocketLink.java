package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.starling.router.port.CloseCause;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.FramingViolation;
import io.starling.wamp.framing.RawSocketFrame;
import io.starling.wamp.framing.RawSocketHandshake;
import io.starling.wamp.framing.RawSocketHandshake.Foreign;
import io.starling.wamp.framing.RawSocketHandshake.Offer;
import io.starling.wamp.framing.RawSocketHandshake.Refusal;
import io.starling.wamp.framing.RawSocketHandshake.Refused;
import io.starling.wamp.message.Message;
import io.starling.wamp.serializer.Serializer;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A raw socket connection (WAMP, "RawSocket Transport").
 *
 * <pre>
 *   handshake  | 7F | LLLLSSSS | 00 | 00 |       L: takes up to 2^(9+L) octets, S: serializer
 *   frame      | RRRRXTTT | length, 24 bits | payload |
 * </pre>
 *
 * <p>The router sends no PING of its own: deployed clients do not survive one.
 */
@SuppressWarnings("EnumOrdinal") // Kinds of shared frames only need to differ.
public final class RawSocketLink extends ClientLink {

  private static final int HEAD = RawSocketFrame.HEAD_LENGTH;

  /** Longer pongs get a buffer of their own. */
  private static final int PONG_OWN = 4096;

  private final ListenerContext listenerContext;
  private @Nullable ByteBuf partial;
  private int handshake;
  private int handshakeOctets;
  private int format;
  private int peerMax;

  public RawSocketLink(NettyLoop loop, Channel channel, ListenerContext listenerContext) {
    super(loop, channel);
    this.listenerContext = listenerContext;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    schedule(loop.settings().silence().handshakeTimeout());
  }

  @Override
  void decode(ByteBuf in) {
    if (state() == State.HANDSHAKE && !shakeHands(in)) {
      return;
    }
    ByteBuf begun = partial;
    if (begun != null && (mustWait() || !complete(begun, in))) {
      return;
    }
    while (isOpen() && in.readableBytes() >= HEAD) {
      if (mustWait()) {
        return;
      }
      int head = in.getInt(in.readerIndex());
      int length = checkedLength(head);
      if (length < 0 || in.readableBytes() < HEAD + length) {
        break;
      }
      int start = in.readerIndex() + HEAD;
      in.readerIndex(start + length);
      frame(head, in, start, length);
    }
    if (isOpen() && in.isReadable()) {
      keep(in);
    }
  }

  // Frames.

  /** Returns the length in a frame header, or -1 after failing the connection if it is invalid. */
  private int checkedLength(int head) {
    int length;
    try {
      RawSocketFrame.type(head);
      length = RawSocketFrame.length(head);
    } catch (FramingViolation violation) {
      return fail(TransportCounter.FRAMING_VIOLATIONS);
    }
    if (length <= Math.min(receiveMax(), announcedMax())) {
      return length;
    }
    if (!refusesHello()) {
      recordOversized();
      end();
    }
    return -1;
  }

  /** Returns the size limit that the handshake announces, which applies after login. */
  private int announcedMax() {
    return Math.min(RawSocketFrame.LENGTH_MAX, Integer.highestOneBit(loop.messageSize()));
  }

  private int fail(TransportCounter counter) {
    loop.counters().add(counter);
    end();
    return -1;
  }

  private void frame(int head, ByteBuf in, int start, int length) {
    switch (RawSocketFrame.type(head)) {
      case MESSAGE -> deliver(in, start, start + length);
      case PING -> pong(in, start, length);
      case PONG -> {
        // The router sends no PING, so a PONG is ignored.
      }
    }
  }

  private void pong(ByteBuf in, int start, int length) {
    if (output.isAboveSoft()) {
      cut(TransportCounter.UNREAD_REPLIES);
      return;
    }
    ByteBuf out = output.buffer(length > PONG_OWN ? HEAD + length : 0);
    out.writeInt(RawSocketFrame.head(RawSocketFrame.Type.PONG, length));
    out.writeBytes(in, start, length);
    output.appended(out);
  }

  /** Keeps an incomplete frame, in memory that grows with what arrives. */
  private void keep(ByteBuf in) {
    int readable = in.readableBytes();
    ByteBuf begun = loop.allocator().directBuffer(Math.max(HEAD, capacity(in, readable)));
    begun.writeBytes(in);
    partial = begun;
    keeps(begun.capacity());
  }

  private int capacity(ByteBuf begun, int readable) {
    if (readable < HEAD) {
      return HEAD;
    }
    int length = RawSocketFrame.length(begun.getInt(begun.readerIndex()));
    return loop.settings().receiving().memoryFor(HEAD + length, readable);
  }

  @Override
  @Nullable ByteBuf frameRoom() {
    ByteBuf begun = partial;
    return begun == null ? null : FrameRoom.behind(begun, begun.writableBytes());
  }

  /**
   * Continues a partial frame. Returns false if it is still incomplete, or the connection ended.
   */
  private boolean complete(ByteBuf begun, ByteBuf in) {
    if (begun.readableBytes() < HEAD) {
      move(in, begun, HEAD);
      if (begun.readableBytes() < HEAD) {
        return false;
      }
    }
    int head = begun.getInt(begun.readerIndex());
    int length = checkedLength(head);
    if (length < 0) {
      return false;
    }
    move(in, begun, HEAD + length);
    if (begun.readableBytes() < HEAD + length) {
      keeps(begun.capacity());
      return false;
    }
    partial = null;
    keepsNothing();
    try {
      frame(head, begun, begun.readerIndex() + HEAD, length);
    } finally {
      begun.release();
    }
    return true;
  }

  /** Moves bytes until the frame has this size, or the input is empty. */
  private void move(ByteBuf in, ByteBuf begun, int size) {
    int octets = Math.min(in.readableBytes(), size - begun.readableBytes());
    if (octets > begun.writableBytes()) {
      int needed = begun.readableBytes() + octets;
      begun.capacity(loop.settings().receiving().memoryFor(size, needed));
    }
    FrameRoom.append(begun, in, octets);
  }

  @Override
  void releaseInput() {
    ByteBuf begun = partial;
    if (begun != null) {
      partial = null;
      begun.release();
    }
  }

  // Handshake.

  /** Reads the client's handshake, even in pieces. Returns false if it is incomplete or refused. */
  private boolean shakeHands(ByteBuf in) {
    while (handshakeOctets < HEAD && in.isReadable()) {
      int octet = in.readUnsignedByte();
      if (handshakeOctets == 0 && octet != RawSocketHandshake.MAGIC) {
        loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_RAWSOCKET);
        end();
        return false;
      }
      handshake = handshake << 8 | octet;
      handshakeOctets++;
    }
    if (handshakeOctets < HEAD) {
      return false;
    }
    ConnectionInfo connectionInfo = listenerContext.arrival(channel);
    return switch (RawSocketHandshake.parseRequest(handshake)) {
      case Offer offer when !connectionInfo.formats().contains(offer.format()) ->
          refuse(Refusal.SERIALIZER_UNSUPPORTED);
      case Offer _ when connectionInfo.tooMany() -> refuse(Refusal.TOO_MANY_CONNECTIONS);
      case Offer offer -> accept(offer, connectionInfo);
      case Refused refused -> refuse(Objects.requireNonNull(refused.refusal()));
      case Foreign _ -> throw new IllegalStateException("looked at before");
    };
  }

  private boolean accept(Offer offer, ConnectionInfo connectionInfo) {
    format = offer.format().ordinal();
    peerMax = offer.lengthMax();
    int exponent = Integer.numberOfTrailingZeros(announcedMax());
    reply(RawSocketHandshake.compose(new Offer(offer.format(), exponent)));
    if (loop.vanishedPeers().canInclude(channel)) {
      schedule(loop.vanishedPeers().interval());
    } else {
      unschedule();
    }
    establish(loop.serializer(offer.format()), connectionInfo.origin("rawsocket", Map.of()));
    return true;
  }

  @Override
  void silent(long now) {
    if (loop.vanishedPeers().include(channel)) {
      cut(TransportCounter.DEAD_PEERS);
    } else {
      schedule(loop.vanishedPeers().interval(), now);
    }
  }

  private boolean refuse(Refusal refusal) {
    loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_RAWSOCKET);
    reply(RawSocketHandshake.compose(refusal));
    end();
    return false;
  }

  private void reply(int octets) {
    ByteBuf out = output.buffer(0);
    out.writeInt(octets);
    output.appended(out);
  }

  // Output.

  @Override
  @Nullable ByteBuf encode(
      Serializer writer, Message message, ByteBuf out, int payloadHint, Deflate.Effort effort) {
    int start = out.writerIndex();
    out.writeInt(0);
    ByteBuf end = WampFrames.write(writer, message, out, payloadHint);
    int length = out.writerIndex() - start - HEAD + WampFrames.length(end);
    // A longer message is never sent, because it exceeds every client's limit.
    out.setInt(
        start,
        RawSocketFrame.head(
            RawSocketFrame.Type.MESSAGE, Math.min(length, RawSocketFrame.LENGTH_MAX)));
    return end;
  }

  @Override
  int overhead(int frameSize) {
    return HEAD;
  }

  @Override
  int peerMax() {
    return peerMax;
  }

  @Override
  int sharedKind(int payloadHint) {
    return SharedKinds.rawSocket(format);
  }

  @Override
  void appendGoodbye(CloseCause cause) {
    // Raw sockets have no close frame.
  }
}
