package io.starling.cluster.antientropy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.Octets;
import java.util.UUID;

/** A plane that gets its messages as bytes, and counts them. */
final class Encoded implements Plane<DurableMessage> {

  /** What TLS adds to a frame. */
  private static final int RECORD_BYTES = 22;

  private final Plane<DurableMessage> plane;
  private long received;

  Encoded(Plane<DurableMessage> plane) {
    this.plane = plane;
  }

  /** How many bytes came from others. */
  long received() {
    return received;
  }

  @Override
  public void linked(UUID node, long now, Effects<DurableMessage> out) {
    plane.linked(node, now, out);
  }

  @Override
  public void unlinked(UUID node, long now, Effects<DurableMessage> out) {
    plane.unlinked(node, now, out);
  }

  @Override
  public void received(UUID from, DurableMessage message, long now, Effects<DurableMessage> out) {
    byte[] bytes = DurableCodec.write(message);
    ByteBuf frame = Unpooled.buffer();
    ControlCodec.write(new ControlMessage.Durable(Octets.of(bytes)), frame);
    received += frame.readableBytes() + RECORD_BYTES;
    plane.received(from, DurableCodec.read(bytes), now, out);
  }

  @Override
  public void woken(long now, Effects<DurableMessage> out) {
    plane.woken(now, out);
  }
}
