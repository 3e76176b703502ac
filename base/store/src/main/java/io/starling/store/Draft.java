package io.starling.store;

import io.starling.store.Commit.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A working copy of the entries and their metadata. A batch of transactions changes it before
 * anything is written to disk.
 */
final class Draft {

  /** A remote clock that is farther ahead than this does not move ours. */
  private static final long SKEW_MILLIS = 60_000;

  /** How long a tombstone outlives the expiry of the removed value, to allow for clock skew. */
  private static final long EXPIRED_MILLIS = 24 * 3_600_000L;

  private final StoreSettings settings;
  private final Authors authors;
  private final Forgetting forgetting;
  private final Clock.Builder clock;
  private Index index;
  private Agreement agreement;
  private Map<String, Integer> incarnations;
  private Clock drops;
  private long hlc;
  private long version;
  private long nowMillis;
  private List<Change> changes = new ArrayList<>();
  private List<Write> writes = new ArrayList<>();

  Draft(StoreSettings settings, Authors authors, Forgetting forgetting, View view) {
    this.settings = settings;
    this.authors = authors;
    this.forgetting = forgetting;
    this.clock = new Clock.Builder(view.clock());
    this.index = view.index();
    this.agreement = view.agreement();
    this.incarnations = view.incarnations();
    this.drops = view.drops();
    this.hlc = view.hlc();
  }

  View view(long lastVersion) {
    return new View(lastVersion, index, clock.build(), incarnations, hlc, agreement)
        .withDrops(drops);
  }

  /** Executes a local transaction. */
  Commit transaction(List<Transaction.Step> steps, long newVersion, long now) {
    begin(newVersion, now);
    for (Transaction.Step step : steps) {
      if (step instanceof Transaction.Expect(Key key, long expected)) {
        expect(key, expected);
      }
    }
    for (Transaction.Step step : steps) {
      switch (step) {
        case Transaction.Expect expectation -> {}
        case Transaction.Set set -> set(set);
        case Transaction.Drop(String realm) -> drop(realm);
      }
    }
    return new Commit(newVersion, changes, writes);
  }

  /** Replays writes from the log. */
  void replay(List<Write> all, long newVersion, long now) {
    begin(newVersion, now);
    for (Write write : all) {
      if (write instanceof Write.OfCell(Key key, int incarnation, Cell cell)
          && authors.isOurs(cell.dot())) {
        forgetAsThen(key, cell);
      }
      apply(write);
    }
  }

  /** Discards the tombstones that a local write does not cover: they were gone when it was made. */
  private void forgetAsThen(Key key, Cell written) {
    Entry entry = index.get(key);
    if (entry != null) {
      keep(entry, cell -> !cell.isTombstone() || written.context().covers(cell.dot()));
    }
  }

  /** Applies writes from other nodes. */
  Commit apply(List<Write> all, long newVersion, long now) {
    begin(newVersion, now);
    all.forEach(this::apply);
    return new Commit(newVersion, changes, writes);
  }

  /** Merges a delta from another node. */
  Commit merge(Request.Merge merge, long newVersion, long now) {
    begin(newVersion, now);
    Delta delta = merge.delta();
    delta.incarnations().forEach(this::raise);
    if (merge.replaces()) {
      removeWhatIsGone(delta);
    }
    for (Write write : delta.writes()) {
      if (!clock.has(write.dot())) {
        place(write);
      }
    }
    clock.add(merge.complete());
    Commit commit = new Commit(newVersion, changes, writes, delta.clock());
    noteForgotten(delta.forgotten());
    return commit;
  }

  /**
   * Records the writes whose tombstones another node has discarded. This node never received those
   * tombstones, and its writes must win over them on nodes that still have them.
   */
  private void noteForgotten(Clock forgotten) {
    Entry kept = index.get(Authors.STABLE); // Has the same value during a replay.
    Clock stable = kept == null ? Clock.EMPTY : WireForm.known(kept.value());
    if (!stable.join(agreement.settled()).covers(forgotten)) {
      Clock joined = stable.join(forgotten);
      forgetting.stable(joined);
      set(new Transaction.Set(Authors.STABLE, Cell.WHOLE, WireForm.of(joined), 0));
    }
  }

  /**
   * Rewrites, as local writes, the cells from deltas that the clock does not cover. Their authors
   * may never return, and the values that they overwrote are gone here.
   */
  Commit adopt(long newVersion, long now) {
    begin(newVersion, now);
    Iterator<Entry> entries = index.iterator();
    while (entries.hasNext()) {
      Entry entry = entries.next();
      if (entry.cells().stream().anyMatch(cell -> !clock.has(cell.dot()))) {
        adopt(entry);
      }
    }
    return new Commit(newVersion, changes, writes);
  }

