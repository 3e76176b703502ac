package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses payloads of any format into values; see {@link ValuePayload} for their types.
 *
 * <p>Parsed values can take 100 times their encoded size, so every method that creates them needs a
 * memory argument: a reservation from the node's budget, or a {@link ValueBound} if the values are
 * dropped at once.
 *
 * <p>A reader keeps only a few KiB between calls, however large its payloads were.
 *
 * <p>Threads: belongs to one thread.
 */
public final class PayloadReader {

  private final Function<SerializerFormat, TokenReader> newReader;
  private final Map<SerializerFormat, TokenReader> readers = new EnumMap<>(SerializerFormat.class);

  /**
   * Creates a reader.
   *
   * @param nestingMax the deepest nesting of lists and dicts accepted
   */
  public PayloadReader(int nestingMax) {
    this(format -> Formats.reader(format, nestingMax));
  }

  private PayloadReader(Function<SerializerFormat, TokenReader> newReader) {
    this.newReader = newReader;
  }

  /** Returns a reader for a thread's {@link Serializers}. */
  static PayloadReader keepingLargeCopies(int nestingMax) {
    return new PayloadReader(format -> Formats.reader(format, nestingMax).keepsLargeCopies());
  }

  /** Returns a reader that is not used for messages. */
  TokenReader reader(SerializerFormat format) {
    return readers.computeIfAbsent(format, newReader);
  }

  /**
   * Returns the positional arguments. The caller owns the list, which may hold nulls.
   *
   * @param memory is charged with each value before it is created, and throws to refuse it
   * @throws io.starling.wamp.message.ProtocolViolation if a value cannot be created, such as a JSON
   *     binary value with invalid base64
   */
  public List<Object> args(Payload payload, LongConsumer memory) {
    return switch (payload) {
      case ValuePayload values -> new ArrayList<>(values.args());
      case EncodedPayload encoded when encoded.argsLength() == 0 -> new ArrayList<>();
      case EncodedPayload encoded -> {
        TokenReader in = begin(encoded, encoded.argsIndex(), encoded.argsLength());
        try {
          yield ValueReader.PAYLOAD.elements(in, memory);
        } finally {
          in.end();
        }
      }
    };
  }

  /**
   * Returns the keyword arguments. The caller owns the map, which may hold nulls.
   *
   * @param memory as in {@link #args}
   * @throws io.starling.wamp.message.ProtocolViolation as {@link #args}
   */
  public Map<String, Object> kwargs(Payload payload, LongConsumer memory) {
    return switch (payload) {
      case ValuePayload values -> new LinkedHashMap<>(values.kwargs());
      case EncodedPayload encoded when encoded.kwargsLength() == 0 -> new LinkedHashMap<>();
      case EncodedPayload encoded -> {
        TokenReader in = begin(encoded, encoded.kwargsIndex(), encoded.kwargsLength());
        try {
          yield ValueReader.PAYLOAD.pairs(in, memory);
        } finally {
          in.end();
        }
      }
    };
  }

  /**
   * Returns how many bytes reading both the positional and the keyword arguments charges to the
   * memory argument. It scans the payload without creating values, so a caller can reserve the
   * memory first, or reject a payload that can never fit.
   *
   * @throws ProtocolViolation if the payload is malformed
   */
  public long parsedSize(Payload payload) {
    return switch (payload) {
      case ValuePayload values -> 0;
      case EncodedPayload encoded ->
          parsedSize(encoded, ValueKind.LIST, encoded.argsIndex(), encoded.argsLength())
              + parsedSize(encoded, ValueKind.DICT, encoded.kwargsIndex(), encoded.kwargsLength());
    };
  }

  private long parsedSize(EncodedPayload payload, ValueKind container, int index, int length) {
    if (length == 0) {
      return 0;
    }
    TokenReader in = begin(payload, index, length);
    try {
      return ValueReader.sizeOfContents(container, in);
    } finally {
      in.end();
    }
  }

  /**
   * Checks the values of a payload without keeping them. JSON integers can have any length, because
   * JSON receivers get them unchanged.
   *
   * @throws ProtocolViolation for a float that is out of range, or a binary value that is not
   *     base64
   */
  public void checkValues(Payload payload) {
    check(payload, true);
  }

  /** How many positional and keyword arguments a payload has. A repeated keyword counts twice. */
  public record Sizes(int args, int kwargs) {}

