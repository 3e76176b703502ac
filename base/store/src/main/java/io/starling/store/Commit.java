package io.starling.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one transaction. They are on disk, unless they came from another node while the
 * disk was full.
 *
 * @param version the transaction's number. Expiring entries and discarding tombstones are not
 *     transactions, and repeat the last number.
 * @param changes in the order of the transaction; one entry can have several
 * @param writes local or remote writes, in the form that is replicated
 * @param known the other node's clock if this commit merged a delta, otherwise null. A write in
 *     that clock that the delta lacks was removed without this node seeing the removal.
 */
public record Commit(
    long version, List<Change> changes, List<Write> writes, @Nullable Clock known) {

  /** Creates a commit that did not come from a delta. */
  public Commit(long version, List<Change> changes, List<Write> writes) {
    this(version, changes, writes, null);
  }

  public Commit {
    changes = List.copyOf(changes);
    writes = List.copyOf(writes);
  }

  /**
   * A change to one entry.
   *
   * @param before null if the entry did not exist
   * @param after null if the entry was removed
   */
  public record Change(Key key, @Nullable Entry before, @Nullable Entry after) {}
}
