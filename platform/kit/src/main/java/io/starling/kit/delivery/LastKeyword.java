package io.starling.kit.delivery;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds, reads and removes a payload's last keyword argument. The payload stays encoded, because
 * parsed values can take many times its size.
 */
public final class LastKeyword {

  /** Keyword arguments that take more memory when parsed are copied as bytes. */
  private static final long PARSED_MAX = 256 << 10;

  /** Enough for the usual entry, so that the buffer rarely grows. */
  private static final int ENTRY_SIZE = 512;

  /** The longest entry that can be found again. */
  private static final int LAST_ENTRY_MAX = 64 << 10;

  /** How often the key's bytes may occur inside the entry's value. */
  private static final int TRIES_MAX = 256;

  private static final int MSGPACK_MAP_16 = 0xde;
  private static final int MSGPACK_MAP_32 = 0xdf;
  private static final int CBOR_TYPE_TAG = 6;
  private static final int CBOR_MAP_32 = 0xba;
  private static final int CBOR_MAP_INDEFINITE = 0xbf;
  private static final int CBOR_BREAK = 0xff;

  private LastKeyword() {}

  /**
   * Returns the payload with one more keyword argument, which overrides any of the same name. The
   * result does not need to be released.
   */
  public static Payload append(Payload payload, String keyword, Object value) {
    return switch (payload) {
      case ValuePayload values -> {
        Map<String, Object> keywords = new LinkedHashMap<>(values.kwargs());
        keywords.remove(keyword);
        keywords.put(keyword, value);
        yield Payload.of(values.args(), keywords);
      }
      case EncodedPayload encoded -> append(encoded, keyword, value);
    };
  }

  /** Like {@link #append}, but {@link #remove} restores an encoded keyword of the same name. */
  public static Payload shadow(Payload payload, String keyword, Object value) {
    if (!(payload instanceof EncodedPayload encoded) || !mentions(encoded, keyword)) {
      return append(payload, keyword, value);
    }
    ByteBuf out = copyOfArgs(encoded);
    int argsLength = out.writerIndex();
    byte[] entry = new ValueCodec(encoded.format()).write(Map.of(keyword, value));
    join(encoded.format(), kwargsOf(encoded), entry, out);
    return payloadOf(encoded.format(), out, argsLength);
  }

  private static boolean mentions(EncodedPayload payload, String keyword) {
    ByteBuf text = Unpooled.wrappedBuffer(keyword.getBytes(StandardCharsets.UTF_8));
    return payload.kwargsLength() > 0 && ByteBufUtil.indexOf(text, kwargsOf(payload)) >= 0;
  }

  private static ByteBuf kwargsOf(EncodedPayload payload) {
    return payload.buffer().slice(payload.kwargsIndex(), payload.kwargsLength());
  }

  private static Payload append(EncodedPayload payload, String keyword, Object value) {
    ValueCodec codec = new ValueCodec(payload.format());
    ByteBuf out = copyOfArgs(payload);
    int argsLength = out.writerIndex();
    try {
      Map<String, Object> keywords =
          new PayloadReader(Serializers.NESTING_LIMIT).kwargs(payload, new ValueBound(PARSED_MAX));
      keywords.remove(keyword);
      keywords.put(keyword, value);
      out.writeBytes(codec.write(keywords));
    } catch (ProtocolViolation tooLargeOrUnreadable) {
      ByteBuf dict = kwargsOf(payload);
      join(payload.format(), dict, codec.write(Map.of(keyword, value)), out);
    }
    return payloadOf(payload.format(), out, argsLength);
  }

  private static ByteBuf copyOfArgs(EncodedPayload payload) {
    ByteBuf out = Unpooled.buffer(payload.size() + ENTRY_SIZE);
    return payload.argsLength() == 0
        ? out.writeBytes(new ValueCodec(payload.format()).write(List.of()))
        : out.writeBytes(payload.buffer(), payload.argsIndex(), payload.argsLength());
  }

