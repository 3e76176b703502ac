package io.starling.store;

import java.util.Iterator;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of all entries, between two transactions. It is all on disk, except for
 * remote changes that arrived while the disk was full: see {@link Store#kept}. Keeping a view
 * retains the old versions of entries that change later.
 */
public final class View {

  private final long version;
  private final Index index;
  private final Clock clock;
  private final Map<String, Integer> incarnations;
  private final long hlc;
  private volatile @Nullable Clock sharedClock;
  private volatile @Nullable Clock drops;
  private volatile @Nullable Agreement agreement;

  View(long version, Index index, Clock clock, Map<String, Integer> incarnations, long hlc) {
    this(version, index, clock, incarnations, hlc, null);
  }

  /**
   * Reuses a parsed agreement, because parsing takes longer than most transactions.
   *
   * @param agreement null to parse it on demand
   */
  View(
      long version,
      Index index,
      Clock clock,
      Map<String, Integer> incarnations,
      long hlc,
      @Nullable Agreement agreement) {
    this.version = version;
    this.index = index;
    this.clock = clock;
    this.incarnations = incarnations;
    this.hlc = hlc;
    this.agreement = agreement;
  }

  /** Returns the number of the last record, which is not less than any transaction's. */
  public long version() {
    return version;
  }

  /** Returns an entry; null when it is not there. */
  public @Nullable Entry get(Key key) {
    @Nullable Entry entry = index.get(key);
    return entry == null || !entry.isLive() ? null : entry;
  }

  /** Returns all entries in order. */
  public Stream<Entry> entries() {
    return from(new Key("", "", ""));
  }

  /** Returns the entries of a realm in order. */
  public Stream<Entry> entries(String realm) {
    return from(new Key(realm, "", "")).takeWhile(e -> e.key().realm().equals(realm));
  }

  /** Returns the entries of a type in a realm, in order. */
  public Stream<Entry> entries(String realm, String type) {
    return entries(realm, type, "");
  }

  /** Returns the entries of a type whose id starts with a prefix, in order. */
  public Stream<Entry> entries(String realm, String type, String idPrefix) {
    return from(new Key(realm, type, idPrefix))
        .takeWhile(
            e ->
                e.key().id().startsWith(idPrefix)
                    && e.key().type().equals(type)
                    && e.key().realm().equals(realm));
  }

  /** Returns all entries from a key onwards, inclusive and in order. */
  public Stream<Entry> from(Key first) {
    // The tombstone agreement is internal, and means nothing in a restored backup, for example.
    return all(index.from(first))
        .filter(entry -> entry.isLive() && !entry.key().equals(Agreement.KEY));
  }

  /** Returns the keys of deleted entries that are still in memory as tombstones. */
  public Stream<Key> tombstones() {
    return all(index.iterator()).filter(entry -> !entry.isLive()).map(Entry::key);
  }

  private static Stream<Entry> all(Iterator<Entry> entries) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(
            entries, Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL),
        false);
  }

  /**
   * Returns the clock of the shared writes, joined with the realms' drop counts: the entries of a
   * new incarnation can arrive before the drop itself.
   */
  public Clock sharedClock() {
    Clock known = sharedClock;
    if (known == null) {
      known = clock.shared().join(drops());
      sharedClock = known;
    }
    return known;
  }

  Clock drops() {
    Clock known = drops;
    if (known == null) {
      known = Clock.ofDrops(incarnations);
      drops = known;
    }
    return known;
  }

  /** Spares a commit the hashing of all realm names that were ever dropped. */
  View withDrops(Clock known) {
    drops = known;
    return this;
  }

  /**
   * Returns the writes that all nodes had seen at their last agreement on tombstones. Entries from
   * a node that has not seen all of these may have been removed.
   */
  public Clock settled() {
    return agreement().settled();
  }

  Agreement agreement() {
    Agreement known = agreement;
    if (known == null) {
      known = Agreement.of(index);
      agreement = known;
    }
    return known;
  }

  /** Returns the clock of all writes, including writes to local entries. */
  public Clock clock() {
    return clock;
  }

  /** Returns how often a realm was dropped. */
  public int incarnation(String realm) {
    return incarnations.getOrDefault(realm, 0);
  }

  /** Returns the hybrid logical time of the last write. */
  public long hlc() {
    return hlc;
  }

  Index index() {
    return index;
  }

  Map<String, Integer> incarnations() {
    return incarnations;
  }
}
