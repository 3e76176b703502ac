package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.starling.router.port.CloseCause;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.Batching;
import io.starling.wamp.framing.FramingViolation;
import io.starling.wamp.framing.WebSocketHeader;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TransferProgress;
import io.starling.wamp.serializer.Serializer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A WebSocket connection after the upgrade (RFC 6455, WAMP "WebSocket Transport"). */
@SuppressWarnings("EnumOrdinal") // Kinds of shared frames only need to differ.
public class WebSocketLink extends ClientLink implements WebSocketDecoder.Events {

  static final int FINAL = 0x80;
  static final int COMPRESSED = 0x40;
  private static final int REASON_MAX = 123;

  private final WebSocketDecoder decoder;
  private final WebSocketTerms terms;
  private final @Nullable Batching batching;

  /** Created at the first compressed message of a client with context takeover. */
  private @Nullable MessageInflater inflater;

  /** The buffer index of the WebSocket message that collects the current batch, or -1. */
  private int collecting = -1;

  /** What is left of a batch when its loop's turn is over. */
  private @Nullable ByteBuf restOfBatch;

  private int pingsUnanswered;
  private boolean peerClosed;

  /** Creates the link of an upgraded connection. Call {@link #begin} next. */
  @SuppressWarnings("this-escape") // The decoder calls back only while it decodes.
  public WebSocketLink(NettyLoop loop, Channel channel, WebSocketTerms terms) {
    super(loop, channel);
    this.terms = terms;
    this.batching = terms.batched() ? new Batching(terms.format()) : null;
    this.decoder =
        new WebSocketDecoder(this, loop.allocator(), terms.format().isText(), terms.deflate());
  }

  /** Connects to the router. The link must already be in the pipeline. */
  public void begin(ConnectionInfo connectionInfo, Map<String, String> headers) {
    schedulePing(System.nanoTime());
    establish(loop.serializer(terms.format()), connectionInfo.origin("websocket", headers));
  }

  // Input.

  @Override
  void decode(ByteBuf in) {
    decoder.decode(in);
  }

  @Override
  void releaseInput() {
    decoder.release();
    ByteBuf rest = restOfBatch;
    if (rest != null) {
      restOfBatch = null;
      rest.release();
    }
    MessageInflater present = inflater;
    if (present != null) {
      inflater = null;
      present.end();
      loop.counters().add(TransportCounter.INFLATERS_CLOSED);
    }
  }

  @Override
  public boolean isReading() {
    return isOpen();
  }

  /** A link with compression or batches also waits once the round's unpacking limit is reached. */
  @Override
  public boolean rests() {
    if ((terms.deflate() || batching != null) && !isResting() && loop.turn().isUnpackingOver()) {
      rest(false);
    }
    return mustWait();
  }

  @Override
  public int messageMax() {
    return receiveMax();
  }

  @Override
  public void unfinished(int memory) {
    if (memory > 0) {
      keeps(memory);
    } else {
      keepsNothing();
    }
  }

  @Override
  public int memoryFor(int size, int octets) {
    return loop.settings().receiving().memoryFor(size, octets);
  }

  @Override
  @Nullable ByteBuf frameRoom() {
    return isResting() ? null : decoder.frameRoom();
  }

  @Override
  public void tooLong() {
    if (!refusesHello()) {
      failed(WebSocketCodes.TOO_BIG, "messages are limited to " + messageMax() + " bytes");
    }
  }

  @Override
  public void message(ByteBuf in, int start, int end, boolean compressed) {
    if (!compressed) {
      deliverAll(in, start, end);
      return;
    }
    ByteBuf inflated;
    try {
      inflated = inflate(in, start, end);
    } catch (MessageInflater.InflateException refused) {
      if (refused.code() == WebSocketCodes.TOO_BIG) {
        tooLong();
      } else {
        failed(refused.code(), refused.reason());
      }
      return;
    }
    loop.turn().addUnpacked(inflated.readableBytes());
    try {
      deliverAll(inflated, inflated.readerIndex(), inflated.writerIndex());
    } finally {
      inflated.release();
    }
  }

  private ByteBuf inflate(ByteBuf in, int start, int end) throws MessageInflater.InflateException {
    if (terms.compression() == WebSocketTerms.Compression.EACH_MESSAGE) {
      return loop.deflate().inflate(loop.allocator(), in, start, end, messageMax());
    }
    MessageInflater present = inflater;
    if (present == null) {
      present = new MessageInflater();
      inflater = present;
      loop.counters().add(TransportCounter.INFLATERS_OPENED);
    }
    return present.inflate(loop.allocator(), in, start, end, messageMax());
  }