  /**
   * Repairs cells that the clock covers, but that are missing here or differ from another node's.
   * The repaired entries are rewritten as local writes.
   */
  Commit heal(List<Write> theirs, boolean areRight, long newVersion, long now) {
    begin(newVersion, now);
    Set<Key> healed = new LinkedHashSet<>();
    for (Write write : theirs) {
      if (write instanceof Write.OfCell(Key key, int incarnation, Cell cell)
          && incarnation == incarnation(key.realm())
          && cell.expires() == 0
          && clock.has(cell.dot())
          && isTaken(key, cell, areRight)) {
        healed.add(key);
      }
    }
    for (Key key : healed) {
      adopt(Objects.requireNonNull(index.get(key)));
    }
    return new Commit(newVersion, changes, writes);
  }

  private boolean isTaken(Key key, Cell cell, boolean isRight) {
    Entry entry = index.get(key);
    List<Cell> cells = entry == null ? List.of() : entry.cells();
    int place = cells.indexOf(cell);
    if (place >= 0) {
      if (!isRight || cells.get(place).saysTheSame(cell)) {
        return false;
      }
      List<Cell> mended = new ArrayList<>(cells);
      mended.set(place, cell);
      replace(key, entry, mended);
      return true;
    }
    if (cells.stream().anyMatch(own -> overwrites(key, own, cell))) {
      return false;
    }
    merge(key, cell);
    return true;
  }

  /**
   * Rewrites an entry: first its tombstone, if any, then each field's winning value. It overwrites
   * the losing values. Otherwise one could win afterwards, because the actor decides between writes
   * with equal timestamps.
   */
  private void adopt(Entry entry) {
    List<Cell> removals = new ArrayList<>();
    for (Cell cell : entry.cellArray()) {
      if (cell.isTombstone() && removals.isEmpty()) {
        removals.add(adopt(entry.key(), cell, entry.cells()));
      }
    }
    Map<String, List<Cell>> fields = new LinkedHashMap<>();
    for (Cell cell : entry.cellArray()) {
      if (!cell.isTombstone()) {
        fields.computeIfAbsent(cell.field(), _ -> new ArrayList<>(removals)).add(cell);
      }
    }
    fields.forEach(
        (field, cells) ->
            adopt(entry.key(), cells.get(removals.size()).withValue(entry.value(field)), cells));
  }

  /**
   * Rewrites the values that another node has not seen, before this node takes over that node's
   * entries. That node may have discarded tombstones that others still have, and those must not
   * remove concurrent writes.
   */
  Commit renew(Clock theirs, Clock forgotten, long newVersion, long now) {
    begin(newVersion, now);
    noteForgotten(forgotten);
    Iterator<Entry> entries = index.iterator();
    while (entries.hasNext()) {
      Entry entry = entries.next();
      for (Cell cell : entry.cellArray()) {
        if (!cell.isTombstone()
            && clock.has(cell.dot())
            && !theirs.has(cell.dot())
            && authors.isShared().test(entry.key())
            && !settings.conflicts().yields(entry.key(), cell)) {
          adopt(entry.key(), cell, List.of(cell));
        }
      }
    }
    return new Commit(newVersion, changes, writes);
  }

  /**
   * Advances the {@link Agreement} on tombstones by one step. Does nothing if no tombstone is left,
   * or if some node has not seen the last step.
   *
   * @param all the writes that all nodes have seen, along with all writes concurrent to them
   */
  Commit settle(Clock all, long newVersion, long now) {
    begin(newVersion, now);
    Entry last = index.get(Agreement.KEY);
    if ((last == null || last.cells().stream().allMatch(cell -> all.has(cell.dot())))
        && hasRemovalIn(all)) {
      Clock settled = agreement.settled();
      set(new Transaction.Set(Agreement.KEY, Agreement.GONE, WireForm.of(settled), 0));
      set(new Transaction.Set(Agreement.KEY, Cell.WHOLE, WireForm.of(settled.join(all)), 0));
    }
    return new Commit(newVersion, changes, writes);
  }

  private boolean hasRemovalIn(Clock all) {
    Iterator<Entry> entries = index.iterator();
    while (entries.hasNext()) {
      for (Cell cell : entries.next().cellArray()) {
        if (cell.isTombstone() && all.has(cell.dot())) {
          return true;
        }
      }
    }
    return false;
  }

  private Cell adopt(Key key, Cell cell, List<Cell> overwritten) {
    Cell own =
        new Cell(
            cell.field(),
            nextDot(key),
            cell.hlc(),
            contextOver(overwritten),
            cell.bytes(),
            cell.expires());
    apply(new Write.OfCell(key, incarnation(key.realm()), own));
    return own;
  }

