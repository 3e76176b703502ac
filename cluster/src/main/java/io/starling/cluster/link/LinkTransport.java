package io.starling.cluster.link;

import io.netty.buffer.Unpooled;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.cluster.relay.Parcel;
import io.starling.cluster.relay.Transport;
import io.starling.cluster.wire.ControlMessage.Forwarded;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import java.util.List;

/**
 * Carries out the decisions of a link's {@link io.starling.cluster.relay.OnDemandLink} on real
 * connections. A message is a control frame without its length.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class LinkTransport implements Transport<Octets> {

  private final NodeLink link;
  private final ControlLine control;
  private final Reconnector reconnector;
  private long lastDataBytes;

  LinkTransport(NodeLink link, ControlLine control, Reconnector reconnector) {
    this.link = link;
    this.control = control;
    this.reconnector = reconnector;
  }

  @Override
  public void write(Octets message) {
    control.send(message.bytes());
  }

  @Override
  public void writeParcels(List<Parcel<Octets>> parcels) {
    control.send(new Forwarded(parcels));
  }

  @Override
  public boolean isWritable() {
    return control.isWritable();
  }

  @Override
  public boolean hasWaitingData() {
    return reconnector.hasWaitingData();
  }

  @Override
  public boolean isNeeded() {
    Counts counts = link.node().counts();
    long before = lastDataBytes;
    lastDataBytes =
        counts.get(ClusterCounter.BYTES_SENT) + counts.get(ClusterCounter.BYTES_RECEIVED);
    return lastDataBytes != before || link.carrier() != null;
  }

  @Override
  public boolean isInSameZone() {
    return link.node().isInSameZone();
  }

  @Override
  public void connect() {
    reconnector.connect();
  }

  @Override
  public void drain() {
    reconnector.drain();
  }

  @Override
  public void endOutput() {
    control.endOutput();
  }

  /** A malformed message ends this link, not the link to the node that forwarded it. */
  @Override
  public void deliver(Octets message) {
    byte[] frame = message.bytes();
    try {
      link.frame(Unpooled.wrappedBuffer(frame), 0, frame.length);
    } catch (WireViolation violation) {
      link.end("a relayed message is malformed" + NodeLink.because(violation));
    }
  }

  @Override
  public void fail(String reason) {
    link.end(reason);
  }
}