  private static Payload payloadOf(SerializerFormat format, ByteBuf out, int argsLength) {
    int kwargsLength = out.writerIndex() - argsLength;
    Payload copy =
        new EncodedPayload(format, out, 0, argsLength, argsLength, kwargsLength).onHeap();
    out.release();
    return copy;
  }

  /** Returns the dict that {@link #append} has added; null if the payload does not end with it. */
  public static @Nullable Object value(Payload payload, String keyword) {
    return switch (payload) {
      case ValuePayload values -> values.kwargs().get(keyword);
      case EncodedPayload encoded -> {
        Found found = find(encoded, keyword);
        yield found == null ? null : found.value;
      }
    };
  }

  /** Undoes {@link #append}. The result does not need to be released. */
  public static Payload remove(Payload payload, String keyword) {
    return switch (payload) {
      case ValuePayload values -> {
        Map<String, Object> keywords = new LinkedHashMap<>(values.kwargs());
        keywords.remove(keyword);
        yield Payload.of(values.args(), keywords);
      }
      case EncodedPayload encoded -> {
        Found found = find(encoded, keyword);
        if (found == null) {
          yield encoded;
        }
        ByteBuf out = copyOfArgs(encoded);
        int argsLength = out.writerIndex();
        close(encoded.format(), encoded.buffer().slice(encoded.kwargsIndex(), found.offset), out);
        yield payloadOf(encoded.format(), out, argsLength);
      }
    };
  }

  /**
   * The last entry of encoded keyword arguments.
   *
   * @param offset where its key starts in the dict
   */
  private record Found(int offset, Object value) {}

  /** Searches from the end for the encoded key that is followed by exactly one dict. */
  private static @Nullable Found find(EncodedPayload payload, String keyword) {
    if (payload.kwargsLength() == 0) {
      return null;
    }
    ValueCodec codec = new ValueCodec(payload.format());
    byte[] key = codec.write(keyword);
    ByteBuf wanted = Unpooled.wrappedBuffer(key);
    ByteBuf dict = kwargsOf(payload);
    boolean isJson = payload.format() == SerializerFormat.JSON;
    boolean hasEndMarker =
        isJson
            || (payload.format() == SerializerFormat.CBOR
                && cborHeader(dict.duplicate()) == CBOR_MAP_INDEFINITE);
    int end = dict.writerIndex() - (hasEndMarker ? 1 : 0);
    int tries = 0;
    for (int at = end - key.length - 2;
        at > 0 && end - at < LAST_ENTRY_MAX && tries < TRIES_MAX;
        at--) {
      if (ByteBufUtil.equals(dict, at, wanted, 0, key.length)) {
        tries++;
        int start = at + key.length + (isJson ? 1 : 0);
        Object value = parse(codec, ByteBufUtil.getBytes(dict, start, end - start));
        if (value instanceof Map) {
          return new Found(at, value);
        }
      }
    }
    return null;
  }

  private static @Nullable Object parse(ValueCodec codec, byte[] value) {
    try {
      return codec.read(value, new ValueBound(PARSED_MAX));
    } catch (ProtocolViolation notOneValue) {
      return null;
    }
  }

  /** Writes a dict whose last entry was cut off, or nothing if that was its only entry. */
  private static void close(SerializerFormat format, ByteBuf head, ByteBuf out) {
    if (format == SerializerFormat.JSON) {
      int comma = head.indexOf(head.writerIndex(), 0, (byte) ',');
      if (comma > 0) {
        out.writeBytes(head, comma).writeByte('}');
      }
      return;
    }
    int header = format == SerializerFormat.CBOR ? cborHeader(head) : head.readUnsignedByte();
    if (format == SerializerFormat.CBOR && header == CBOR_MAP_INDEFINITE) {
      out.writeByte(header).writeBytes(head).writeByte(CBOR_BREAK);
      return;
    }
    boolean isCbor = format == SerializerFormat.CBOR;
    int size = (isCbor ? (int) cborArgument(header, head) : msgpackSize(header, head)) - 1;
    if (size > 0) {
      out.writeByte(isCbor ? CBOR_MAP_32 : MSGPACK_MAP_32).writeInt(size).writeBytes(head);
    }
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
