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
  /** There is no version of the protocol that both speak. */
  VERSION(3, ClusterCounter.REFUSED_VERSION),
  /** Two nodes that run have one id. */
  COPY(4, ClusterCounter.REFUSED_IDENTITY),
  /** Two nodes that run have one name. */
  NAME(5, ClusterCounter.REFUSED_IDENTITY),
  /** TLS failed, or a certificate is not trusted. */
  TLS(6, ClusterCounter.REFUSED_TLS),
  /** The other end is no node, or broke the protocol. */
  FOREIGN(7, ClusterCounter.REFUSED_FOREIGN),
  /** The other end did not say who it is: it hangs, or is no node. */
  SILENT(10, ClusterCounter.REFUSED_FOREIGN),
  /** They are linked already, or about to be: nothing is wrong. */
  LINKED(8, null),
  /** An earlier link may still work; it shows within moments. */
  LATER(9, null);

  private final int code;
  private final @Nullable ClusterCounter counter;

  Reason(int code, @Nullable ClusterCounter counter) {
    this.code = code;
    this.counter = counter;
  }

  /** Returns its number between nodes. */
  int code() {
    return code;
  }

  /** Returns what counts it; null when nothing is wrong. */
  @Nullable ClusterCounter counter() {
    return counter;
  }

  /** Returns whether nobody has to know. */
  boolean isQuiet() {
    return counter == null;
  }

  /** Returns the reason of a number; one that this version does not know is {@link #FOREIGN}. */
  static Reason of(int code) {
    for (Reason reason : values()) {
      if (reason.code == code) {
        return reason;
      }
    }
    return FOREIGN;
  }
}
