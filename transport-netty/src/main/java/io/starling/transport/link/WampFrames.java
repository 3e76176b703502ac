package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.UnrepresentableException;
import org.jspecify.annotations.Nullable;

/** Appends WAMP messages to the output of a link. Links with equal framing share one frame. */
final class WampFrames {

  /** A message with a longer payload gets a buffer of its own. */
  private static final int OWN_BUFFER = 8 << 10;

  /**
   * Above this payload size, the message's tail is sent without copying if it needs no conversion.
   */
  private static final int SPARED = 128 << 10;

  /** Room for an envelope in front of a payload of known size. */
  private static final int ENVELOPE = 512;

  private WampFrames() {}

  /**
   * Appends a message in a frame.
   *
   * @param frames the frames that other links have encoded for it; null if it has no other receiver
   * @return {@link SendResult#SENT}, or why nothing was appended
   */
  static SendResult append(
      ClientLink link, Serializer writer, Message message, @Nullable SharedFrames frames) {
    int hint = payloadSize(message);
    int kind = frames == null ? SharedKinds.NONE : link.sharedKind(hint);
    return frames == null || kind == SharedKinds.NONE
        ? appendOwn(link, writer, message, hint)
        : appendShared(link, writer, message, hint, frames, kind);
  }

  static int payloadSize(Message message) {
    return message instanceof EncodedMessage encoded ? encoded.length() : message.payload().size();
  }

  private static SendResult appendOwn(
      ClientLink link, Serializer writer, Message message, int hint) {
    ByteBuf out = link.output.buffer(hint > OWN_BUFFER ? room(hint) : 0);
    link.beforeMessage(out);
    int start = out.writerIndex();
    ByteBuf end;
    try {
      end = link.encode(writer, message, out, hint, Deflate.Effort.LOW);
    } catch (UnrepresentableException unrepresentable) {
      rollBack(out, start);
      return SendResult.UNREPRESENTABLE;
    }
    int size = out.writerIndex() - start + length(end);
    if (size - link.overhead(size) > link.peerMax()) {
      rollBack(out, start);
      if (end != null) {
        end.release();
      }
      return SendResult.TOO_LONG;
    }
    if (end == null) {
      trim(out, hint);
      link.output.appended(out);
    } else {
      link.output.add(null, end);
    }
    return SendResult.SENT;
  }

  /**
   * Discards a refused message. A large buffer shrinks at once instead of at the flush, because the
   * burst limit does not count that memory.
   */
  private static void rollBack(ByteBuf out, int start) {
    out.writerIndex(start);
    if (out.writableBytes() > SPARED) {
      out.capacity(start);
    }
  }

  /**
   * Gives back the room that a long payload did not need, usually because it was compressed. The
   * limits on output count bytes, so a buffer must not be much larger than its content.
   */
  private static void trim(ByteBuf out, int hint) {
    if (hint > OWN_BUFFER && out.writerIndex() < out.capacity() / 2) {
      out.capacity(out.writerIndex());
    }
  }

  /** Returns the initial buffer capacity for a message. */
  private static int room(int hint) {
    return hint > SPARED ? ENVELOPE : hint + ENVELOPE;
  }

  /**
   * Appends a message without its frame.
   *
   * @return the tail of a large message, to be sent as it was received; null if all was appended
   */
  static @Nullable ByteBuf write(Serializer writer, Message message, ByteBuf out, int hint) {
    if (hint > SPARED) {
      ByteBuf end = writer.writeBeginning(message, out);
      if (end != null) {
        return end;
      }
      // Automatic growth would double the buffer.
      out.capacity(Math.max(out.capacity(), out.writerIndex() + hint + ENVELOPE));
    }
    writer.write(message, out);
    return null;
  }

  static int length(@Nullable ByteBuf end) {
    return end == null ? 0 : end.readableBytes();
  }

  private static SendResult appendShared(
      ClientLink link,
      Serializer writer,
      Message message,
      int hint,
      SharedFrames frames,
      int kind) {
    ByteBuf frame = frames.get(kind);
    if (frame == null) {
      ByteBuf made = link.loop.allocator().directBuffer(room(hint));
      ByteBuf end;
      try {
        end = link.encode(writer, message, made, hint, Deflate.Effort.HIGH);
        trim(made, hint);
      } catch (UnrepresentableException unrepresentable) {
        made.release();
        return SendResult.UNREPRESENTABLE;
      } catch (RuntimeException | Error bug) {
        made.release();
        throw bug;
      }
      link.output.markDirty(); // The flush must be scheduled before the end of the burst.
      link.loop.slowReceivers().burst.copied(made.readableBytes());
      frame =
          end == null
              ? made
              : link.loop.allocator().compositeDirectBuffer(2).addComponents(true, made, end);
      frames.put(kind, frame);
    }
    int size = frame.readableBytes();
    if (size - link.overhead(size) > link.peerMax()) {
      return SendResult.TOO_LONG;
    }
    if (size <= OWN_BUFFER) {
      ByteBuf out = link.output.buffer(0);
      link.beforeMessage(out);
      out.writeBytes(frame, frame.readerIndex(), size);
      link.output.appended(out);
    } else {
      link.output.add(link.headOf(size), frame.retainedDuplicate());
    }
    return SendResult.SENT;
  }
}
