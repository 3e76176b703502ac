package io.starling.events.consumer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds a keyword argument to a payload. The payload stays encoded, because parsed values can take
 * many times its size.
 */
final class KeywordAppender {

  /** Keyword arguments that take more memory when parsed are copied as bytes. */
  private static final long PARSED_MAX = 256 << 10;

  /** Enough for the usual entry, so that the buffer rarely grows. */
  private static final int ENTRY_SIZE = 512;

  private static final int MSGPACK_MAP_16 = 0xde;
  private static final int MSGPACK_MAP_32 = 0xdf;
  private static final int CBOR_TYPE_TAG = 6;
  private static final int CBOR_MAP_32 = 0xba;
  private static final int CBOR_MAP_INDEFINITE = 0xbf;
  private static final int CBOR_BREAK = 0xff;

  private KeywordAppender() {}

  /**
   * Returns the payload with one more keyword argument, which overrides any of the same name.
   * Nobody needs to release the result.
   */
  static Payload append(Payload payload, String keyword, Object value) {
    return switch (payload) {
      case ValuePayload values -> {
        Map<String, Object> keywords = new LinkedHashMap<>(values.kwargs());
        keywords.put(keyword, value);
        yield Payload.of(values.args(), keywords);
      }
      case EncodedPayload encoded -> append(encoded, keyword, value);
    };
  }

  private static Payload append(EncodedPayload payload, String keyword, Object value) {
    ValueCodec codec = new ValueCodec(payload.format());
    ByteBuf out = Unpooled.buffer(payload.size() + ENTRY_SIZE);
    if (payload.argsLength() == 0) {
      out.writeBytes(codec.write(List.of()));
    } else {
      out.writeBytes(payload.buffer(), payload.argsIndex(), payload.argsLength());
    }
    int argsLength = out.writerIndex();
    try {
      Map<String, Object> keywords =
          new PayloadReader(Serializers.NESTING_LIMIT).kwargs(payload, new ValueBound(PARSED_MAX));
      keywords.put(keyword, value);
      out.writeBytes(codec.write(keywords));
    } catch (ProtocolViolation tooLargeOrUnreadable) {
      ByteBuf dict = payload.buffer().slice(payload.kwargsIndex(), payload.kwargsLength());
      join(payload.format(), dict, codec.write(Map.of(keyword, value)), out);
    }
    int kwargsLength = out.writerIndex() - argsLength;
    Payload copy =
        new EncodedPayload(payload.format(), out, 0, argsLength, argsLength, kwargsLength).onHeap();
    out.release();
    return copy;
  }

  /**
   * Joins two encoded dicts. If a key is in both, decoders keep the last value.
   *
   * @param dict not empty
   * @param single has one entry, so in every format its header is one byte
   */
  private static void join(SerializerFormat format, ByteBuf dict, byte[] single, ByteBuf out) {
    ByteBuf entry = Unpooled.wrappedBuffer(single, 1, single.length - 1);
    if (format == SerializerFormat.JSON) {
      int closingBrace = dict.indexOf(dict.writerIndex(), 0, (byte) '}');
      out.writeBytes(dict, closingBrace).writeByte(',').writeBytes(entry);
      return;
    }
    int header = format == SerializerFormat.CBOR ? cborHeader(dict) : dict.readUnsignedByte();
    if (format == SerializerFormat.MSGPACK) {
      out.writeByte(MSGPACK_MAP_32).writeInt(msgpackSize(header, dict) + 1);
      out.writeBytes(dict).writeBytes(entry);
    } else if (header == CBOR_MAP_INDEFINITE) {
      out.writeByte(header).writeBytes(dict, dict.readableBytes() - 1);
      out.writeBytes(entry).writeByte(CBOR_BREAK);
    } else {
      out.writeByte(CBOR_MAP_32).writeInt((int) cborArgument(header, dict) + 1);
      out.writeBytes(dict).writeBytes(entry);
    }
  }

  private static int msgpackSize(int header, ByteBuf dict) {
    return switch (header) {
      case MSGPACK_MAP_16 -> dict.readUnsignedShort();
      case MSGPACK_MAP_32 -> dict.readInt();
      default -> header & 0x0f;
    };
  }

  /** Reads the first byte of a dict, after any tags. */
  private static int cborHeader(ByteBuf dict) {
    int header = dict.readUnsignedByte();
    while (header >> 5 == CBOR_TYPE_TAG) {
      long _ = cborArgument(header, dict);
      header = dict.readUnsignedByte();
    }
    return header;
  }

  /** Reads a size or tag number (RFC 8949, section 3). */
  private static long cborArgument(int header, ByteBuf dict) {
    return switch (header & 0x1f) {
      case 24 -> dict.readUnsignedByte();
      case 25 -> dict.readUnsignedShort();
      case 26 -> dict.readUnsignedInt();
      case 27 -> dict.readLong();
      default -> header & 0x1f;
    };
  }
}
