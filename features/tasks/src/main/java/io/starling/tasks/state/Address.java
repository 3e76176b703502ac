package io.starling.tasks.state;

/** Where an entry of the log can be read. */
public sealed interface Address {

  /** An entry on disk. The address is the same on all nodes. */
  record Written(long sequence, long number) implements Address {}

  /** An entry that waits for this node's disk. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Queued(byte[] entry) implements Address {}
}
