package io.starling.cluster.port;

/** Stores the member list across restarts. */
public interface MemberMemory {

  /** Returns the last saved list; empty if there is none. */
  byte[] load();

  /** Replaces the saved list atomically, on a thread that may block. */
  void save(byte[] members);
}
