package io.starling.cluster.link;

import io.starling.cluster.port.Endpoint;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.NodeIdentity;
import io.starling.router.port.Capability;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a node says of itself before anything is proven.
 *
 * @param versions the versions of the protocol that it speaks
 * @param cluster the name of its cluster
 * @param node who it is
 * @param process different in each process, so that a copied identity shows
 * @param startedMillis when it started, in milliseconds since 1970
 * @param loops the number of its router's loops
 * @param advertised where it wants to be reached, or null for where its connections come from
 * @param port the port that it listens on for others
 * @param generation the origin of its data
 */
record Hello(
    Versions versions,
    String cluster,
    NodeIdentity node,
    UUID process,
    long startedMillis,
    int loops,
    @Nullable Endpoint advertised,
    int port,
    Generation generation) {

  /** The most data connections between two nodes. */
  private static final int LANES_MAX = 8;

  /**
   * The versions of the protocol that a node speaks.
   *
   * @param min the lowest
   * @param max the highest
   */
  record Versions(int min, int max) {

    /** What this program speaks. */
    static final Versions OURS = new Versions(12, Capability.CURRENT_PROTOCOL);

    boolean has(Capability capability) {
      return capability.isIn(max);
    }

    /** Returns whether there is a version that both speak. */
    boolean meet(Versions other) {
      return min <= other.max && other.min <= max;
    }

    /** Returns the numbers, for people. */
    String range() {
      return min == max ? Integer.toString(min) : min + " to " + max;
    }

    @Override
    public String toString() {
      return (min == max ? "version " : "versions ") + range();
    }
  }

  /** Returns the same node, which says where it is reached: its connections come from elsewhere. */
  Hello reachedAt(Endpoint address) {
    return new Hello(
        versions, cluster, node, process, startedMillis, loops, address, port, generation);
  }

  /** Returns the same node in another generation. */
  Hello with(Generation other) {
    return new Hello(
        versions, cluster, node, process, startedMillis, loops, advertised, port, other);
  }

  /** Returns where the node is reached, when its connection comes from a host. */
  Endpoint address(String host) {
    return advertised != null ? advertised : new Endpoint(host, port);
  }

  /**
   * Returns whether two nodes are one: their identity was copied, or one is an earlier start of it.
   */
  boolean isSameNode(Hello other) {
    return node.id().equals(other.node.id());
  }

  /** Returns whether this is the very same process. */
  boolean isSameProcess(Hello other) {
    return process.equals(other.process);
  }

  /** Of two that cannot both stay, the one that started later has to go; all nodes agree. */
  boolean isYoungerThan(Hello other) {
    return startedMillis == other.startedMillis
        ? process.compareTo(other.process) > 0
        : startedMillis > other.startedMillis;
  }

  /** Returns the number of data connections between this node and another one. */
  int lanesTo(Hello other) {
    return Math.min(LANES_MAX, Math.max(loops, other.loops));
  }
}
