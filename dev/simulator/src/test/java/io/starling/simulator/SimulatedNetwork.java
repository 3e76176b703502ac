package io.starling.simulator;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The loopback interface of a simulation: who listens where, and which connections are open. */
final class SimulatedNetwork {

  private static final long LATENCY_NANOS_MIN = 100_000;
  private static final long LATENCY_NANOS_MAX = 2_000_000;
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private final Simulation simulation;
  private final Map<SocketAddress, SimulatedServerChannel> listeners = new HashMap<>();
  private final Set<SimulatedChannel> connected = new LinkedHashSet<>();
  private int connections;

  SimulatedNetwork(Simulation simulation) {
    this.simulation = simulation;
  }

  void listen(SocketAddress address, SimulatedServerChannel listener) throws BindException {
    if (listeners.putIfAbsent(address, listener) != null) {
      throw new BindException("Address already in use");
    }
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

  /** Returns when a packet that is sent now arrives. */
  long arrivalTime() {
    return simulation.now() + simulation.random().nextLong(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX);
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
