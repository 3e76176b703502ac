package io.starling.cluster.antientropy;

import io.starling.cluster.wire.Octets;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.MerkleTree;
import io.starling.store.Span;
import io.starling.store.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of store replication. */
public sealed interface DurableMessage {

  /** The sender's new writes. */
  record Written(List<Write> writes) implements DurableMessage {

    public Written {
      writes = List.copyOf(writes);
    }
  }

  /** Temporary state that is not stored, such as a lock-out. */
  record Noticed(Octets content) implements DurableMessage {}

  /**
   * The vector clock of the sender's disk.
   *
   * @param clock the whole clock at first, later only its changes
   */
  record Seen(Clock clock) implements DurableMessage {}

  /**
   * Asks for the receiver's whole clock, unless it equals the sender's.
   *
   * @param clock the hash of the sender's clock
   * @param contents the hash of the sender's data. Equal clocks should mean equal data
   */
  record Compared(long clock, long contents) implements DurableMessage {}

  /** Asks about a key range in which the two nodes' hashes differ. */
  record Doubted(Span span) implements DurableMessage {}

  /** Answers {@link Doubted} with the hashes of the subranges. */
  record Summed(Span span, List<MerkleTree.Part> parts) implements DurableMessage {

    public Summed {
      parts = List.copyOf(parts);
    }
  }

  /** Answers {@link Doubted} with the writes of a range that has no subranges. */
  record Held(Span span, List<Write> writes) implements DurableMessage {

    public Held {
      writes = List.copyOf(writes);
    }
  }

  /**
   * Requests a part of the writes that the sender lacks.
   *
   * @param seen the sender's clock
   * @param after the key after which the part begins; null for the first part
   */
  record Wanted(Clock seen, @Nullable Key after) implements DurableMessage {}

  /**
   * Answers {@link Wanted}.
   *
   * @param seen the hash of the clock in the request
   */
  record Part(long seen, Delta delta) implements DurableMessage {}
}
