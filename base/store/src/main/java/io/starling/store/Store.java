package io.starling.store;

import io.starling.store.disk.Disk;
import io.starling.store.disk.FileDisk;
import io.starling.store.log.Cut;
import io.starling.store.log.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A durable map of small entries: all in memory, each change on disk before it is acknowledged.
 *
 * <pre>{@code
 * try (Store store = Store.open(directory, StoreSettings.defaults())) {
 *   Key ada = new Key("realm1", "user", "ada");
 *   store.commit(new Transaction().put(ada, document)).join();
 *   byte[] stored = store.get(ada).value();
 *   store.view().entries("realm1", "user").forEach(System.out::println);
 * }
 * }</pre>
 *
 * <p>Reads use an immutable {@link View} and take no lock. One writer thread takes all queued
 * transactions, writes them, syncs once, publishes the view, notifies the listeners and completes
 * the futures, in this order. Another thread writes checkpoints concurrently.
 *
 * <p>After a failed sync, the store refuses changes until it is reopened ({@link
 * StoreException.Failed}); it can still be read.
 *
 * <p>Writes from other nodes take effect even if the disk refuses them, and are saved as soon as
 * there is space. {@link #kept} returns the writes that would survive a restart.
 *
 * <p>Threads: any. The caller must close it.
 */
public final class Store implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Store.class);
  private static final int BATCH_REQUESTS = 4096;
  private static final int BATCH_BYTES = 16 << 20;
  private static final long REST_MILLIS = 1000;

  private final Disk disk;
  private final StoreSettings settings;
  private final Core core;
  private final LinkedBlockingQueue<Request> requests = new LinkedBlockingQueue<>();
  private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final Thread writer;

  /** Futures that wait for the running checkpoint. Confined to the writer thread. */
  private List<CompletableFuture<Void>> awaitingCheckpoint = new ArrayList<>();

  private volatile boolean isClosed;
  private volatile @Nullable Thread checkpointing;

  private Store(Disk disk, StoreSettings settings, Core core) {
    this.disk = disk;
    this.settings = settings;
    this.core = core;
    this.writer = Thread.ofPlatform().daemon().name("starling-store").unstarted(this::run);
  }

  /**
   * Opens the store in a directory, and creates it if needed.
   *
   * @throws io.starling.store.disk.InUseException if it is already open
   * @throws io.starling.store.disk.DamagedException if acknowledged data is missing or corrupt, see
   *     {@link DiskSettings.OnDamage}
   */
  public static Store open(Path directory, StoreSettings settings) throws IOException {
    return open(FileDisk.open(directory), settings);
  }

  /** Opens the store on a disk. The store closes the disk, even if opening fails. */
  public static Store open(Disk disk, StoreSettings settings) throws IOException {
    try {
      Core core = Core.open(disk, settings, UUID.randomUUID(), settings.time().millis());
      Store store = new Store(disk, settings, core);
      store.writer.start();
      return store;
    } catch (IOException | RuntimeException failure) {
      disk.close();
      throw failure;
    }
  }

  /**
   * Gives a closed store the identity of a new node. Its entries stay, as another node's writes.
   */
  public static void renewIdentity(Path directory, StoreSettings settings) throws IOException {
    try (Store store = open(directory, settings)) {
      store.checkpoint().join(); // A replay of the log depends on which writes are this node's.
    }
    try (Disk disk = FileDisk.open(directory)) {
      Log.reassign(disk, UUID.randomUUID());
    }
  }

  /** Returns a snapshot of all entries. */
  public View view() {
    return core.view();
  }

  /** Returns an entry; null when it is not there. */
  public @Nullable Entry get(Key key) {
    return core.view().get(key);
  }

  /**
   * Executes a transaction.
   *
   * <p>Callbacks on the future run on the writer thread, unless they are added with an {@code
   * Async} method. They must not block, least of all on another transaction.
   *
   * @return completes with the transaction's number once it is on disk and visible, or with the
   *     last number if nothing changed. It fails with a {@link StoreException}.
   * @throws IllegalArgumentException if a value is larger than the settings allow
   */
  public CompletableFuture<Long> commit(Transaction transaction) {
    if (transaction.largest() > settings.valueBytesMax()) {
      throw new IllegalArgumentException(
          "a value has "
              + transaction.largest()
              + " bytes, but the limit is "
              + settings.valueBytesMax());
    }
    return enqueue(
        new Request.Transact(
            List.copyOf(transaction.steps()), transaction.bytes(), new CompletableFuture<>()));
  }

  /**
   * Applies writes from other nodes atomically. A write changes nothing if it was already seen or
   * overwritten, or its realm was dropped. Only each actor's next writes are accepted; use {@link
   * #merge} after a gap.
   *
   * @return as for {@link #commit}, except that the writes may still be waiting for disk space
   */
  public CompletableFuture<Long> apply(List<Write> writes) {
    return enqueue(
        new Request.Apply(List.copyOf(writes), bytes(writes), new CompletableFuture<>()));
  }

  private static long bytes(List<Write> writes) {
    long bytes = 0;
    for (Write write : writes) {
      bytes += Transaction.STEP_BYTES;
      if (write instanceof Write.OfCell(Key key, int incarnation, Cell cell)) {
        bytes += key.id().length() + cell.length();
      }
    }
    return bytes;
  }

  /** Returns whether a write is replicated to other nodes. */
  public boolean isShared(Write write) {
    return !(write instanceof Write.OfCell cell) || core.isShared(cell.key());
  }

  /**
   * Returns one page of the shared writes that another store lacks, from a snapshot. No state is
   * kept between pages, so the next one can be requested from a different store.
   *
   * @param seen the other store's clock
   * @param after the key after which to start; null for the first page
   * @param bytes the approximate size limit; the last entry may exceed it
   */
  public Delta missing(Clock seen, @Nullable Key after, int bytes) {
    return core.missing(seen, after, bytes);
  }

  /**
   * Merges a delta from another store.
   *
   * @param complete the writes that count as seen afterwards: for the last delta, the intersection
   *     of all deltas' clocks; before that, {@link Clock#EMPTY}
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> merge(Delta delta, Clock complete) {
    return merge(delta, false, complete);
  }

  /**
   * Merges one page of another store's full contents. Writes that the other store has seen but no
   * longer has are removed here too, even if no tombstone is left.
   *
   * @param delta from a request for the writes that {@link Clock#EMPTY} lacks
   * @param complete as for {@link #merge}
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> replace(Delta delta, Clock complete) {
    return merge(delta, true, complete);
  }

  /**
   * Rewrites the cells from a series of deltas that will never be completed as local writes.
   *
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> adopt() {
    return enqueue(new Request.Adopt(new CompletableFuture<>()));
  }

  /**
   * Rewrites the values that another store has not seen, before this one {@linkplain #replace takes
   * over} that store's entries. Other nodes may still have tombstones that it has discarded.
   *
   * @param theirs the other store's clock
   * @param forgotten see {@link Delta#forgotten}
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> renew(Clock theirs, Clock forgotten) {
    return enqueue(new Request.Renew(theirs, forgotten, new CompletableFuture<>()));
  }

  /**
   * Advances the agreement to discard tombstones, which takes several calls with current clocks.
   * {@link View#settled} shows the progress.
   *
   * @param all the writes that all stores have seen, along with all writes concurrent to them
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> settle(Clock all) {
    return enqueue(new Request.Settle(all, new CompletableFuture<>()));
  }

  /** Returns a snapshot of the shared entries, for comparison with another node's. */
  public MerkleTree contents() {
    return core.contents();
  }

  /**
   * Repairs entries that differ from another node's although both have seen the same writes. It
   * adds the cells that are missing here, and keeps the cells that are missing there.
   *
   * @param theirs the other node's cells of these entries: see {@link MerkleTree#writes}
   * @param areRight true if the other node's version wins when two copies of a write differ
   * @return as for {@link #commit}
   */
  public CompletableFuture<Long> heal(List<Write> theirs, boolean areRight) {
    List<Write> writes = List.copyOf(theirs);
    return enqueue(new Request.Heal(writes, areRight, bytes(writes), new CompletableFuture<>()));
  }

  private CompletableFuture<Long> merge(Delta delta, boolean replaces, Clock complete) {
    long bytes = bytes(delta.writes());
    return enqueue(new Request.Merge(delta, replaces, complete, bytes, new CompletableFuture<>()));
  }

  private CompletableFuture<Long> enqueue(Request request) {
    long pending = pendingBytes.addAndGet(request.bytes());
    if (pending > settings.pendingBytesMax() && pending > request.bytes()) {
      pendingBytes.addAndGet(-request.bytes());
      core.add(StoreCounter.REFUSALS, 1);
      return CompletableFuture.failedFuture(
          new StoreException.Busy(pending - request.bytes(), settings.pendingBytesMax()));
    }
    requests.add(request);
    if (isClosed && requests.remove(request)) {
      // The writer thread may have exited without seeing the request.
      request.done().completeExceptionally(new StoreException.Closed());
    }
    return request.done();
  }

  /**
   * Adds a listener, which receives all changes after the returned view. Loading that view and then
   * following the listener misses nothing.
   */
  public View listen(Listener listener) {
    return core.listen(listener);
  }

  /** Removes a listener. A notification that is in progress may still reach it. */
  public void unlisten(Listener listener) {
    core.unlisten(listener);
  }

  /**
   * Writes a checkpoint now, for example before a backup. The store also writes them automatically.
   *
   * @return completes once it is on disk; fails if it cannot be written
   */
  public CompletableFuture<Void> checkpoint() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (isClosed) {
      done.completeExceptionally(new StoreException.Closed());
      return done;
    }
    post(
        () -> {
          Checkpoint checkpoint = isClosed ? null : core.checkpoint(settings.time().millis());
          if (checkpoint != null) {
            write(checkpoint);
          }
          if (checkpointing == null) {
            done.completeExceptionally(new IOException("the checkpoint could not be started"));
          } else {
            awaitingCheckpoint.add(done);
          }
        });
    if (isClosed) {
      // The writer thread may have exited without seeing the task.
      done.completeExceptionally(new StoreException.Closed());
    }
    return done;
  }

  /** Posts a task to the writer thread. The task must not throw. */
  private void post(Runnable task) {
    tasks.add(task);
    requests.add(new Request.Apply(List.of(), 0, new CompletableFuture<>())); // Wakes it.
  }

  /** Returns the actor of this store's writes to shared entries. */
  public Actor self() {
    return core.self();
  }

  /** Returns how often the store was opened, this time included. */
  public long epoch() {
    return core.epoch();
  }

  public long count(StoreCounter counter) {
    return core.count(counter);
  }

  /** Returns the size of the transactions that are queued for the writer thread. */
  public long pendingBytes() {
    return pendingBytes.get();
  }

  /** Returns the number of entries, including tombstones. */
  public int entries() {
    return core.view().index().size();
  }

  /** Returns the changes that were ever cut off because of damage. */
  public List<Cut> cuts() {
    return core.cuts();
  }

  /** Returns the clock of the shared writes that are on disk. */
  public Clock kept() {
    return core.kept();
  }

  /** Returns why the disk refuses writes, usually because it is full; null if it accepts them. */
  public @Nullable StoreException shortage() {
    return core.shortage();
  }

  /** Returns the number of remote changes that are applied but not yet on disk. */
  public long unwritten() {
    return core.unwritten();
  }

  /** Returns why the store has failed; null if it has not. */
  public @Nullable StoreException failure() {
    return core.failure();
  }

  /**
   * Returns whether the store has {@linkplain #failure failed}, and its disk has accepted a write
   * since. Before that, opening it again would fail too.
   */
  public boolean isReopenable() {
    return core.reopenable().isDone();
  }

  /** Runs an action, which must not wait, as soon as the store {@link #isReopenable}. */
  public void whenReopenable(Runnable action) {
    CompletableFuture<?> _ = core.reopenable().thenRun(action);
  }

  private void run() {
    List<Request> batch = new ArrayList<>();
    while (!isClosed || !requests.isEmpty()) {
      try {
        await(batch);
      } catch (InterruptedException notOurs) {
        continue; // Only the store has this thread, and it never interrupts it.
      }
      // Before the futures complete, so that their waiters see nothing pending.
      pendingBytes.addAndGet(-batch.stream().mapToLong(Request::bytes).sum());
      try {
        turn(batch);
      } catch (RuntimeException | Error bug) {
        StoreException failed = core.fail(bug);
        batch.forEach(request -> request.done().completeExceptionally(failed));
      }
      batch.clear();
    }
  }

  /** Waits for a request, then drains the queue up to the batch size. */
  private void await(List<Request> batch) throws InterruptedException {
    Request first =
        core.isResting() ? requests.take() : requests.poll(REST_MILLIS, TimeUnit.MILLISECONDS);
    if (first == null) {
      return;
    }
    batch.add(first);
    long bytes = first.bytes();
    while (batch.size() < BATCH_REQUESTS && bytes < BATCH_BYTES) {
      Request next = requests.poll();
      if (next == null) {
        return;
      }
      batch.add(next);
      bytes += next.bytes();
    }
  }

  private void turn(List<Request> batch) {
    long now = settings.time().millis();
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    if (!batch.isEmpty()) {
      core.handle(batch, now);
    }
    core.tick(now);
    Checkpoint due = isClosed ? null : core.checkpointIfDue(now);
    if (due != null) {
      write(due);
    }
  }

  /** Writes a checkpoint on a thread of its own. */
  private void write(Checkpoint checkpoint) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("starling-store-checkpoint")
            .unstarted(() -> writeSteps(checkpoint));
    checkpointing = thread;
    thread.start();
  }

  private void writeSteps(Checkpoint checkpoint) {
    try {
      boolean isUnfinished = true;
      while (isUnfinished) {
        if (isClosed) {
          throw new StoreException.Closed();
        }
        isUnfinished = checkpoint.step();
      }
      post(() -> ended(checkpoint, null));
    } catch (IOException | RuntimeException failure) {
      post(() -> ended(checkpoint, failure));
    }
  }

  private void ended(Checkpoint checkpoint, @Nullable Exception failure) {
    checkpointing = null;
    List<CompletableFuture<Void>> waiting = awaitingCheckpoint;
    awaitingCheckpoint = new ArrayList<>();
    if (failure == null) {
      core.finished(checkpoint);
      waiting.forEach(done -> done.complete(null));
    } else {
      core.abandoned(checkpoint, failure);
      waiting.forEach(done -> done.completeExceptionally(failure));
    }
  }

  /**
   * Writes the queued transactions, and unlocks the directory. Later transactions are refused.
   *
   * @throws IOException if a file cannot be closed; all acknowledged data is still on disk
   */
  @Override
  public void close() throws IOException {
    if (isClosed) {
      return;
    }
    isClosed = true;
    post(() -> {});
    join(writer);
    Thread thread = checkpointing;
    if (thread != null) {
      join(thread);
    }
    // Handle the work that arrived after the writer thread exited.
    tasks.forEach(Runnable::run);
    requests.forEach(request -> request.done().completeExceptionally(new StoreException.Closed()));
    try (disk;
        core) {
      LOG.debug("store closed");
    }
  }

  private static void join(Thread thread) {
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException later) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
