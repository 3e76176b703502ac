package io.starling.cluster.port;

/** Where a node keeps who the members are while it does not run. */
public interface MemberMemory {

  /** Returns what was saved last; empty when nothing was. */
  byte[] load();

  /** Replaces what was saved, as a whole or not at all; on a thread that may wait. */
  void save(byte[] members);
}
