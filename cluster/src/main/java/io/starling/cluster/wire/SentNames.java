package io.starling.cluster.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The sender's copy of the name slots at a lane's receiver. It is a two-way set-associative LRU
 * cache, so a frequent name stays even if many others occur once.
 */
public final class SentNames {

  private static final int PAIRS_LOG = 11;
  private static final int BLOCK_PAIRS_LOG = 5;
  private static final int MIX = 0x9E3779B9;

  private final int pairsLog;
  private final @Nullable Object[] names;

  /** For each pair of slots the one that was used last, 0 or 1. */
  private final byte[] used;

  SentNames() {
    this(PAIRS_LOG);
  }

  private SentNames(int pairsLog) {
    this.pairsLog = pairsLog;
    this.names = new Object[2 << pairsLog];
    this.used = new byte[1 << pairsLog];
  }

  /** Returns a few slots, for a block of frames that relies on no earlier frame. */
  public static SentNames ofBlock() {
    return new SentNames(BLOCK_PAIRS_LOG);
  }

  /**
   * Finds or assigns the slot of a name.
   *
   * @return the slot, with {@link Frames#SLOT_GIVEN} set if it is newly assigned
   */
  int slot(Object name) {
    int pair = (name.hashCode() * MIX) >>> (Integer.SIZE - pairsLog);
    int slot = 2 * pair + used[pair];
    if (name.equals(names[slot])) {
      return slot;
    }
    slot ^= 1;
    used[pair] = (byte) (slot & 1);
    if (name.equals(names[slot])) {
      return slot;
    }
    names[slot] = name;
    return Frames.SLOT_GIVEN | slot;
  }

  /** Clears all slots, so that each name is sent again. */
  void clear() {
    Arrays.fill(names, null);
  }
}
