package io.starling.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Releases a connection's total and per-address counts when it closes.
 *
 * <p>Threads: created by the accepting thread, then confined to the connection's loop.
 */
final class ConnectionRelease implements ChannelFutureListener {

  private final ConnectionGate gate;
  private final NettyLoop loop;
  private final TransportCounter gone;
  private @Nullable InetAddress address;

  private ConnectionRelease(ConnectionGate gate, NettyLoop loop, TransportCounter gone) {
    this.gate = gate;
    this.loop = loop;
    this.gone = gone;
  }

  /**
   * Watches a connection that the gate has counted.
   *
   * @param gone incremented when the connection closes
   */
  static ConnectionRelease watch(
      Channel channel, ConnectionGate gate, NettyLoop loop, TransportCounter gone) {
    ConnectionRelease connectionRelease = new ConnectionRelease(gate, loop, gone);
    channel.closeFuture().addListener(connectionRelease);
    return connectionRelease;
  }

  /** Counts the connection against an address, and releases the previous address. */
  ConnectionGate.Admission count(InetAddress client, ListenerPurpose purpose) {
    forget();
    address = client;
    ConnectionGate.Admission admission = gate.enter(client, purpose);
    if (admission != ConnectionGate.Admission.ADMIT) {
      loop.counters().add(TransportCounter.CONNECTIONS_REFUSED_ADDRESS);
    }
    return admission;
  }

  private void forget() {
    InetAddress present = address;
    if (present != null) {
      address = null;
      gate.leave(present);
    }
  }

  @Override
  public void operationComplete(ChannelFuture closed) {
    gate.leave();
    forget();
    loop.counters().add(gone);
  }
}
