package io.starling.cluster.port;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a node's data. Each restore from a backup starts a new generation of the cluster,
 * and nodes of different generations exchange no data.
 *
 * @param id tells restores apart; 0 unless the kind is {@code RESTORED}
 * @param sinceMillis when the backup was loaded, or else when the cluster's first node started
 *     empty; 0 if that was before a restart
 */
public record Generation(Kind kind, long id, long sinceMillis) {

  /** The generation of a cluster that was never restored. */
  public static final Generation ORIGINAL = new Generation(Kind.ORIGINAL, 0, 0);

  /**
   * Empty nodes can form a cluster of their own before they reach a restored node. They can still
   * join that node for this long.
   */
  private static final Duration YOUTH = Duration.ofHours(1);

  /** Where the data comes from. The order is part of the cluster protocol. */
  public enum Kind {
    /** The node started empty, and has neither joined nor founded a cluster. */
    EMPTY,
    /** The cluster started with empty nodes. */
    ORIGINAL,
    /** The cluster started with a backup. */
    RESTORED
  }

  /** Returns whether the data comes from a backup. */
  public boolean isRestored() {
    return kind == Kind.RESTORED;
  }

  /** Returns the generation of two nodes once they are linked, or null if they must not link. */
  public @Nullable Generation join(Generation other, long nowMillis) {
    if (kind.compareTo(other.kind) < 0) {
      return other.join(this, nowMillis);
    }
    if (!isRestored()) {
      return new Generation(kind, 0, Math.min(sinceMillis, other.sinceMillis));
    }
    boolean mayJoin =
        switch (other.kind) {
          case EMPTY -> true;
          case ORIGINAL ->
              other.sinceMillis >= sinceMillis && nowMillis - other.sinceMillis < YOUTH.toMillis();
          case RESTORED -> other.id == id;
        };
    return mayJoin ? this : null;
  }
}
