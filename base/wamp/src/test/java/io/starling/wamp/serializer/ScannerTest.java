package io.starling.wamp.serializer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reader skips the same bytes, and reports the same errors, with its scanner and without it. */
class ScannerTest {

  private static final int NESTING = 4;
  private static final int PADDING = 100;
  private static final Scanner NO_SCANNER = (_, _) -> {};
  private static final byte[] JSON_SIGNS = "{}[],:\"\\ \n-+.eE019tfn".getBytes(UTF_8);

  @ParameterizedTest
  @EnumSource
  @Sweep
  void mutatedRecords(SerializerFormat format) {
    Seeds.sweep(
        20,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          for (int i = 0; i < 200; i++) {
            byte[] valid = encode(format, List.of(value(random, NESTING)), random);
            assertSkippedAlike(format, valid, valid.length);
            for (int j = 0; j < 20; j++) {
              assertSkippedAlike(format, valid, random.nextInt(valid.length));
              assertSkippedAlike(format, mutated(valid, random), valid.length);
            }
          }
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"MSGPACK", "CBOR"})
  void everyTypeWithOneHighByteAfterIt(SerializerFormat format) {
    for (int type = 0; type < 256; type++) {
      for (int high = 2; high < 40; high++) {
        byte[] bytes = new byte[PADDING];
        bytes[0] = (byte) (format == SerializerFormat.CBOR ? 0x83 : 0x93);
        bytes[1] = (byte) type;
        bytes[high] = (byte) 0xFF;
        assertSkippedAlike(format, bytes, bytes.length);
      }
    }
  }

  @Test
  void everyByteInEveryPositionOfJson() {
    String text =
        """
        [{"a":-10.25,"quantity":[],"b":{}}, {"c": [0,true,false,null]},[ ],{ },\
        [123456789012345678901234567,1e5,"more than eight"],1]\
        """;
    for (int at = 0; at < text.length(); at++) {
      for (int value = 0; value < 256; value++) {
        byte[] bytes = text.getBytes(UTF_8);
        bytes[at] = (byte) value;
        assertSkippedAlike(SerializerFormat.JSON, bytes, bytes.length);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void theScannerPassesRecordsWithoutTheReader(SerializerFormat format) {
    Map<String, Object> record =
        Map.of("id", 10_000, "name", "Green tea, 250 g", "price", 12.5, "tags", List.of(true));
    byte[] bytes = new ValueCodec(format).write(Collections.nCopies(100, record));
    Scanner scanner = Formats.reader(format, NESTING).scanner;
    int[] calls = {0};
    Scanner counting =
        (in, outermost) -> {
          calls[0]++;
          scanner.advance(in, outermost);
        };

    assertThat(outcome(reader(format, counting), padded(bytes, bytes.length)))
        .isEqualTo("ends at " + bytes.length);
    assertThat(calls[0]).isLessThan(5);
  }

  /** Skips the first bytes, both at the end of an array and with the other bytes after them. */
  private static void assertSkippedAlike(SerializerFormat format, byte[] bytes, int length) {
    ByteBuf exact = Unpooled.wrappedBuffer(Arrays.copyOf(bytes, length));
    String expected = outcome(reader(format, NO_SCANNER), exact);
    for (ByteBuf buffer : List.of(exact, padded(bytes, length))) {
      assertThat(outcome(Formats.reader(format, NESTING), buffer))
          .as(() -> HexFormat.of().formatHex(bytes, 0, length))
          .isEqualTo(expected);
    }
  }

  private static ByteBuf padded(byte[] bytes, int length) {
    return Unpooled.wrappedBuffer(Arrays.copyOf(bytes, bytes.length + PADDING)).writerIndex(length);
  }

  private static TokenReader reader(SerializerFormat format, Scanner scanner) {
    return switch (format) {
      case JSON -> new JsonReader(NESTING, scanner);
      case MSGPACK -> new MessagePackReader(NESTING, scanner);
      case CBOR -> new CborReader(NESTING, scanner);
    };
  }

  private static String outcome(TokenReader in, ByteBuf buffer) {
    in.begin(buffer, 0, buffer.writerIndex());
    try {
      in.skip();
      assertThat(in.depth).isZero();
      return "ends at " + in.position();
    } catch (ProtocolViolation violation) {
      return violation.text() + (in.isTorn ? ", torn" : "");
    } finally {
      in.end();
    }
  }

  /** Returns mostly what a scanner handles, and sometimes any other value. */
  private static Object value(RandomGenerator random, int depth) {
    int size = random.nextInt(20) == 0 ? 26 : random.nextInt(5);
    switch (depth == 0 ? random.nextInt(6) : random.nextInt(depth == NESTING ? 6 : 0, 9)) {
      case 0, 1:
        return "x".repeat(random.nextInt(random.nextBoolean() ? 10 : 80));
      case 2:
        return random.nextLong() >> random.nextInt(Long.SIZE);
      case 3:
        return random.nextInt(10_000) / 100.0;
      case 4:
        return random.nextBoolean();
      case 5:
        Object any = new RandomValues(random, false).value(0);
        return any == null || any instanceof byte[] ? new byte[size] : any;
      case 6:
        List<Object> list = new ArrayList<>();
        while (list.size() < size) {
          list.add(value(random, depth - 1));
        }
        return list;
      default:
        Map<String, Object> dict = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
          dict.put("k".repeat(random.nextInt(12)) + i, value(random, depth - 1));
        }
        return dict;
    }
  }

  private static byte[] encode(SerializerFormat format, Object value, RandomGenerator random) {
    byte[] compact = new ValueCodec(format).write(value);
    if (format == SerializerFormat.MSGPACK || random.nextBoolean()) {
      return compact;
    }
    return format == SerializerFormat.CBOR
        ? new CborScribe(random).encode(value)
        : new String(compact, ISO_8859_1)
            .replaceAll(random.nextBoolean() ? "[,:]" : "[,:{\\[]", "$0 ")
            .getBytes(ISO_8859_1);
  }

  private static byte[] mutated(byte[] bytes, RandomGenerator random) {
    byte[] copy = bytes.clone();
    for (int changes = random.nextInt(1, 3); changes > 0; changes--) {
      copy[random.nextInt(copy.length)] =
          random.nextBoolean()
              ? (byte) random.nextInt()
              : JSON_SIGNS[random.nextInt(JSON_SIGNS.length)];
    }
    return copy;
  }
}
