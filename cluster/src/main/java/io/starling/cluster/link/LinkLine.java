package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.starling.cluster.port.Correspondent.Line;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.Octets;
import java.util.List;

/** Lets other threads send on a link. */
record LinkLine(EventLoop eventLoop, NodeLink link) implements Line {

  @Override
  public void send(List<byte[]> messages) {
    List<Durable> frames = messages.stream().map(Octets::of).map(Durable::new).toList();
    eventLoop.execute(
        () -> {
          if (link.isUp()) {
            link.send(frames);
          }
        });
  }

  @Override
  public boolean isWritable() {
    return link.isWritable();
  }

  @Override
  public void fail(String reason) {
    eventLoop.execute(() -> link.end(reason));
  }
}
