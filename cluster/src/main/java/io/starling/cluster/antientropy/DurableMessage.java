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

/** What nodes tell each other about the durable state. */
public sealed interface DurableMessage {

  /** What the sender has just written. */
  record Written(List<Write> writes) implements DurableMessage {

    /** Makes an immutable copy. */
    public Written {
      writes = List.copyOf(writes);
    }
  }

  /** Something that holds for a while and is on no disk, such as that somebody is locked out. */
  record Noticed(Octets content) implements DurableMessage {}

  /**
   * What the sender has on its disk.
   *
   * @param clock all of it at first, later what has come since
   */
  record Seen(Clock clock) implements DurableMessage {}

  /**
   * Asks for the receiver's whole clock, unless it is the same as the sender's.
   *
   * @param clock its hash
   * @param contents the hash of what the sender has: who has the same clock should have the same
   */
  record Compared(long clock, long contents) implements DurableMessage {}

  /** Asks what the receiver has of a span that is not as with the sender. */
  record Doubted(Span span) implements DurableMessage {}

  /** Answers {@link Doubted} with the hashes of the parts of the span. */
  record Summed(Span span, List<MerkleTree.Part> parts) implements DurableMessage {

    /** Makes an immutable copy. */
    public Summed {
      parts = List.copyOf(parts);
    }
  }

  /** Answers {@link Doubted} with what there is of a span that has no parts. */
  record Held(Span span, List<Write> writes) implements DurableMessage {

    /** Makes an immutable copy. */
    public Held {
      writes = List.copyOf(writes);
    }
  }

  /**
   * Asks for a part of what the sender is missing.
   *
   * @param seen what it has
   * @param after the key behind which the part begins; null for the first
   */
  record Wanted(Clock seen, @Nullable Key after) implements DurableMessage {}

  /**
   * Answers {@link Wanted}.
   *
   * @param seen the hash of what the receiver has, as it was said in the question
   */
  record Part(long seen, Delta delta) implements DurableMessage {}
}