  /**
   * Checks a payload without creating its values.
   *
   * @throws ProtocolViolation exactly if {@link #args} or {@link #kwargs} would, memory aside
   */
  public Sizes checkReadable(Payload payload) {
    return check(payload, false);
  }

  private Sizes check(Payload payload, boolean allowsLongIntegers) {
    return switch (payload) {
      case ValuePayload values -> new Sizes(values.args().size(), values.kwargs().size());
      case EncodedPayload bytes ->
          new Sizes(
              checkPart(
                  bytes, bytes.argsIndex(), bytes.argsLength(), ValueKind.LIST, allowsLongIntegers),
              checkPart(
                  bytes,
                  bytes.kwargsIndex(),
                  bytes.kwargsLength(),
                  ValueKind.DICT,
                  allowsLongIntegers));
    };
  }

  private int checkPart(
      EncodedPayload payload, int index, int length, ValueKind kind, boolean allowsLongIntegers) {
    if (length == 0) {
      return 0;
    }
    TokenReader in = begin(payload, index, length);
    try {
      return ValueReader.checkContents(kind, in, allowsLongIntegers);
    } finally {
      in.end();
    }
  }

  /**
   * Returns whether a payload is exactly one positional argument, of any type.
   *
   * <p>This is the form of payloads in passthru mode (WAMP, "Payload Passthru Mode").
   */
  public boolean isOneArgument(Payload payload) {
    return switch (payload) {
      case ValuePayload values -> values.args().size() == 1 && values.kwargs().isEmpty();
      case EncodedPayload encoded ->
          encoded.argsLength() > 0 && hasOneElement(encoded) && !hasPairs(encoded);
    };
  }

  /** Returns the first positional argument if it is a string, without parsing the others. */
  public @Nullable String firstString(Payload payload) {
    if (payload instanceof EncodedPayload encoded && encoded.argsLength() > 0) {
      TokenReader in = begin(encoded, encoded.argsIndex(), encoded.argsLength());
      try {
        return in.more() && in.next() == ValueKind.STRING && !in.isBinaryText()
            ? in.string()
            : null;
      } finally {
        in.end();
      }
    }
    return payload instanceof ValuePayload values
            && !values.args().isEmpty()
            && values.args().getFirst() instanceof String first
        ? first
        : null;
  }

  /** Returns whether a payload has a keyword argument, without parsing any value. */
  public boolean hasKeyword(Payload payload, String keyword) {
    if (payload instanceof EncodedPayload encoded && encoded.kwargsLength() > 0) {
      TokenReader in = begin(encoded, encoded.kwargsIndex(), encoded.kwargsLength());
      try {
        while (in.more()) {
          if (ValueReader.key(in).equals(keyword)) {
            return true;
          }
          in.skip();
        }
      } finally {
        in.end();
      }
    }
    return payload instanceof ValuePayload values && values.kwargs().containsKey(keyword);
  }

  private boolean hasOneElement(EncodedPayload payload) {
    TokenReader in = begin(payload, payload.argsIndex(), payload.argsLength());
    try {
      if (!in.more()) {
        return false;
      }
      in.skip();
      return !in.more();
    } finally {
      in.end();
    }
  }

  private boolean hasPairs(EncodedPayload payload) {
    if (payload.kwargsLength() == 0) {
      return false;
    }
    TokenReader in = begin(payload, payload.kwargsIndex(), payload.kwargsLength());
    try {
      return in.more();
    } finally {
      in.end();
    }
  }

  /** Parses a buffer's readable bytes as exactly one dict. */
  Map<String, Object> dict(SerializerFormat format, ByteBuf document, LongConsumer memory) {
    TokenReader in = reader(format);
    in.begin(document, document.readerIndex(), document.readableBytes());
    try {
      if (in.next() != ValueKind.DICT) {
        throw new ProtocolViolation("expected a dict");
      }
      Map<String, ?> dict = ValueReader.ENVELOPE.pairs(in, memory);
      in.finish();
      return new LinkedHashMap<>(dict);
    } finally {
      in.end();
    }
  }

  private TokenReader begin(EncodedPayload payload, int index, int length) {
    TokenReader in = reader(payload.format());
    in.begin(payload.buffer(), index, length);
    in.next();
    return in;
  }
}
