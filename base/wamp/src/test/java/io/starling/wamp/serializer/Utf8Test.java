package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class Utf8Test {

  @Test
  void validityIsTheJdksDecoders() {
    Seeds.run(
        20_000,
        random -> {
          byte[] bytes = bytes(random);
          assertThat(Utf8.validEnd(bytes, 0, bytes.length)).isEqualTo(validEnd(bytes));
        });
  }

  @Test
  void bytesAroundAShortRangeDoNotCount() {
    Seeds.run(
        20_000,
        random -> {
          byte[] bytes = bytes(random);
          int from = random.nextInt(bytes.length + 1);
          int to = Math.min(bytes.length, from + random.nextInt(20));
          assertThat(Utf8.validEnd(bytes, from, to))
              .isEqualTo(from + validEnd(Arrays.copyOfRange(bytes, from, to)));
        });
  }

  @Test
  void everyPairOfHighBytesEndsWhereTheJdksDecoderEnds() {
    byte[] text = "é€ñandú日本語é€aaaaaaaaaaaa".getBytes(StandardCharsets.UTF_8);
    for (int at : new int[] {0, 2, 6, 7, 15}) {
      for (int pair = 0; pair < 1 << 14; pair++) {
        byte[] bytes = text.clone();
        bytes[at] = (byte) (0x80 | pair >> 7);
        bytes[at + 1] = (byte) (0x80 | pair);
        assertThat(Utf8.validEnd(bytes, 0, bytes.length)).isEqualTo(validEnd(bytes));
      }
    }
  }

  @Test
  void encodingIsTheJdksWithReplacementOfLoneSurrogates() {
    Seeds.run(
        20_000,
        random -> {
          String text = text(random);
          byte[] out = new byte[3 * text.length()];
          int length = Utf8.encode(text, Utf8.encodedLength(text), out, 0);
          byte[] expected = wellFormed(text).getBytes(StandardCharsets.UTF_8);
          assertThat(length).isEqualTo(Utf8.encodedLength(text)).isEqualTo(expected.length);
          assertThat(out).startsWith(expected);
        });
  }

  private static String wellFormed(String text) {
    StringBuilder result = new StringBuilder();
    text.codePoints().forEach(c -> result.appendCodePoint(c >= 0xD800 && c < 0xE000 ? 0xFFFD : c));
    return result.toString();
  }

  private static int validEnd(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    StandardCharsets.UTF_8.newDecoder().decode(in, CharBuffer.allocate(bytes.length + 1), true);
    return in.position();
  }

  private static byte[] bytes(RandomGenerator random) {
    byte[] bytes = text(random).getBytes(StandardCharsets.UTF_8);
    if (bytes.length > 0 && random.nextBoolean()) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    if (random.nextInt(10) == 0) {
      random.nextBytes(bytes);
    }
    return random.nextBoolean() ? bytes : amongAscii(bytes, random);
  }

  /** Returns the bytes within a text that is long enough to be looked at in blocks. */
  private static byte[] amongAscii(byte[] bytes, RandomGenerator random) {
    byte[] whole = new byte[bytes.length + random.nextInt(300)];
    Arrays.fill(whole, (byte) 'a');
    int at = random.nextInt(whole.length - bytes.length + 1);
    System.arraycopy(bytes, 0, whole, at, bytes.length);
    return whole;
  }

  private static String text(RandomGenerator random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(30); i > 0; i--) {
      switch (random.nextInt(6)) {
        case 3 -> text.append((char) random.nextInt(0x800));
        case 0 -> text.appendCodePoint(random.nextInt(0x110000));
        case 1 -> text.append((char) random.nextInt(0x10000));
        case 2 -> text.append((char) (0xD800 + random.nextInt(0x800)));
        default -> text.append((char) random.nextInt(0x80));
      }
    }
    return text.toString();
  }
}
