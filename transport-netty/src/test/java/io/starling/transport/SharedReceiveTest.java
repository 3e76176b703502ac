package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Netty's interface as it is.
class SharedReceiveTest {

  private final RecvByteBufAllocator.Handle handle = new SharedReceive().newHandle();
  private final ChannelConfig config = new EmbeddedChannel().config();

  /** Reads a socket once as Netty does, and returns how many of the available bytes it got. */
  private int read(int available) {
    handle.reset(config);
    int total = 0;
    do {
      ByteBuf buffer = handle.allocate(UnpooledByteBufAllocator.DEFAULT);
      int bytes = Math.min(buffer.writableBytes(), available - total);
      handle.attemptedBytesRead(buffer.writableBytes());
      handle.lastBytesRead(bytes);
      handle.incMessagesRead(1);
      buffer.release();
      total += bytes;
    } while (total < available && handle.continueReading());
    handle.readComplete();
    return total;
  }

  @Test
  void aBatchIsReadInOneRoundAfterOtherConnectionsHaveSentLittle() {
    for (int subscriber = 0; subscriber < 100; subscriber++) {
      read(4);
    }

    assertThat(read(60_000)).isEqualTo(60_000);
  }

  @Test
  void aConnectionThatNeverStopsSendingGetsABoundedShareOfEachRound() {
    read(Integer.MAX_VALUE);

    assertThat(read(Integer.MAX_VALUE)).isEqualTo(64 << 10);
  }
}
