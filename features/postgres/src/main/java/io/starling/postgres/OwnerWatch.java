package io.starling.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Watches a table for signs of another reader: a renewed lease, or a pending row that disappears.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class OwnerWatch {

  private final Predicate<Table.Owner> isOurs;
  private final LongSupplier nanos;
  private Table.@Nullable Owner watched;
  private @Nullable Long row;
  private long sinceNanos;

  OwnerWatch(Predicate<Table.Owner> isOurs, LongSupplier nanos) {
    this.isOurs = isOurs;
    this.nanos = nanos;
  }

  /** Returns whether the owner has worked since the last call. */
  boolean seesWork(Table table) throws IOException {
    Table.Owner owner = table.owner();
    if (watched == null || isOurs.test(owner) != isOurs.test(watched)) {
      row = table.nextPending(Long.MIN_VALUE).orElse(null);
      watched = owner;
      sinceNanos = nanos.getAsLong();
    } else if (!Objects.equals(owner.lease(), watched.lease())
        || (row != null && !table.nextPending(row).equals(Optional.of(row)))) {
      reset();
      return true;
    }
    return false;
  }

  boolean hasRow() {
    return row != null;
  }

  boolean hasLasted(Duration time) {
    return nanos.getAsLong() - sinceNanos >= time.toNanos();
  }

  /** Makes the next call of {@link #seesWork} start a new watch. */
  void reset() {
    watched = null;
  }
}
