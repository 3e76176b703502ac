package io.starling.cluster.link;

import io.starling.cluster.port.Endpoint;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.NodeIdentity;
import io.starling.router.port.Capability;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A node's introduction, sent before it is authenticated.
 *
 * @param versions its protocol versions
 * @param cluster the name of its cluster
 * @param node its identity
 * @param process unique to each process, which reveals a copied identity
 * @param startedMillis when it started, in milliseconds since 1970
 * @param loops the number of its router's loops
 * @param advertised its advertised address; null to use the source of its connections
 * @param port the port of its cluster listener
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

  /** The maximum number of data connections per link. */
  private static final int LANES_MAX = 8;

  /**
   * The versions of the protocol that a node speaks.
   *
   * @param min the lowest
   * @param max the highest
   */
  record Versions(int min, int max) {

    /** The versions of this build. */
    static final Versions OURS = new Versions(12, Capability.CURRENT_PROTOCOL);

    boolean has(Capability capability) {
      return capability.isIn(max);
    }

    /** Returns whether there is a version that both speak. */
    boolean meet(Versions other) {
      return min <= other.max && other.min <= max;
    }

    /** Formats the range for messages. */
    String range() {
      return min == max ? Integer.toString(min) : min + " to " + max;
    }

    @Override
    public String toString() {
      return (min == max ? "version " : "versions ") + range();
    }
  }

  /** Returns a copy that advertises an address, for a connection through a tunnel. */
  Hello reachedAt(Endpoint address) {
    return new Hello(
        versions, cluster, node, process, startedMillis, loops, address, port, generation);
  }

  /** Returns the same node in another generation. */
  Hello with(Generation other) {
    return new Hello(
        versions, cluster, node, process, startedMillis, loops, advertised, port, other);
  }

  /** Returns the node's address, given the source host of its connection. */
  Endpoint address(String host) {
    return advertised != null ? advertised : new Endpoint(host, port);
  }

  /** Returns whether the ids are equal, as for a copied identity or an earlier start. */
  boolean isSameNode(Hello other) {
    return node.id().equals(other.node.id());
  }

  boolean isSameProcess(Hello other) {
    return process.equals(other.process);
  }

  /** Of two conflicting nodes, the younger one is refused. All nodes compute the same order. */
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
