package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Welcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A long direct buffer is read piece by piece, with the same outcome as an array of its bytes. */
class LongBufferTest {

  private static final int LONG = TokenReader.LONG;
  private static final int PIECE = TokenReader.PIECE;
  private static final int MUTATIONS = 100;

  @ParameterizedTest
  @EnumSource
  @FullTier
  void wholeMessagesAndTheirBeginnings(SerializerFormat format) {
    Seeds.run(
        20,
        random -> {
          byte[] message = message(format, random);
          assertReadAlike(format, message);
          assertReadAlike(format, Arrays.copyOf(message, message.length - 1));
          assertReadAlike(
              format, Arrays.copyOf(message, LONG + 2 * PIECE + random.nextInt(-12, 12)));
        });
  }

  @ParameterizedTest
  @EnumSource
  @LongTier
  void mutatedMessages(SerializerFormat format) {
    Seeds.run(
        5,
        random -> {
          byte[] message = message(format, random);
          for (int i = 0; i < MUTATIONS; i++) {
            byte[] mutated = message.clone();
            int border = PIECE * random.nextInt(1, message.length / PIECE);
            int place =
                i % 2 == 0 ? border + random.nextInt(-12, 12) : random.nextInt(message.length);
            mutated[place] = (byte) random.nextInt();
            assertReadAlike(format, mutated);
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void longDetailsAreReadWhole(SerializerFormat format) {
    Map<String, Object> details =
        Map.of("text", "x".repeat(LONG), "list", Collections.nCopies(2 * PIECE, 1L));
    assertReadAlike(format, written(format, new Welcome(1, details)));
  }

  /** Has many short values and some long ones, which begin and end anywhere. */
  private static byte[] message(SerializerFormat format, RandomGenerator random) {
    List<Object> list = new ArrayList<>();
    for (int i = 0; i < PIECE; i++) {
      list.add(i % 3 == 0 ? random.nextLong() : i % 3 == 1 ? random.nextDouble() : "é" + i);
    }
    String text = "b".repeat(random.nextInt(40)) + "a€😀".repeat(PIECE / 4);
    byte[] binary = new byte[2 * PIECE + random.nextInt(40)];
    String key = "k".repeat(PIECE + random.nextInt(40));
    Payload payload =
        Payload.of(List.of(text, list, binary, Map.of("a", list)), Map.of("b", text, key, text));
    return written(format, new Result(1, ResultDetails.DEFAULT, payload));
  }

  private static byte[] written(SerializerFormat format, Message message) {
    ByteBuf out = Unpooled.buffer();
    new Serializers().of(format).write(message, out);
    return ByteBufUtil.getBytes(out);
  }

  private static void assertReadAlike(SerializerFormat format, byte[] message) {
    ByteBuf direct = Unpooled.directBuffer(3 + message.length);
    try {
      direct.writeZero(3).skipBytes(3).writeBytes(message);
      assertThat(outcome(format, direct))
          .isEqualTo(outcome(format, Unpooled.wrappedBuffer(message)));
    } finally {
      direct.release();
    }
  }

  private static String outcome(SerializerFormat format, ByteBuf frame) {
    Serializer serializer = new Serializers().of(format);
    try {
      Message message = serializer.read(frame);
      String arguments =
          message.payload() instanceof EncodedPayload payload
              ? payload.argsLength() + " and " + payload.kwargsLength()
              : "none";
      return arguments + ": " + Arrays.hashCode(written(format, message));
    } catch (ProtocolViolation violation) {
      return violation.text() + " at " + violation.position();
    }
  }
}