  /** Removes the cells that the other node has seen but no longer has. */
  private void removeWhatIsGone(Delta delta) {
    Set<Dot> there = new HashSet<>();
    delta.writes().forEach(write -> there.add(write.dot()));
    Key after = delta.after();
    Key last = delta.last();
    Iterator<Entry> entries = index.from(after == null ? new Key("", "", "") : after);
    while (entries.hasNext()) {
      Entry entry = entries.next();
      if (last != null && entry.key().compareTo(last) > 0) {
        return;
      }
      if (!entry.key().equals(after) && authors.isShared().test(entry.key())) {
        keep(entry, cell -> there.contains(cell.dot()) || !delta.clock().has(cell.dot()));
      }
    }
  }

  /** Reduces an entry to some of its cells. */
  private void keep(Entry before, Predicate<Cell> isKept) {
    List<Cell> kept = before.cells().stream().filter(isKept).toList();
    if (kept.size() < before.cellArray().length) {
      replace(before.key(), before, kept);
    }
  }

  private void begin(long newVersion, long now) {
    version = newVersion;
    nowMillis = now;
    changes = new ArrayList<>();
    writes = new ArrayList<>();
  }

  private void expect(Key key, long expected) {
    @Nullable Entry entry = index.get(key);
    long found = entry == null || !entry.isLive() ? 0 : entry.version();
    if (found != expected) {
      throw new StoreException.Conflict(key, expected, found);
    }
  }

  private void set(Transaction.Set set) {
    @Nullable Entry entry = index.get(set.key());
    boolean isRemoval = set.value() == null;
    if (isRemoval && !hasToRemove(entry, set.field())) {
      return;
    }
    List<Cell> overwritten = new ArrayList<>();
    long latest = 0;
    for (Cell cell : entry == null ? new Cell[0] : entry.cellArray()) {
      boolean removesAll = isRemoval && set.field().equals(Cell.WHOLE);
      if (removesAll || cell.isTombstone() || cell.field().equals(set.field())) {
        overwritten.add(cell);
        latest = Math.max(latest, cell.hlc());
      }
    }
    Context context = contextOver(overwritten);
    long time = set.firstWins() ? firstWinsHlc(overwritten) : nextHlc(latest);
    long expires = isRemoval ? forgottenAt(overwritten) : set.expires();
    Cell cell = new Cell(set.field(), nextDot(set.key()), time, context, set.value(), expires);
    apply(new Write.OfCell(set.key(), incarnation(set.key().realm()), cell));
  }

  /**
   * Returns a new write's context: the cells that it overwrites, and tombstones that are discarded
   * here but may exist elsewhere. While this node is still catching up, any entry may have one.
   */
  private Context contextOver(List<Cell> overwritten) {
    Clock forgotten = forgetting.stable();
    Clock settled = agreement.settled();
    if (forgotten.equals(Clock.EMPTY) && settled.equals(Clock.EMPTY)) {
      return Context.over(overwritten);
    }
    Clock removals = forgotten.join(settled);
    if (!clock.build().shared().covers(removals.beyond(drops))) {
      return Context.over(overwritten).with(removals);
    }
    return overwritten.isEmpty()
        ? Context.of(forgotten.beyond(settled))
        : Context.over(overwritten);
  }

  /**
   * Returns when a removal can be discarded, or 0 for never. By then all removed values have
   * expired, so a late copy of one is harmless.
   */
  private static long forgottenAt(List<Cell> removed) {
    long latest = 0;
    for (Cell cell : removed) {
      if (cell.expires() == 0) {
        return 0;
      }
      latest = Math.max(latest, cell.expires());
    }
    return latest == 0 ? 0 : latest + EXPIRED_MILLIS;
  }

  private static boolean hasToRemove(@Nullable Entry entry, String field) {
    if (entry == null) {
      return false;
    }
    return field.equals(Cell.WHOLE) ? entry.isLive() : entry.fields().contains(field);
  }

  private void drop(String realm) {
    int next = incarnation(realm) + 1;
    apply(new Write.OfDrop(realm, next, nextDot(new Key(realm, "", "")), nextHlc(0)));
  }

  private Dot nextDot(Key key) {
    Actor author = authors.of(key);
    return new Dot(author, clock.head(author) + 1);
  }

  /**
   * Returns a timestamp that ranks earlier creations higher. Every release compares timestamps, and
   * so picks the same winner.
   */
  private long firstWinsHlc(List<Cell> overwritten) {
    return overwritten.stream()
        .filter(cell -> !cell.isRemoval())
        .mapToLong(Cell::hlc)
        .max()
        .orElse(Hlc.reversed(nowMillis));
  }

  private long nextHlc(long overwritten) {
    return Math.max(Hlc.of(nowMillis), Math.max(hlc, overwritten) + 1);
  }

  private int incarnation(String realm) {
    return incarnations.getOrDefault(realm, 0);
  }

  /** Applies a write only if it is its actor's next one, so that the clock has no gaps. */
  private void apply(Write write) {
    Dot dot = write.dot();
    if (dot.counter() == clock.head(dot.actor()) + 1) {
      clock.head(dot.actor(), dot.counter());
      place(write);
    }
  }

