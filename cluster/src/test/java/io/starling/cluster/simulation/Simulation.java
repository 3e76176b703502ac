package io.starling.cluster.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Virtual time, and the nodes that live in it. */
public final class Simulation {

  /** Something that happens at a time; of two at the same time the one that was planned first. */
  private record Event(long at, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final RandomGenerator random;
  private final Network network = new Network(this);
  private final Processors processors = new Processors(this);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private long now;
  private long number;
  private long trace;

  public Simulation(long seed) {
    random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
  }

  /** Adds a node and starts it; each start makes a program anew. */
  public SimulatedNode add(Program.Maker maker) {
    SimulatedNode node = new SimulatedNode(this, "n" + nodes.size(), maker);
    nodes.add(node);
    network.added(node);
    node.start();
    return node;
  }

  public RandomGenerator random() {
    return random;
  }

  public Network network() {
    return network;
  }

  public Processors processors() {
    return processors;
  }

  public List<SimulatedNode> nodes() {
    return nodes;
  }

  /** The nodes whose processes run, frozen ones too. */
  public List<SimulatedNode> running() {
    return nodes.stream().filter(SimulatedNode::isRunning).toList();
  }

  /** Nanoseconds since the beginning. */
  public long now() {
    return now;
  }

  /** Changes with all that has happened: two runs of one seed have the same one. */
  public long trace() {
    return trace;
  }

  void trace(long what) {
    trace = (trace ^ what ^ now) * 0x9E37_79B9_7F4A_7C15L;
    trace ^= trace >>> 29;
  }

  UUID drawId() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  /** Has something happen after a time. */
  public void after(long nanos, Runnable action) {
    events.add(new Event(now + nanos, number++, action));
  }

  /** Lets time pass. */
  public void run(Duration time) {
    long end = now + time.toNanos();
    while (!events.isEmpty() && events.peek().at <= end) {
      Event event = events.remove();
      now = event.at;
      event.action.run();
    }
    now = end;
  }

  /** Ends all trouble: the network is whole, and all nodes run that can. */
  public void calm() {
    network.heal();
    for (SimulatedNode node : nodes) {
      node.thaw();
      if (!node.isRunning() && !node.isRetired()) {
        node.start();
      }
    }
  }
}
