package io.starling.store;

import io.starling.store.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A store without threads, whose time is told by the test: what is asked of it is done when the
 * call returns.
 */
public final class SimulatedStore {

  private final Core core;

  private SimulatedStore(Core core) {
    this.core = core;
  }

  /**
   * Opens the store of a disk.
   *
   * @param fresh drawn for this opening
   */
  public static SimulatedStore open(Disk disk, StoreSettings settings, UUID fresh, long now)
      throws IOException {
    return new SimulatedStore(Core.open(disk, settings, fresh, now));
  }

  /** Carries out a transaction; throws a {@link StoreException} when it is refused. */
  public long commit(Transaction transaction, long now) {
    return handle(new Request.Transact(transaction.steps(), 0, new CompletableFuture<>()), now);
  }

  /** As {@link Store#apply}. */
  public long apply(List<Write> writes, long now) {
    return handle(new Request.Apply(writes, 0, new CompletableFuture<>()), now);
  }

  /** As {@link Store#merge}, or {@link Store#replace}. */
  public long merge(Delta delta, boolean replaces, Clock complete, long now) {
    return handle(new Request.Merge(delta, replaces, complete, 0, new CompletableFuture<>()), now);
  }

  /** As {@link Store#adopt}. */
  public void adopt(long now) {
    handle(new Request.Adopt(new CompletableFuture<>()), now);
  }

  /** As {@link Store#renew}. */
  public void renew(Clock theirs, Clock forgotten, long now) {
    handle(new Request.Renew(theirs, forgotten, new CompletableFuture<>()), now);
  }

  /** As {@link Store#settle}. */
  public void settle(Clock all, long now) {
    handle(new Request.Settle(all, new CompletableFuture<>()), now);
  }

  /** As {@link Store#contents}. */
  public MerkleTree contents() {
    return core.contents();
  }

  /** As {@link Store#heal}. */
  public void heal(List<Write> theirs, boolean areRight, long now) {
    handle(new Request.Heal(theirs, areRight, 0, new CompletableFuture<>()), now);
  }

  /** As {@link Store#count}. */
  public long count(StoreCounter counter) {
    return core.count(counter);
  }

  /**
   * Loses a shared entry, or changes a bit of it, behind the store's back: as a bug would do, or a
   * fault of the memory.
   */
  public void damage(RandomGenerator random) {
    View view = core.view();
    List<Entry> entries = new ArrayList<>();
    view.index().forEach(entries::add);
    entries.removeIf(entry -> !core.isShared(entry.key()));
    if (!entries.isEmpty()) {
      Index damaged = damaged(view.index(), entries.get(random.nextInt(entries.size())), random);
      core.publish(
          new View(view.version(), damaged, view.clock(), view.incarnations(), view.hlc()));
    }
  }

  private static Index damaged(Index index, Entry entry, RandomGenerator random) {
    List<Cell> cells = new ArrayList<>(entry.cells());
    int place = random.nextInt(cells.size());
    Cell cell = cells.remove(place);
    byte[] value = cell.value();
    if (value != null && value.length > 0 && random.nextBoolean()) {
      value[random.nextInt(value.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      cells.add(
          new Cell(cell.field(), cell.dot(), cell.hlc(), cell.context(), value, cell.expires()));
    }
    return cells.isEmpty()
        ? index.without(entry.key())
        : index.with(Entry.of(entry.key(), entry.version(), cells, Conflicts.LATEST));
  }

  private long handle(Request request, long now) {
    core.handle(List.of(request), now);
    core.tick(now);
    try {
      return request.done().join();
    } catch (CompletionException refused) {
      if (refused.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw refused;
    }
  }

  /** As {@link Store#isShared}. */
  public boolean isShared(Write write) {
    return !(write instanceof Write.OfCell cell) || core.isShared(cell.key());
  }

  /** As {@link Store#missing}. */
  public Delta missing(Clock seen, @Nullable Key after, int bytes) {
    return core.missing(seen, after, bytes);
  }

  /** As {@link Store#listen}. */
  public View listen(Listener listener) {
    return core.listen(listener);
  }

  /** Lets go what is due. */
  public void tick(long now) {
    core.tick(now);
  }

  /** As {@link Store#view}. */
  public View view() {
    return core.view();
  }

  /** As {@link Store#kept}. */
  public Clock kept() {
    return core.kept();
  }

  /** As {@link Store#shortage}. */
  public @Nullable StoreException shortage() {
    return core.shortage();
  }

  /** As {@link Store#isReopenable}. */
  public boolean isReopenable() {
    return core.reopenable().isDone();
  }

  /** As {@link Store#unwritten}. */
  public long unwritten() {
    return core.unwritten();
  }

  /** As {@link Store#self}. */
  public Actor self() {
    return core.self();
  }

  /** Returns all that is remembered of an entry, also when it was removed. */
  public List<Cell> cells(Key key) {
    Entry entry = core.view().index().get(key);
    return entry == null ? List.of() : entry.cells();
  }
}
