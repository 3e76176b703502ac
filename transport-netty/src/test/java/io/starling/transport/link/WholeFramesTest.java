package io.starling.transport.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The frames here start with {@code <} and a digit for their size, after a preface of 3 bytes. */
class WholeFramesTest {

  private final List<String> frames = new ArrayList<>();

  private List<String> passed(String... reads) {
    frames.clear();
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new WholeFrames(ConnectionAccount.NONE, 3, 2) {
              @Override
              protected int frameSize(ByteBuf in, int index) {
                return in.getByte(index) == '<' ? in.getByte(index + 1) - '0' : INVALID;
              }

              @Override
              protected void passing(ByteBuf in, int index, int size) {
                frames.add(in.toString(index, size, US_ASCII));
              }

              @Override
              protected long keptByDecoder() {
                return 0;
              }
            });
    for (String read : reads) {
      channel.writeInbound(ByteBufUtil.writeAscii(channel.alloc(), read));
    }
    List<String> passed =
        channel.inboundMessages().stream().map(it -> ((ByteBuf) it).toString(US_ASCII)).toList();
    channel.finishAndReleaseAll();
    return passed;
  }

  @Test
  void framesPassWholeAndOnceHoweverTheyAreSplit() {
    String input = "PRE<5abc<2<6defg<9unf";
    for (int first = 0; first < input.length(); first++) {
      for (int second = first; second < input.length(); second++) {
        List<String> passed =
            passed(
                input.substring(0, first), input.substring(first, second), input.substring(second));

        assertThat(passed).allMatch(it -> it.matches("[PRE]*(<5abc)?(<2)?(<6defg)?"));
        assertThat(String.join("", passed)).isEqualTo("PRE<5abc<2<6defg");
        assertThat(frames).containsExactly("<5abc", "<2", "<6defg");
      }
    }
  }

  @Test
  void theDecoderGetsEverythingAfterAnInvalidHeader() {
    assertThat(String.join("", passed("PRE<2G", "ET <9", "a"))).isEqualTo("PRE<2GET <9a");
  }
}
