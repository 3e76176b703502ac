package io.starling.cluster.link;

import io.starling.cluster.port.Endpoint;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.NodeIdentity;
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
 * @param generation null from a release that has no generations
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
    @Nullable Generation generation) {

  /** The most data connections between two nodes. */
  private static final int LANES_MAX = 8;

  /**
   * The versions of the protocol that a node speaks.
   *
   * @param min the lowest
   * @param max the highest
   */
  record Versions(int min, int max) {

    /**
     * What this program speaks. Version 6 has the messages of version 5, and shows that the node
     * keeps login cookies from applications. Version 9 has the messages of version 8, and shows
     * that the node keeps the task keys of HTTP endpoints apart.
     */
    static final Versions OURS = new Versions(1, 10);

    /** The first version in which nodes keep retained events of others. */
    private static final int KEEPS_EVENTS = 2;

    /** The first version in which nodes tell when their subscribers keep up with an event. */
    private static final int AWAITS_SUBSCRIBERS = 3;

    /** The first version in which nodes carry links of others. */
    private static final int CARRIES_LINKS = 4;

    /** The first version in which nodes share bridges and durable consumers among them. */
    private static final int SHARES_WORK = 4;

    /** The first version in which nodes mark durable events with their history's generation. */
    private static final int KNOWS_HISTORY_GENERATIONS = 5;

    /** The first version in which nodes exchange replacements for damaged events. */
    private static final int REPLACES_DAMAGED_EVENTS = 5;

    /** The first version in which nodes balance their work, and hand it over with claims. */
    private static final int BALANCES_WORK = 5;

    /** The first version in which routes can be topic filters, and testaments keep their format. */
    private static final int KNOWS_MQTT = 5;

    /** The first version in which nodes reply to heartbeats, and report overdue nodes. */
    private static final int REPORTS_SUSPECTS = 5;

    /** The first version in which idle links close their connections. */
    private static final int CLOSES_IDLE_LINKS = 5;

    /** The first version in which nodes read compressed frames on data connections. */
    private static final int INFLATES = 7;

    /** The first version in which nodes order retained events by their revisions. */
    private static final int KNOWS_REVISIONS = 8;

    /** The first version in which nodes delete and hold tasks, and repair many at once. */
    private static final int REPAIRS_TASKS = 9;

    /** The first version in which durable histories store events that exclude sessions. */
    private static final int KNOWS_DURABLE_EXCLUSIONS = 10;

    boolean knowDurableExclusions() {
      return max >= KNOWS_DURABLE_EXCLUSIONS;
    }

    boolean repairTasks() {
      return max >= REPAIRS_TASKS;
    }

    boolean knowRevisions() {
      return max >= KNOWS_REVISIONS;
    }

    /** Returns whether a node that speaks these reads compressed frames. */
    boolean inflate() {
      return max >= INFLATES;
    }

    /** Returns whether a node that speaks these can close and reopen a link's connections. */
    boolean closeIdleLinks() {
      return max >= CLOSES_IDLE_LINKS;
    }

    /** Returns whether a node that speaks these reports overdue nodes to the others. */
    boolean reportSuspects() {
      return max >= REPORTS_SUSPECTS;
    }

    /** Returns whether a node that speaks these reads what MQTT needs. */
    boolean knowMqtt() {
      return max >= KNOWS_MQTT;
    }

    /** Returns whether a node that speaks these keeps retained events of others. */
    boolean keepEvents() {
      return max >= KEEPS_EVENTS;
    }

    /**
     * Returns whether a node that speaks these tells when its subscribers keep up with an event.
     */
    boolean awaitSubscribers() {
      return max >= AWAITS_SUBSCRIBERS;
    }

    /** Returns whether a node that speaks these carries links of others. */
    boolean carryLinks() {
      return max >= CARRIES_LINKS;
    }

    /** Returns whether a node that speaks these takes its part of bridges and consumers. */
    boolean shareWork() {
      return max >= SHARES_WORK;
    }

    /** Returns whether a node that speaks these balances its work with the other nodes. */
    boolean balanceWork() {
      return max >= BALANCES_WORK;
    }

    /** Returns whether a node that speaks these marks events with their history's generation. */
    boolean knowHistoryGenerations() {
      return max >= KNOWS_HISTORY_GENERATIONS;
    }

    /** Returns whether a node that speaks these adds the incarnation to realm names. */
    boolean knowRealmIncarnations() {
      return max >= KNOWS_HISTORY_GENERATIONS;
    }

    /** Returns whether a node that speaks these exchanges replacements for damaged events. */
    boolean replaceDamagedEvents() {
      return max >= REPLACES_DAMAGED_EVENTS;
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
  Hello with(@Nullable Generation other) {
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
