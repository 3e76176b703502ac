package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.util.List;
import java.util.Map;

/**
 * Encodes router-generated payloads and custom attributes as CBOR. Both are rare: most payloads are
 * copied as they were received.
 *
 * <p>Threads: safe. Each thread has one serializer for all its connections and histories, because a
 * serializer keeps megabytes of buffers after a large value.
 */
final class Values {

  private static final int NESTING_MAX = 1024;

  private static final ThreadLocal<Serializer> CBOR =
      ThreadLocal.withInitial(() -> new Serializers(NESTING_MAX).of(SerializerFormat.CBOR));

  private Values() {}

  /** Encodes a payload that is not empty, on the heap. */
  static EncodedPayload encode(Payload payload) {
    // A serializer encodes a payload only inside a message.
    ByteBuf message = Unpooled.buffer();
    Serializer cbor = CBOR.get();
    cbor.write(new Yield(1, YieldOptions.DEFAULT, payload), message);
    return (EncodedPayload) cbor.read(message).payload();
  }

  /** Encodes a dict that is not empty. */
  static byte[] encode(Map<String, Object> dict) {
    EncodedPayload payload = encode(Payload.of(List.of(), dict));
    byte[] encoded = new byte[payload.kwargsLength()];
    payload.buffer().getBytes(payload.kwargsIndex(), encoded);
    return encoded;
  }

  /** Reads a dict that another node sent. */
  static Map<String, Object> dict(ByteBuf buffer, int index, int length) {
    try {
      return CBOR.get().dict(buffer.slice(index, length));
    } catch (ProtocolViolation violation) {
      throw new WireViolation("expected a dict in CBOR, found " + violation.text());
    }
  }
}
