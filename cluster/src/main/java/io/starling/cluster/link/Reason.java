package io.starling.cluster.link;

import io.starling.cluster.port.ClusterCounter;
import org.jspecify.annotations.Nullable;

/** Why two nodes do not link, or do not link now. */
enum Reason {
  /** They do not know the same secret. */
  SECRET(1, ClusterCounter.REFUSED_SECRET),
  /** Their clusters have different names. */
  CLUSTER(2, ClusterCounter.REFUSED_CLUSTER),
  /** One of them was restored from a backup, and the other was not part of that restore. */
  GENERATION(11, ClusterCounter.REFUSED_CLUSTER),
  /** They have no common protocol version. */
  VERSION(3, ClusterCounter.REFUSED_VERSION),
  /** Two running nodes have the same id. */
  COPY(4, ClusterCounter.REFUSED_IDENTITY),
  /** Two running nodes have the same name. */
  NAME(5, ClusterCounter.REFUSED_IDENTITY),
  /** TLS failed, or a certificate is not trusted. */
  TLS(6, ClusterCounter.REFUSED_TLS),
  /** The peer is not a node, or broke the protocol. */
  FOREIGN(7, ClusterCounter.REFUSED_FOREIGN),
  /** The peer did not introduce itself: it hangs, or is not a node. */
  SILENT(10, ClusterCounter.REFUSED_FOREIGN),
  /** They are linked already, or about to be: nothing is wrong. */
  LINKED(8, null),
  /** An earlier link may still work, which will soon be clear. */
  LATER(9, null);

  private final int code;
  private final @Nullable ClusterCounter counter;

  Reason(int code, @Nullable ClusterCounter counter) {
    this.code = code;
    this.counter = counter;
  }

  /** Returns its code on the wire. */
  int code() {
    return code;
  }

  /** Returns its counter; null for a harmless reason. */
  @Nullable ClusterCounter counter() {
    return counter;
  }

  /** Returns whether the reason is harmless, and needs no warning. */
  boolean isQuiet() {
    return counter == null;
  }

  /** Decodes a reason. An unknown code is {@link #FOREIGN}. */
  static Reason of(int code) {
    for (Reason reason : values()) {
      if (reason.code == code) {
        return reason;
      }
    }
    return FOREIGN;
  }
}
