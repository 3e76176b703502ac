package io.starling.wamp.framing;

import io.netty.buffer.ByteBuf;
import io.netty.util.ByteProcessor;
import io.starling.wamp.message.SerializerFormat;

/**
 * Several messages in one WebSocket message (WAMP, "Batched WebSocket Transport"). In JSON, each
 * ends with a separator. In the other formats, each has an unsigned 32-bit big-endian length
 * prefix.
 *
 * <pre>
 *   do { handle(batching.next(batch)); } while (batch.isReadable());
 *
 *   int begun = batching.begin(out);  serializer.write(message, out);  batching.end(out, begun);
 * </pre>
 *
 * <p>The spec's separator is 0x1E, written {@code \30} in decimal. Some clients read that as octal
 * and use 0x18. Neither can occur in JSON, so both are accepted. Replies use the client's first
 * separator.
 *
 * <p>Belongs to one connection.
 */
public final class Batching {

  private static final byte SEPARATOR = 0x1E;
  private static final byte SEPARATOR_OCTAL = 0x18;
  private static final ByteProcessor NO_SEPARATOR = b -> b != SEPARATOR && b != SEPARATOR_OCTAL;

  private final SerializerFormat format;
  private byte separator = SEPARATOR;
  private boolean separatorKnown;

  /** Creates the batching state for one connection. */
  public Batching(SerializerFormat format) {
    this.format = format;
  }

  /**
   * Reads the next message of a batch, as a slice that is not retained.
   *
   * @throws FramingViolation if there is no complete message, even in an empty batch
   */
  public ByteBuf next(ByteBuf batch) {
    return format.isText() ? nextSeparated(batch) : nextPrefixed(batch);
  }

  private ByteBuf nextSeparated(ByteBuf batch) {
    int end = batch.forEachByte(NO_SEPARATOR);
    if (end < 0) {
      throw new FramingViolation("a batch does not end with a separator");
    }
    if (!separatorKnown) {
      separatorKnown = true;
      separator = batch.getByte(end);
    }
    ByteBuf message = batch.readSlice(end - batch.readerIndex());
    batch.skipBytes(1);
    return message;
  }

  private static ByteBuf nextPrefixed(ByteBuf batch) {
    if (batch.readableBytes() < Integer.BYTES) {
      throw new FramingViolation("a batch ends inside a message's length prefix");
    }
    long length = batch.readUnsignedInt();
    if (length > batch.readableBytes()) {
      throw new FramingViolation("a batch ends within a message");
    }
    return batch.readSlice((int) length);
  }

  /** Starts a message, and returns the position to pass to {@link #end}. */
  public int begin(ByteBuf out) {
    int begun = out.writerIndex();
    if (!format.isText()) {
      out.writeInt(0);
    }
    return begun;
  }

  /** Ends the message that was appended since {@link #begin}. */
  public void end(ByteBuf out, int begun) {
    if (format.isText()) {
      out.writeByte(separator);
    } else {
      out.setInt(begun, out.writerIndex() - begun - Integer.BYTES);
    }
  }
}
