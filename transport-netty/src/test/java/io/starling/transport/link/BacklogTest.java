package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.transport.limits.ReceiveLimits;
import org.junit.jupiter.api.Test;

class BacklogTest {

  private final Backlog backlog = new Backlog(new ReceiveBudget(ReceiveLimits.DEFAULT));

  @Test
  void aFewWaitingBytesDoNotKeepTheirReadBuffer() {
    ByteBuf in = Unpooled.directBuffer(1_000).writeZero(1_000).skipBytes(990);

    backlog.add(in);
    in.release();

    ByteBuf next = backlog.poll();
    assertThat(next.readableBytes()).isEqualTo(10);
    assertThat(next.capacity()).isEqualTo(10);
    assertThat(in.refCnt()).isZero();
    next.release();
  }
}
