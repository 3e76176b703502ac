package io.starling.simulator;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * One end of a TCP connection of the {@link SimulatedNetwork}. Bytes arrive in order after a random
 * delay. The sender never has to wait for the receiver.
 */
final class SimulatedChannel extends AbstractChannel {

  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final Simulation simulation = Simulation.current();
  private final SimulatedProcess process;
  private final ChannelConfig config =
      new DefaultChannelConfig(this) {
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
          super.setOption(option, value);
          return true; // Socket options have no effect here.
        }
      }.setAllocator(Sockets.ALLOCATOR);
  private final Queue<ByteBuf> received = new ArrayDeque<>();

  private SimulatedChannel peer;
  private SocketAddress address;
  private long lastArrival;
  private boolean isOpen = true;
  private boolean hasPeerClosed;
  private boolean isReadRequested;

  SimulatedChannel(SimulatedServerChannel parent, SimulatedProcess process) {
    super(parent);
    this.process = process;
  }

  SimulatedProcess process() {
    return process;
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        simulation.at(
            simulation.network.arrivalTime(),
            process,
            () -> {
              if (!eventLoop().isShutdown()) {
                eventLoop().execute(() -> finishConnect(remote, promise));
              }
            });
      }
    };
  }

  private void finishConnect(SocketAddress remote, ChannelPromise promise) {
    SimulatedServerChannel listener = simulation.network.listener(remote);
    if (listener == null || !isOpen) {
      promise.tryFailure(new ConnectException("Connection refused"));
      close();
      return;
    }
    if (simulation.network.isCut(process, listener.process())) {
      promise.tryFailure(new NoRouteToHostException("No route to host"));
      close();
      return;
    }
    SimulatedChannel accepted = listener.accept();
    accepted.attach(remote, this);
    attach(simulation.network.ephemeralAddress(), accepted);
    simulation.connectionWatcher.connected(this, process.name(), listener.process().name());
    promise.trySuccess();
    pipeline().fireChannelActive();
  }

  private void attach(SocketAddress local, SimulatedChannel other) {
    address = local;
    peer = other;
    simulation.network.add(this);
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer out) {
    ByteBuf packet = alloc().buffer();
    while (out.current() instanceof ByteBuf bytes) {
      packet.writeBytes(bytes, bytes.readerIndex(), bytes.readableBytes());
      out.progress(bytes.readableBytes());
      out.remove();
    }
    process.countPacket();
    peer.process.countPacket();
    send(() -> peer.received.add(packet));
  }

  private void send(Runnable arrival) {
    if (simulation.network.isCut(process, peer.process)) {
      simulation.network.whenHealed(() -> send(arrival));
      return;
    }
    lastArrival = Math.max(lastArrival, simulation.network.arrivalTime());
    simulation.at(
        lastArrival,
        peer.process,
        () -> {
          arrival.run();
          peer.readSoon();
        });
  }

  @Override
  protected void doBeginRead() {
    isReadRequested = true;
    readSoon();
  }

  private void readSoon() {
    if (isOpen && isReadRequested && (hasPeerClosed || !received.isEmpty())) {
      isReadRequested = false;
      eventLoop().execute(this::deliver);
    }
  }

  private void deliver() {
    if (!isOpen) {
      return;
    }
    if (!received.isEmpty()) {
      pipeline().fireChannelRead(received.remove()).fireChannelReadComplete();
    } else if (hasPeerClosed) {
      unsafe().close(voidPromise());
    }
  }

  @Override
  protected void doClose() {
    if (isActive()) {
      simulation.network.remove(this);
      send(() -> peer.hasPeerClosed = true);
    }
    isOpen = false;
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doBind(SocketAddress local) {
    throw new UnsupportedOperationException("the network chooses the local address");
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return loop instanceof SimulatedEventLoop;
  }

  @Override
  protected SocketAddress localAddress0() {
    return address;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return peer == null ? null : peer.address;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isActive() {
    return isOpen && peer != null;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }
}
