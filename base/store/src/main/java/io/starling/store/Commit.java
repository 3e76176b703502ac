package io.starling.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has changed. It is on the medium, unless another node has written it while
 * that was full.
 *
 * @param version the number of the transaction; for entries that expired or whose removal is
 *     forgotten, which is no transaction, that of the last one
 * @param changes of entries, in the order of the transaction; of one entry there may be several
 * @param writes of this node or of another, as they are carried on to others
 * @param known what another node had seen when all of this came from it, as a part of what it has;
 *     null when it did not. What is gone by that, and is not in here, was removed unseen.
 */
public record Commit(
    long version, List<Change> changes, List<Write> writes, @Nullable Clock known) {

  /** What did not come as a part of another store. */
  public Commit(long version, List<Change> changes, List<Write> writes) {
    this(version, changes, writes, null);
  }

  /** Copies the lists. */
  public Commit {
    changes = List.copyOf(changes);
    writes = List.copyOf(writes);
  }

  /**
   * What became of an entry.
   *
   * @param key its name
   * @param before what it was; null when it was not there
   * @param after what it is; null when it is there no more
   */
  public record Change(Key key, @Nullable Entry before, @Nullable Entry after) {}
}
