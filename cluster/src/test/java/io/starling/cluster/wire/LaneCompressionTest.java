package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.Deflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LaneCompressionTest {

  private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;

  private final LaneDeflater deflater = new LaneDeflater();
  private final LaneInflater inflater = new LaneInflater();

  @AfterEach
  void free() {
    deflater.reset();
    inflater.reset();
  }

  @Test
  void bytesOfAnySizeAndEntropyArriveUnchanged() {
    Random random = new Random(1);
    for (int size : new int[] {1, 255, 256, 257, 4000, 65_535, 65_536, 65_537, 300_000}) {
      for (int values : new int[] {1, 4, 256}) {
        byte[] plain = new byte[size];
        for (int i = 0; i < size; i++) {
          plain[i] = (byte) random.nextInt(values);
        }
        assertThat(inflate(deflater.deflate(Unpooled.wrappedBuffer(plain), ALLOCATOR)))
            .isEqualTo(plain);
      }
    }
  }

  @Test
  void aFrameCannotExpandBeyondItsLimits() {
    assertRefused(zeros(10_000_000, 10_000_000), "invalid uncompressed size");
    assertRefused(zeros(60_000, 60_000), "invalid uncompressed size");
    assertRefused(zeros(10_000_000, 1000), "does not expand to");
    assertRefused(zeros(10, 11), "does not expand to");
  }

  @Test
  void malformedFramesAreViolations() {
    assertRefused(
        Unpooled.buffer().writeInt(1).writeByte(Frames.COMPRESSED), "invalid uncompressed size");
    assertRefused(frame(5, new byte[] {-1, -1, -1, -1}), "malformed");
  }

  private void assertRefused(ByteBuf frame, String message) {
    inflater.reset();
    assertThatThrownBy(() -> inflate(frame))
        .isInstanceOf(WireViolation.class)
        .hasMessageContaining(message);
  }

  private static ByteBuf zeros(int size, int statedSize) {
    try (Deflater unpadded = new Deflater(Deflater.BEST_SPEED, true)) {
      unpadded.setInput(new byte[size]);
      byte[] out = new byte[100_000];
      int length = unpadded.deflate(out, 0, out.length, Deflater.SYNC_FLUSH);
      return frame(statedSize, Arrays.copyOf(out, length));
    }
  }

  private static ByteBuf frame(int statedSize, byte[] content) {
    return Unpooled.buffer()
        .writeInt(4 + content.length)
        .writeByte(Frames.COMPRESSED)
        .writeMedium(statedSize)
        .writeBytes(content);
  }

  private byte[] inflate(ByteBuf frames) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try {
      while (frames.isReadable()) {
        int length = frames.readInt();
        ByteBuf plain = inflater.inflate(frames, frames.readerIndex(), length, ALLOCATOR);
        all.writeBytes(ByteBufUtil.getBytes(plain));
        plain.release();
        frames.skipBytes(length);
      }
    } finally {
      frames.release();
    }
    return all.toByteArray();
  }
}
