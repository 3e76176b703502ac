package io.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompressedOutputTest {

  private static Published event(long id, Object value) {
    return new Published(
        Uri.of("realm1"), id, Uri.of("readings"), Receivers.ALL, Told.NOTHING, Payload.of(value));
  }

  @Test
  void compressedFramesHoldThePlainOnesAcrossPausesAndMoves() {
    assertThat(framesAcrossChannels(true)).isEqualTo(framesAcrossChannels(false)).hasSize(7);
  }

  private static List<String> framesAcrossChannels(boolean isCompressed) {
    List<EmbeddedChannel> channels =
        List.of(new EmbeddedChannel(), new EmbeddedChannel(), new EmbeddedChannel());
    NodeMessage repeated = event(2, "temperature and humidity of sensor 7");
    LaneOutput output =
        new LaneOutput(channels.get(0), LaneLimits.of(1 << 20, 1 << 30), isCompressed, () -> 0);
    output.append(repeated);
    output.pause();
    output.append(repeated);
    output.append(event(1, "x".repeat(200_000)));
    output.resume(channels.get(1));
    output.moveTo(channels.get(2));
    output.append(repeated);
    output.append(new Accepted(1));
    output.flush();

    List<String> frames = new ArrayList<>();
    LaneInput input =
        new LaneInput(
            channels.getFirst().alloc(),
            (in, index, length) -> frames.add(ByteBufUtil.hexDump(in, index, length)));
    for (EmbeddedChannel channel : channels) {
      for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
        input.read(sent);
        sent.release();
      }
    }
    input.release();
    output.release();
    return frames;
  }
}
