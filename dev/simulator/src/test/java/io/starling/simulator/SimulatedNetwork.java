package io.starling.simulator;

import io.netty.channel.Channel;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The loopback interface of a simulation: who listens where, and which connections are open. */
final class SimulatedNetwork {

  private static final long LATENCY_NANOS_MIN = 100_000;
  private static final long LATENCY_NANOS_MAX = 2_000_000;
  private static final int FIRST_CHOSEN_PORT = 20_000;
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private final Simulation simulation;
  private final Map<SocketAddress, SimulatedServerChannel> listeners = new LinkedHashMap<>();
  private final Set<SimulatedChannel> connected = new LinkedHashSet<>();
  private final Set<List<String>> cuts = new HashSet<>();
  private final List<Runnable> heldBack = new ArrayList<>();
  private int connections;
  private int nextChosenPort = FIRST_CHOSEN_PORT;

  SimulatedNetwork(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Returns the bound address, in which a free port replaces port 0. */
  SocketAddress listen(SocketAddress requested, SimulatedServerChannel listener)
      throws BindException {
    SocketAddress address = requested;
    if (requested instanceof InetSocketAddress internet && internet.getPort() == 0) {
      do {
        address = new InetSocketAddress(internet.getAddress(), nextChosenPort++);
      } while (listeners.containsKey(address));
    }
    if (listeners.putIfAbsent(address, listener) != null) {
      throw new BindException("Address already in use");
    }
    return address;
  }

  void remove(SimulatedServerChannel listener) {
    listeners.values().remove(listener);
  }

  /** Returns the listener at an address, or null. */
  SimulatedServerChannel listener(SocketAddress address) {
    return listeners.get(address);
  }

  SocketAddress ephemeralAddress() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(),
        FIRST_EPHEMERAL_PORT + connections++ % FIRST_EPHEMERAL_PORT);
  }

  void add(SimulatedChannel channel) {
    connected.add(channel);
  }

  void remove(SimulatedChannel channel) {
    connected.remove(channel);
  }

  void cut(String one, String other) {
    cuts.add(List.of(one, other));
    cuts.add(List.of(other, one));
  }

  boolean isCut(SimulatedProcess from, SimulatedProcess to) {
    return !cuts.isEmpty() && cuts.contains(List.of(from.name(), to.name()));
  }

  void whenHealed(Runnable retransmission) {
    heldBack.add(retransmission);
  }

  void heal() {
    cuts.clear();
    heldBack.forEach(Runnable::run);
    heldBack.clear();
  }

  /** Returns when a packet that is sent now arrives. */
  long arrivalTime() {
    return simulation.now() + simulation.random().nextLong(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX);
  }

  /** Closes the sockets of an event loop that shuts down, as Netty's selector does. */
  void closeChannelsOfCurrentLoop() {
    List<Channel> channels = new ArrayList<>(listeners.values());
    channels.addAll(connected);
    for (Channel channel : channels) {
      if (channel.isRegistered() && channel.eventLoop().inEventLoop()) {
        channel.unsafe().close(channel.voidPromise());
      }
    }
  }

  /** Closes the sockets of a killed process, as its kernel would. */
  void disconnect(SimulatedProcess process) {
    listeners.values().removeIf(listener -> listener.process() == process);
    for (SimulatedChannel channel : List.copyOf(connected)) {
      if (channel.process() == process) {
        channel.doClose();
      }
    }
  }
}
