package io.starling.node.data;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that answers a node's health checks.
 *
 * <pre>
 *   STARTING --> CONNECTING --> REPLICATING --> READY --> DRAINING
 * </pre>
 *
 * <p>A node only moves forward on this line, so the failure of one member never makes the others
 * unready. {@link State#SUSPENDED} and the two disk states hide the state of an open node for as
 * long as their cause lasts, and so does {@link State#DRAINING} during {@code cluster leave}.
 *
 * <p>Threads: safe for all.
 */
public final class Readiness {

  /** What a node reports. */
  public enum State {
    /** Not all listeners are open. */
    STARTING("starting"),
    /** The listeners are open, but the node lacks the cluster's users or routes. */
    CONNECTING("joining"),
    /** The node serves clients, but replacing the next node could lose data. */
    REPLICATING("joining"),
    /** The node serves clients, and its start no longer delays the next replacement. */
    READY("ready"),
    /** An administrator has closed the client listeners. Connected clients stay. */
    SUSPENDED("suspended"),
    /** The disk accepts no data, and a ready node has room. */
    DISK_FULL("disk_full"),
    /** A write does not return, and a serving node's disk works. */
    DISK_STALLED("disk_stalled"),
    /** The node is about to stop, or to leave its cluster. */
    DRAINING("draining");

    private final String label;

    State(String label) {
      this.label = label;
    }

    /** Returns the name for people and probes. */
    public String label() {
      return label;
    }

    /** Returns whether a load balancer should send new clients to the node. */
    public boolean isServing() {
      return this == REPLICATING || this == READY;
    }

    /** Returns whether an automation may continue with the next node. */
    public boolean isReady() {
      return this == READY;
    }
  }

  /** What a node knows about its place in the cluster. No method may block. */
  public interface Facts {
    /** Returns whether the node has the cluster's store and routes, or may run without them. */
    boolean hasReachedCluster();

    /** Returns whether the node has fetched its data, and the {@link ReplicaWait} is over. */
    boolean hasReplicas();

    /** Returns whether the node was just paused, or has just lost most members. */
    boolean isFenced();

    /** Returns whether a linked member's part of the store has not arrived yet. */
    boolean lacksChanges();

    /** Returns whether the node's disk is full, and a ready node has room. */
    boolean yieldsToOthers();

    /** Returns whether the node's disk has stalled, and a serving node's disk works. */
    boolean hasStalledDisk();
  }

  private State progress = State.STARTING;
  private boolean isLeaving;
  private @Nullable Facts facts;
  private BooleanSupplier isSuspended = () -> false;

  public Readiness() {}

  /** Connects the machine to its inputs, before any listener opens. */
  public synchronized void follow(Facts source, BooleanSupplier suspended) {
    facts = source;
    isSuspended = suspended;
  }

  /** Notes that all listeners are open. */
  public synchronized void open() {
    progress = State.CONNECTING;
  }

  /** Notes that the node is about to stop. */
  public synchronized void drain() {
    progress = State.DRAINING;
  }

  /** Returns whether the node is about to stop. */
  public synchronized boolean isStopping() {
    return progress == State.DRAINING;
  }

  /** Sets whether {@code cluster leave} has sent the clients away, which it may still undo. */
  public synchronized void setLeaving(boolean leaves) {
    isLeaving = leaves;
  }

  /** Returns the current state. */
  public synchronized State state() {
    advance();
    if (!isOpen()) {
      return progress;
    }
    if (isLeaving) {
      return State.DRAINING;
    }
    if (facts().hasStalledDisk()) {
      return State.DISK_STALLED;
    }
    if (facts().yieldsToOthers()) {
      return State.DISK_FULL;
    }
    return isSuspended.getAsBoolean() ? State.SUSPENDED : progress;
  }

  private void advance() {
    if (progress == State.CONNECTING && facts().hasReachedCluster()) {
      progress = State.REPLICATING;
    }
    if (progress == State.REPLICATING && facts().hasReplicas()) {
      progress = State.READY;
    }
  }

  /** Returns whether the node has started, and is not stopping. */
  public synchronized boolean isOpen() {
    return progress != State.STARTING && progress != State.DRAINING;
  }

  /**
   * Returns whether other members may have changes that this node lacks. The health checks ignore
   * that, because it applies to all nodes at once when a member returns.
   */
  public synchronized boolean isBehind() {
    return facts().isFenced() || facts().lacksChanges();
  }

  /** Returns whether the node may start work for the whole cluster, such as a scheduled backup. */
  public synchronized boolean mayActForCluster() {
    advance();
    return progress == State.READY && !facts().isFenced();
  }

  private Facts facts() {
    return Objects.requireNonNull(facts);
  }
}