  private void place(Write write) {
    writes.add(write);
    if (authors.isOurs(write.dot()) || Hlc.millis(write.hlc()) <= nowMillis + SKEW_MILLIS) {
      hlc = Math.max(hlc, write.hlc());
    }
    raise(write.realm(), write.incarnation());
    if (write instanceof Write.OfCell(Key key, int incarnation, Cell cell)
        && incarnation == incarnation(key.realm())) {
      merge(key, cell);
    }
  }

  /** Raises a realm's incarnation, and removes the entries of the older ones. */
  private void raise(String realm, int incarnation) {
    if (incarnation <= incarnation(realm)) {
      return;
    }
    Map<String, Integer> raised = new HashMap<>(incarnations);
    raised.put(realm, incarnation);
    incarnations = Collections.unmodifiableMap(raised);
    drops = drops.join(Clock.ofDrops(Map.of(realm, incarnation)));
    Iterator<Entry> entries = index.from(new Key(realm, "", ""));
    while (entries.hasNext()) {
      Entry entry = entries.next();
      if (!entry.key().realm().equals(realm)) {
        return;
      }
      index = index.without(entry.key());
      noteChange(entry.key(), entry, null);
    }
  }

  /**
   * Adds a cell to its entry, and discards overwritten cells. The result does not depend on the
   * order of arrival. A tombstone overwrites all fields. It stays until a later tombstone
   * overwrites it or it is discarded, so that a late write cannot resurrect the entry.
   */
  private void merge(Key key, Cell cell) {
    @Nullable Entry before = index.get(key);
    List<Cell> cells = new ArrayList<>();
    boolean isObsolete = false;
    for (Cell other : before == null ? new Cell[0] : before.cellArray()) {
      if (other.equals(cell)) {
        return; // It has already arrived in a delta.
      }
      if (!overwrites(key, cell, other)) {
        cells.add(other);
      }
      isObsolete |= overwrites(key, other, cell);
    }
    // A local entry needs no tombstone, because no other node has it.
    boolean isOurs = cell.isTombstone() && !authors.isShared().test(key);
    if (!isObsolete && !isOurs && !agreement.isGone(cell)) {
      cells.add(cell);
      forgetting.note(key, cell);
    }
    Clock gone = agreement.gone();
    replace(key, before, cells);
    if (!gone.covers(agreement.gone())) {
      letGo();
    }
  }

  /** Discards the tombstones that no node needs any longer. */
  private void letGo() {
    Iterator<Entry> entries = index.iterator();
    while (entries.hasNext()) {
      Entry entry = entries.next();
      List<Cell> kept = entry.cells().stream().filter(cell -> !agreement.isGone(cell)).toList();
      if (kept.size() < entry.cellArray().length) {
        replace(entry, kept);
      }
    }
  }

  private boolean overwrites(Key key, Cell one, Cell other) {
    if (one.isTombstone() && !other.isTombstone()) {
      // A write that recreates an entry has the tombstone in its context.
      return one.context().covers(other.dot())
          || (settings.conflicts().removalWins(key)
              && !agreement.isSettled(one)
              && !other.context().covers(one.dot()));
    }
    boolean isRelated = one.isTombstone() || one.field().equals(other.field());
    return isRelated
        && !(other.isTombstone() && !one.isTombstone())
        && one.context().covers(other.dot());
  }

  private void replace(Key key, @Nullable Entry before, List<Cell> cells) {
    Entry after = cells.isEmpty() ? null : Entry.of(key, version, cells, settings.conflicts());
    index = after == null ? index.without(key) : index.with(after, before == null);
    if (key.equals(Agreement.KEY)) {
      agreement = Agreement.of(index);
    }
    noteChange(key, before, after);
  }

  private void noteChange(Key key, @Nullable Entry before, @Nullable Entry after) {
    @Nullable Entry old = before != null && before.isLive() ? before : null;
    @Nullable Entry now = after != null && after.isLive() ? after : null;
    if (old != null || now != null) {
      changes.add(new Change(key, old, now));
    }
  }

  /** Discards expired cells, and removals that are no longer needed. */
  Commit forget(long lastVersion, long now) {
    begin(lastVersion, now);
    for (Key key : forgetting.due(now)) {
      Entry before = index.get(key);
      List<Cell> kept = before == null ? List.of() : forgetting.kept(before, now);
      if (before != null && kept.size() < before.cellArray().length) {
        replace(before, kept);
      }
    }
    return new Commit(lastVersion, changes, writes);
  }

  /** Discards some cells of an entry without changing its version. */
  private void replace(Entry before, List<Cell> kept) {
    long current = version;
    version = before.version();
    replace(before.key(), before, kept);
    version = current;
  }
}
