package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.starling.testing.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameSplitterTest {

  private static final int LENGTH_MAX = 200_000;

  private final List<ByteBuffer> frames = new ArrayList<>();
  private final FrameSplitter splitter =
      new FrameSplitter(UnpooledByteBufAllocator.DEFAULT, LENGTH_MAX);

  private void read(ByteBuf in) {
    splitter.split(
        in,
        (from, index, length) ->
            frames.add(ByteBuffer.wrap(ByteBufUtil.getBytes(from, index, length))));
  }

  @Test
  void framesAreTheSameHoweverTheyArrive() {
    Seeds.check(
        random -> {
          for (int run = 0; run < 50; run++) {
            frames.clear();
            List<ByteBuffer> sent = new ArrayList<>();
            ByteBuf stream = Unpooled.buffer();
            for (int i = 0; i < 10; i++) {
              byte[] frame = new byte[random.nextInt(random.nextInt(10) == 0 ? LENGTH_MAX : 50)];
              random.nextBytes(frame);
              sent.add(ByteBuffer.wrap(frame));
              stream.writeInt(frame.length).writeBytes(frame);
            }
            int most = random.nextInt(4) == 0 ? 1_000 : 100_000;
            while (stream.isReadable()) {
              read(stream.readSlice(Math.min(stream.readableBytes(), 1 + random.nextInt(most))));
            }
            assertThat(frames).isEqualTo(sent);
          }
        });
    splitter.release();
  }

  @Test
  void aLengthThatIsTooGreatIsAViolationBeforeAnythingIsKept() {
    assertThatThrownBy(
            () -> read(Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII)))
        .isInstanceOf(WireViolation.class)
        .hasMessage("expected a frame of at most 200000 bytes, found 1195725856");
    assertThatThrownBy(() -> read(Unpooled.buffer().writeInt(-1)))
        .hasMessageContaining("found 4294967295");
  }

  @Test
  void theLimitMayChangeBetweenTwoFrames() {
    ByteBuf in = Unpooled.buffer().writeInt(1).writeByte(7).writeInt(LENGTH_MAX + 1);

    splitter.split(
        in,
        (_, _, length) -> {
          assertThat(length).isEqualTo(1);
          splitter.setLengthMax(LENGTH_MAX + 1);
        });

    splitter.release();
  }
}
