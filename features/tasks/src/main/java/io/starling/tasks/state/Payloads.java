package io.starling.tasks.state;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.serializer.ValueCodec;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Stores a payload as it was received: its format, the length of its positional arguments, and its
 * bytes.
 */
public final class Payloads {

  private static final List<SerializerFormat> FORMATS =
      List.of(SerializerFormat.JSON, SerializerFormat.MSGPACK, SerializerFormat.CBOR);
  private static final int HEADER = 1 + Integer.BYTES;

  private Payloads() {}

  /** Returns a copy of a payload. */
  public static byte[] pack(Payload payload) {
    EncodedPayload encoded =
        switch (payload) {
          case EncodedPayload received -> received;
          case ValuePayload values ->
              new ValueCodec(SerializerFormat.CBOR).payload(values.args(), values.kwargs());
        };
    int args = encoded.argsLength();
    byte[] packed = new byte[HEADER + args + encoded.kwargsLength()];
    ByteBuffer.wrap(packed).put((byte) FORMATS.indexOf(encoded.format())).putInt(args);
    encoded.buffer().getBytes(encoded.argsIndex(), packed, HEADER, args);
    encoded.buffer().getBytes(encoded.kwargsIndex(), packed, HEADER + args, encoded.kwargsLength());
    return packed;
  }

  /** Returns a view that needs no release. */
  public static EncodedPayload unpack(byte[] packed) {
    int args = ByteBuffer.wrap(packed).getInt(1);
    return new EncodedPayload(
        FORMATS.get(packed[0]),
        Unpooled.wrappedBuffer(packed),
        HEADER,
        args,
        HEADER + args,
        packed.length - HEADER - args);
  }
}