  private void deliverAll(ByteBuf in, int start, int end) {
    Batching present = batching;
    if (present == null) {
      deliver(in, start, end);
    } else {
      deliverBatch(present, in, start, end);
    }
  }

  private void deliverBatch(Batching present, ByteBuf in, int start, int end) {
    int readerIndex = in.readerIndex();
    int writerIndex = in.writerIndex();
    try {
      in.setIndex(start, end);
      do {
        int from = in.readerIndex();
        int length = present.next(in).readableBytes();
        int message = terms.format().isText() ? from : from + Integer.BYTES;
        deliver(in, message, message + length);
        loop.turn().addUnpacked(length);
      } while (isOpen() && in.isReadable() && !loop.turn().isUnpackingOver());
      if (isOpen() && in.isReadable()) {
        restOfBatch = in.retainedDuplicate(); // A slice would hide what a payload in it keeps.
        rest(true);
      }
    } catch (FramingViolation violation) {
      failed(WebSocketCodes.PROTOCOL_ERROR, "a batch is malformed");
    } finally {
      in.setIndex(readerIndex, writerIndex);
    }
  }

  @Override
  void decodeHeld() {
    ByteBuf rest = restOfBatch;
    Batching present = batching;
    if (rest != null && present != null) {
      restOfBatch = null;
      try {
        deliverBatch(present, rest, rest.readerIndex(), rest.writerIndex());
      } finally {
        rest.release();
      }
    }
  }

  /**
   * The serializer validates UTF-8 while parsing, so valid messages are checked only once. Only a
   * rejected text message is checked again, because invalid UTF-8 has its own close code.
   */
  @Override
  void undecodable(Connection client, ProtocolViolation violation, ByteBuf in, int start, int end) {
    if (terms.format().isText() && !Utf8.isValid(in, start, end)) {
      failed(WebSocketCodes.INVALID_DATA, "a text message is not UTF-8");
    } else {
      super.undecodable(client, violation, in, start, end);
    }
  }

  @Override
  public void ping(ByteBuf in, int start, int length) {
    if (output.isAboveSoft()) {
      // Only the latest ping needs a pong (RFC 6455, section 5.5.3), so a later one will get it.
      return;
    }
    ByteBuf out = betweenFrames();
    out.writeByte(FINAL | WebSocketDecoder.PONG).writeByte(length).writeBytes(in, start, length);
    output.appended(out);
  }

  @Override
  public void closed(int code) {
    peerClosed = true;
    appendClose(code, "");
    end();
  }

  @Override
  public void failed(int code, String reason) {
    if (code == WebSocketCodes.TOO_BIG) {
      recordOversized();
    } else {
      loop.counters().add(TransportCounter.FRAMING_VIOLATIONS);
    }
    appendClose(code, reason);
    end();
  }

  @Override
  boolean isPeerDone() {
    return peerClosed;
  }

  // Pings.

  private void schedulePing(long now) {
    if (!loop.settings().silence().pingInterval().isZero()) {
      schedule(loop.settings().silence().pingInterval(), now);
    }
  }

  @Override
  void silent(long now) {
    if (output.isDraining() || heard || !channel.config().isAutoRead()) {
      // A ping would wait behind a draining queue, and a client that is not read cannot be heard.
      heard = false;
      pingsUnanswered = 0;
    } else if (pingsUnanswered == loop.settings().silence().pingMissed()) {
      cut(TransportCounter.DEAD_PEERS);
      return;
    } else {
      pingsUnanswered++;
      ByteBuf out = betweenFrames();
      out.writeByte(FINAL | WebSocketDecoder.PING).writeByte(0);
      output.appended(out);
    }
    schedulePing(now);
  }

  // Output. Server frames are not masked, so all receivers can share a message's frame.

