package io.starling.simulator;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.BindException;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;

/** A listening socket of the {@link SimulatedNetwork}. */
final class SimulatedServerChannel extends AbstractServerChannel {

  private final Simulation simulation = Simulation.current();
  private final SimulatedProcess process = simulation.process();
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final Queue<SimulatedChannel> backlog = new ArrayDeque<>();
  private SocketAddress address;
  private boolean isOpen = true;

  SimulatedProcess process() {
    return process;
  }

  /** Returns the server's end of a new connection. */
  SimulatedChannel accept() {
    SimulatedChannel child = new SimulatedChannel(this, process);
    backlog.add(child);
    doBeginRead();
    return child;
  }

  @Override
  protected void doBeginRead() {
    eventLoop()
        .execute(
            () -> {
              while (config.isAutoRead() && !backlog.isEmpty()) {
                pipeline().fireChannelRead(backlog.remove());
              }
            });
  }

  @Override
  protected void doBind(SocketAddress local) throws BindException {
    address = simulation.network.listen(local, this);
  }

  @Override
  protected void doClose() {
    isOpen = false;
    simulation.network.remove(this);
    backlog.forEach(SimulatedChannel::doClose);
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
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isActive() {
    return isOpen && address != null;
  }
}
