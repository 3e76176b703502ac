package io.starling.cluster.durable;

import io.starling.cluster.antientropy.DurableCodec;
import io.starling.cluster.antientropy.DurableMessage;
import io.starling.cluster.antientropy.DurableMessage.Noticed;
import io.starling.cluster.antientropy.DurableMessage.Written;
import io.starling.cluster.antientropy.Progress;
import io.starling.cluster.antientropy.Replica;
import io.starling.cluster.antientropy.Replication;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.port.Alarm;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Correspondent;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.store.Cell;
import io.starling.store.Clock;
import io.starling.store.Commit;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.Listener;
import io.starling.store.MerkleTree;
import io.starling.store.Store;
import io.starling.store.Write;
import io.starling.wamp.text.FailureText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link Replication} to a thread, the store and the links.
 *
 * <p>Threads: it has its own thread, because scanning the store takes time. The public methods are
 * safe for all.
 */
public final class Replicator implements Correspondent, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);

  /** The maximum size of a part, not counting its last entry. */
  private static final int PART_BYTES = 256 << 10;

  /** Larger transactions are not broadcast. The other nodes fetch them in parts. */
  private static final int WRITTEN_BYTES_MAX = 256 << 10;

  /** How long an administrator waits for confirmations. A dead node's link ends sooner. */
  private static final long PATIENCE_MILLIS = 5000;

  private final Store store;
  private final ScheduledThreadPoolExecutor thread;
  private final Replication replication;
  private final Listener listener = this::committed;
  private final Map<UUID, Line> lines = new HashMap<>();
  private final Outbox outbox;
  private final NoticeBatches noticeBatches = new NoticeBatches(System.nanoTime());
  private final Alarm noticeAlarm;
  private final Acknowledgements acknowledgements;
  private final LongAdder changesSent = new LongAdder();
  private final LongAdder bytesSent = new LongAdder();
  private final LongAdder learned = new LongAdder();
  private volatile Consumer<byte[]> notices = notice -> {};
  private volatile Supplier<Set<UUID>> others = Set::of;
  private volatile Set<UUID> caughtUp = Set.of();
  private volatile boolean isCatchingUp;
  private volatile Map<UUID, Progress> progress = Map.of();
  private boolean isPublishQueued;

  /** Starts to replicate a store, which must be set up to {@linkplain Store#isShared share}. */
  public Replicator(Store store) {
    this.store = store;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> Thread.ofPlatform().daemon().name("starling-replication").unstarted(task),
            new ThreadPoolExecutor.DiscardPolicy()); // After the close.
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    this.outbox = new Outbox();
    this.noticeAlarm = new Alarm("store-replication", thread, this::sendNotices);
    this.replication = new Replication(store.self(), new StoreReplica(), System.nanoTime());
    this.acknowledgements = new Acknowledgements(replication.gossip());
    run(this::woken);
    store.listen(listener);
  }

  private void woken(Effects<DurableMessage> out) {
    replication.woken(System.nanoTime(), out);
  }

  private void committed(Commit commit) {
    List<Write> shared = commit.writes().stream().filter(store::isShared).toList();
    if (!shared.isEmpty()) {
      run(out -> replication.written(shared, System.nanoTime(), out));
    }
  }

  private void run(Consumer<Effects<DurableMessage>> input) {
    thread.execute(() -> carryOut(input));
  }

  private void carryOut(Consumer<Effects<DurableMessage>> input) {
    try {
      input.accept(outbox);
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).log("replication failed because of an internal error");
    }
    publishSoon();
  }

  private void publishSoon() {
    if (!isPublishQueued) {
      isPublishQueued = true;
      thread.execute(this::publish);
    }
  }

  /** Updates what other threads read. This visits all nodes, so a burst of inputs does it once. */
  private void publish() {
    isPublishQueued = false;
    try {
      progress = replication.gossip().progress();
      caughtUp =
          lines.keySet().stream()
              .filter(replication.gossip()::hasCaughtUpWith)
              .collect(Collectors.toUnmodifiableSet());
      isCatchingUp = replication.isCatchingUp();
      acknowledgements.settle(); // Last, so that a waiter sees the updates above.
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).log("replication failed because of an internal error");
    }
  }

  // Links.

  @Override
  public void linked(UUID node, Line line) {
    run(
        out -> {
          if (lines.put(node, line) != null) {
            replication.unlinked(node, System.nanoTime(), out);
          }
          replication.linked(node, System.nanoTime(), out);
        });
  }

  @Override
  public void unlinked(UUID node, Line line) {
    run(
        out -> {
          if (lines.remove(node, line)) {
            replication.unlinked(node, System.nanoTime(), out);
          }
        });
  }

  @Override
  public void received(UUID node, byte[] bytes) {
    if (DurableCodec.isNotice(bytes) && DurableCodec.read(bytes) instanceof Noticed notice) {
      notices.accept(notice.content().bytes()); // Waking the thread would cost more than this.
      return;
    }
    run(
        out -> {
          Line line = lines.get(node);
          try {
            DurableMessage message = DurableCodec.read(bytes);
            if (message != null) {
              replication.received(node, message, System.nanoTime(), out);
            }
          } catch (WireViolation wrong) {
            if (line != null) {
              line.fail(wrong.text());
            }
          }
        });
  }

  @Override
  public boolean hasCaughtUpWith(UUID node) {
    return caughtUp.contains(node);
  }

  @Override
  public boolean isCatchingUp() {
    return isCatchingUp;
  }

  @Override
  public long learned() {
    return learned.sum();
  }

  @Override
  public long behind(UUID node) {
    Progress theirs = progress.get(node);
    return theirs == null ? -1 : theirs.behind(store.view().sharedClock());
  }

  @Override
  public long count(ClusterCounter counter) {
    return switch (counter) {
      case CHANGES_SENT -> changesSent.sum();
      case REPLICATION_BYTES_SENT -> bytesSent.sum();
      default -> 0;
    };
  }

  /** Broadcasts a notice that is not stored, so a node without a link never gets it. */
  public void notice(byte[] content) {
    Noticed noticed = new Noticed(Octets.of(content));
    run(out -> lines.keySet().forEach(node -> out.send(node, noticed)));
  }

  /** Like {@link #notice}, but within a second. A later {@link #notice} can overtake it. */
  public void noticeSoon(byte[] content) {
    byte[] encoded = DurableCodec.write(new Noticed(Octets.of(content)));
    thread.execute(
        () -> {
          if (noticeBatches.add(encoded, System.nanoTime())) {
            sendNotices();
          } else {
            noticeAlarm.set(noticeBatches.pauseEnd());
          }
        });
  }

  private void sendNotices() {
    List<byte[]> batch = noticeBatches.take(lines.size(), System.nanoTime());
    if (!batch.isEmpty()) {
      lines.values().forEach(line -> line.send(batch));
      bytesSent.add(lines.size() * batch.stream().mapToLong(notice -> notice.length).sum());
    }
  }

  /** Sets the listener for other nodes' notices. It runs on the cluster's thread. */
  public void onNotice(Consumer<byte[]> listener) {
    notices = listener;
  }

  /** Sets the source of the other members. A tombstone is dropped once all have seen it. */
  public void amongMembers(Supplier<Set<UUID>> all) {
    others = all;
  }

  /**
   * Waits until enough nodes have this node's writes on disk.
   *
   * @param nodes how many, this one included
   * @return false after five seconds, or at once if too few nodes are linked
   */
  public boolean awaitHolders(int nodes) {
    if (nodes <= 1) {
      return true;
    }
    long written = store.view().clock().head(store.self());
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    run(_ -> acknowledgements.await(written, nodes - 1, held));
    return held.completeOnTimeout(false, PATIENCE_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  /** Performs the replication's sends and wake-ups. */
  private final class Outbox implements Effects<DurableMessage> {

    private @Nullable DurableMessage last;
    private byte[] encoded = new byte[0];
    private final Alarm alarm =
        new Alarm(
            "store-replication",
            thread,
            () -> {
              publishSoon();
              woken(this);
            });

    @Override
    @SuppressWarnings("ReferenceEquality") // At worst, an equal message is encoded again.
    public void send(UUID node, DurableMessage message) {
      Line line = lines.get(node);
      if (line == null || (message instanceof Written(List<Write> writes) && isLong(writes))) {
        return;
      }
      if (message != last) { // A broadcast is encoded only once.
        last = message;
        encoded = DurableCodec.write(message);
      }
      boolean canWait = message instanceof Written;
      if (!canWait || (line.isWritable() && encoded.length <= WRITTEN_BYTES_MAX)) {
        line.send(List.of(encoded));
        bytesSent.add(encoded.length);
        changesSent.add(message instanceof Written(List<Write> writes) ? writes.size() : 0);
      }
    }

    /** Detects oversized writes without encoding them, which would double their memory. */
    private static boolean isLong(List<Write> writes) {
      long bytes = 0;
      for (Write write : writes) {
        if (write instanceof Write.OfCell(Key key, _, Cell cell)) {
          bytes += key.id().length() + cell.length();
        }
        if (bytes > WRITTEN_BYTES_MAX) {
          return true;
        }
      }
      return false;
    }

    @Override
    public void wake(long at) {
      alarm.set(at);
    }
  }

  /** The store of this node. */
  private final class StoreReplica implements Replica {

    @Override
    public Clock clock() {
      return store.view().sharedClock();
    }

    @Override
    public Clock kept() {
      return store.kept();
    }

    @Override
    public Delta missing(Clock seen, @Nullable Key after) {
      return store.missing(seen, after, PART_BYTES);
    }

    @Override
    public void apply(List<Write> writes) {
      CompletableFuture<Long> _ =
          store
              .apply(writes)
              .whenComplete(
                  (done, refused) -> {
                    if (refused != null) {
                      LOG.debug("a change from another node must be sent again", refused);
                    }
                  });
    }

    @Override
    public MerkleTree contents() {
      return store.contents();
    }

    @Override
    public void heal(List<Write> theirs, boolean areRight) {
      CompletableFuture<Long> _ = store.heal(theirs, areRight);
    }

    @Override
    public Set<UUID> others() {
      return others.get();
    }

    @Override
    public Clock agreed() {
      return store.view().settled();
    }

    @Override
    public void settle(Clock all) {
      again(store.settle(all));
    }

    @Override
    public void renew(Clock theirs, Clock forgotten) {
      merged(store.renew(theirs, forgotten));
    }

    @Override
    public void adopt() {
      again(store.adopt());
    }

    /** Makes the replication retry if the disk write fails. */
    private void again(CompletableFuture<Long> work) {
      CompletableFuture<Long> _ =
          work.whenComplete(
              (done, refused) -> {
                if (refused != null) {
                  run(_ -> replication.refused());
                }
              });
    }

    @Override
    public void merge(Delta part, boolean replaces, Clock complete) {
      learned.add(part.writes().size());
      merged(replaces ? store.replace(part, complete) : store.merge(part, complete));
    }

    private void merged(CompletableFuture<Long> work) {
      CompletableFuture<Long> _ =
          work.whenComplete(
              (done, refused) -> {
                if (refused != null) {
                  LOG.atWarn()
                      .addKeyValue("error", FailureText.of(refused))
                      .log("data from another node could not be saved; requesting it again");
                }
                run(out -> replication.merged(refused == null, System.nanoTime(), out));
              });
    }
  }

  /** Ends the replication; the store stays open. */
  @Override
  public void close() {
    store.unlisten(listener);
    thread.shutdown();
  }
}