  @Override
  @Nullable ByteBuf encode(
      Serializer writer, Message message, ByteBuf out, int payloadHint, Deflate.Effort effort) {
    Batching present = batching;
    if (present != null) {
      int begun = present.begin(out);
      writer.write(message, out);
      present.end(out, begun);
      return null;
    }
    if (isFragmented(payloadHint)) {
      encodeFragments(writer, message, out, payloadHint, effort);
      return null;
    }
    int start = out.writerIndex();
    int reserved = payloadHint > 0xFFFF ? WebSocketHeader.LONG : WebSocketHeader.MIDDLE;
    out.ensureWritable(reserved).writerIndex(start + reserved);
    if (isDeflated(payloadHint)) {
      ByteBuf plain = loop.allocator().directBuffer(payloadHint + 256);
      try {
        writer.write(message, plain);
        loop.deflate().deflate(plain, out, effort);
      } finally {
        plain.release();
      }
      WebSocketHeader.complete(out, start, reserved, FINAL | COMPRESSED | opcode());
      return null;
    }
    ByteBuf end = WampFrames.write(writer, message, out, payloadHint);
    WebSocketHeader.complete(out, start, reserved, FINAL | opcode(), WampFrames.length(end));
    return end;
  }

  private boolean isFragmented(int payloadHint) {
    return payloadHint > MessageFragments.SIZE && progress() == TransferProgress.FRAGMENTS;
  }

  private void encodeFragments(
      Serializer writer, Message message, ByteBuf out, int payloadHint, Deflate.Effort effort) {
    ByteBuf plain = loop.allocator().directBuffer(payloadHint + 256);
    try {
      writer.write(message, plain);
      MessageFragments.append(plain, out, isDeflated(payloadHint) ? loop.deflate() : null, effort);
    } finally {
      plain.release();
    }
  }

  // Batches: the messages between two flushes, or two full buffers, are one WebSocket message.

  @Override
  void beforeMessage(ByteBuf out) {
    if (batching != null && collecting < 0) {
      collecting = out.writerIndex();
      out.writeZero(WebSocketHeader.MIDDLE);
    }
  }

  @Override
  void beforeHanding(ByteBuf out) {
    int start = collecting;
    if (start < 0) {
      return;
    }
    collecting = -1;
    if (out.writerIndex() == start + WebSocketHeader.MIDDLE) {
      // The batch's only message was rolled back, and an empty batch is illegal.
      out.writerIndex(start);
    } else {
      WebSocketHeader.complete(out, start, WebSocketHeader.MIDDLE, FINAL | opcode());
    }
  }

  @Override
  @Nullable ByteBuf headOf(int size) {
    if (batching == null) {
      return null;
    }
    ByteBuf head = loop.allocator().directBuffer(WebSocketHeader.LONG);
    head.writeByte(FINAL | opcode());
    return size <= 0xFFFF
        ? head.writeByte(126).writeShort(size)
        : head.writeByte(127).writeLong(size);
  }

  /** Returns the buffer to append a control frame to. */
  private ByteBuf betweenFrames() {
    ByteBuf out = output.buffer(0);
    beforeHanding(out);
    return out;
  }

  private int opcode() {
    return terms.format().isText() ? WebSocketDecoder.TEXT : WebSocketDecoder.BINARY;
  }

  private boolean isDeflated(int payloadHint) {
    return terms.deflate()
        && payloadHint >= terms.deflateMin()
        && payloadHint + 256 <= terms.deflateMax();
  }

  @Override
  int overhead(int frameSize) {
    return 0;
  }

  /** A WebSocket client cannot announce a size limit. */
  @Override
  int peerMax() {
    return Integer.MAX_VALUE;
  }

  @Override
  int sharedKind(int payloadHint) {
    SerializerFormat format = terms.format();
    if (batching == null) {
      return isFragmented(payloadHint)
          ? SharedKinds.fragments(format.ordinal(), isDeflated(payloadHint))
          : SharedKinds.webSocket(format.ordinal(), isDeflated(payloadHint));
    }
    // Each client chooses the separator of text batches.
    return format.isText() ? SharedKinds.NONE : SharedKinds.batched(format.ordinal());
  }

  @Override
  void appendGoodbye(CloseCause cause) {
    appendClose(WebSocketCodes.of(cause), "");
  }

  private void appendClose(int code, String reason) {
    ByteBuf out = betweenFrames();
    if (code == WebSocketCodes.NONE) {
      out.writeByte(FINAL | WebSocketDecoder.CLOSE).writeByte(0);
    } else {
      byte[] text = reason.getBytes(StandardCharsets.US_ASCII);
      int length = Math.min(text.length, REASON_MAX);
      out.writeByte(FINAL | WebSocketDecoder.CLOSE).writeByte(2 + length).writeShort(code);
      out.writeBytes(text, 0, length);
    }
    output.appended(out);
  }
}
