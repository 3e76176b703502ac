package io.starling.postgres;

import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.job.Job;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.postgres.Ownership.Access;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the rows of one table into its realm. A row is deleted only after the router has
 * acknowledged it, so a failure at any point repeats at most one batch. The relay of a paused
 * outbox only reserves the table.
 *
 * <p>Threads: safe for all. It runs on its own virtual thread.
 */
final class Relay implements Job {

  private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(5));
  private static final Duration COUNT_PERIOD = TableLease.RENEWAL;
  private static final Duration STOP_MAX = Duration.ofSeconds(3);

  /** An outbox's totals on this node. They outlive edits and pauses. */
  static final class Totals {
    final LongAdder published = new LongAdder();
    final SupersededRows superseded = new SupersededRows();
    final LongAdder setAside = new LongAdder();
    volatile boolean hasRead;
  }

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final Messaging messaging;
  private final Databases databases;
  private final Document<OutboxKeys> document;
  private final DocumentStore<OutboxKeys> documents;
  private final Totals totals;
  private final MemoryAccount memory;
  private final Ownership ownership;
  private final RelayConnection connection;
  private final Contact contact;
  private final Thread thread = Thread.ofVirtual().name("starling-postgres").unstarted(this::run);
  private final Backoff.Retries retries = BACKOFF.start(new Random());
  private long nextCount = System.nanoTime();
  private int rowsMax = Batch.ROWS_MAX;

  /** Whether the last transaction owned the table, and found it empty. */
  private boolean isIdle;

  private volatile boolean isStopping;
  private volatile long rowsInLastBatch;
  private volatile String note = "";
  private volatile Table.@Nullable Counts counts;

  Relay(
      ClusterNodes cluster,
      RealmStore realms,
      Messaging messaging,
      Databases databases,
      Document<OutboxKeys> document,
      DocumentStore<OutboxKeys> documents,
      Totals totals) {
    this.cluster = cluster;
    this.realms = realms;
    this.messaging = messaging;
    this.databases = databases;
    this.document = document;
    this.documents = documents;
    this.totals = totals;
    this.ownership =
        new Ownership(
            new StoredRole(
                cluster,
                realms.secrets(),
                document,
                this::isWanted,
                () -> !totals.hasRead && cluster.versions().known().isEmpty()),
            TableName.of(document.content().table()),
            databases.pollInterval(document.content()),
            System::nanoTime);
    this.connection = new RelayConnection(databases, document.content());
    this.contact =
        Contact.continuous(
            "the database or the router",
            databases.pollInterval(document.content()),
            System::nanoTime);
    this.memory = messaging.budget().account(document.realm(), MemoryHolder.BRIDGES);
  }

  void start() {
    thread.start();
  }

  /** Returns null until the first attempt has ended, or is overdue. */
  @Nullable Status status() {
    Evidence evidence =
        new Evidence().paused(document.isPaused()).partner(contact).items(rowsInLastBatch);
    if (connection.isOverdue()) {
      evidence.obstacle(
          "the database has not answered for "
              + AnswerTimer.PATIENCE.toSeconds()
              + " s; check the server, the network and locks on the table");
    }
    Status status = evidence.note(note).statusOf(Outboxes.subject(document));
    return status.detail().equals(Status.CONNECTING) ? null : status;
  }

  /** Returns null while the table cannot be counted. */
  Table.@Nullable Counts counts() {
    return connection.isOverdue() ? null : counts;
  }

  /** A relay can outlive its realm by a moment, and must not publish into its successor. */
  @SuppressWarnings("ReferenceEquality") // The successor's document can be equal.
  private boolean isWanted() {
    return !isStopping && document == documents.find(document.realm(), document.id());
  }

  private void run() {
    while (isWanted()) {
      try {
        if (document.isPaused()) {
          reserveTable();
        } else {
          readTable();
        }
      } catch (IOException e) {
        pause(blocked(String.valueOf(e.getMessage())));
      } catch (RuntimeException | Error bug) {
        LOG.atError()
            .addKeyValue("outbox", document.id())
            .setCause(bug)
            .log("an outbox has failed");
        pause(blocked("an internal error has occurred; see the node's log"));
      } catch (InterruptedException _) {
        return;
      }
    }
    leaveTable();
  }

  private void readTable() throws IOException, InterruptedException {
    isIdle = false;
    try (connection) {
      ownership.connected(connectAndCount());
      try (RowPublisher publisher =
          new RowPublisher(cluster, realms.directory(), messaging, document)) {
        while (isWanted()) {
          pause(poll(connection.table(), publisher));
        }
      }
    }
  }

  /** Counts before anything else can fail, so that a blocked outbox shows its backlog. */
  private Table connectAndCount() throws IOException {
    try {
      Table table = connection.table();
      counts = table.count();
      return table;
    } catch (IOException e) {
      counts = null;
      throw e;
    }
  }

  private void reserveTable() throws IOException {
    try (Table table = databases.open(document.content())) {
      while (isWanted() && !ownership.reserve(table)) {
        pause(blocked("another process of this cluster has the lease"));
      }
    }
    note = "";
    while (!isStopping) {
      LockSupport.park();
    }
  }

  /** Unless another relay of this cluster follows, the lease is no longer renewed. */
  private void leaveTable() {
    Document<OutboxKeys> next = documents.find(document.realm(), document.id());
    boolean isPaused = next != null && next.isPaused();
    boolean isLast = next == null || (next.equals(document) && cluster.memberNames().size() == 1);
    if (isPaused ? !document.isPaused() : isLast) {
      try (Table table = databases.open(document.content())) {
        if (isPaused) {
          ownership.reserve(table); // The node may stop before the next relay starts.
        } else {
          ownership.release(table);
        }
      } catch (IOException e) {
        LOG.atDebug()
            .addKeyValue("outbox", document.id())
            .addKeyValue("error", e.getMessage())
            .log("the lease on an outbox table is left to expire");
      }
    }
  }

  private void pause(Duration time) {
    if (!isStopping) {
      LockSupport.parkNanos(time.toNanos());
    }
  }

  /** Moves at most one batch, and returns the pause before the next poll. */
  private Duration poll(Table table, RowPublisher publisher)
      throws IOException, InterruptedException {
    publisher.verify();
    long start = System.nanoTime();
    if (isIdle && !table.mayHaveRows()) {
      Duration pause = idlePause(start);
      if (System.nanoTime() - nextCount >= 0) {
        confirmIdle(table);
      }
      contact.succeeded();
      return pause;
    }
    isIdle = false;
    return switch (ownership.check(table)) {
      case Access.Granted _ -> isWanted() ? moveRows(table, publisher) : Duration.ZERO;
      case Access.Undecided _ -> {
        table.commit();
        polled(0);
        yield databases.pollInterval(document.content());
      }
      case Access.Refused(String reason) -> {
        countAndCommit(table);
        yield blocked(reason);
      }
    };
  }

  /** Counts the rows and renews the lease, in one transaction. */
  private void confirmIdle(Table table) throws IOException {
    counts = table.count();
    isIdle = ownership.check(table) instanceof Access.Granted;
    table.commit();
    nextCount = System.nanoTime() + COUNT_PERIOD.toNanos();
    polled(0);
  }

  /** Dead rows that cannot be vacuumed make even an empty table slow to search. */
  private Duration idlePause(long searchStart) {
    return databases.pollInterval(document.content()).plusNanos(System.nanoTime() - searchStart);
  }

  private Duration moveRows(Table table, RowPublisher publisher)
      throws IOException, InterruptedException {
    if (!totals.hasRead && !table.owner().isWritable()) {
      LOG.atWarn()
          .addKeyValue("outbox", document.id())
          .log(
              "the outbox table has no lease, so another cluster can take its rows; run the SQL of"
                  + " 'starling postgres schema' again, and grant UPDATE on the owner table");
    }
    totals.hasRead = true;
    if (!table.tryLock()) {
      countAndCommit(table);
      return blocked("another node or outbox is reading the table");
    }
    long start = System.nanoTime();
    Batch batch = new Batch(table.peek(rowsMax), messaging.messageSize(), memory.itemLimit());
    Duration idlePause = idlePause(start);
    if (!batch.ids.isEmpty()) {
      try (Reservation _ = memory.reserve(batch.memory)) {
        publisher.publish(table.read(batch.ids), batch);
      } catch (MemoryRefusal full) {
        batch.refusal = full.text();
      }
    }
    commit(table, batch);
    rowsMax = batch.nextRowsMax(rowsMax);

    if (batch.refusal != null && !batch.hasProgress()) {
      return blocked(batch.refusal);
    }
    retries.reset();
    polled(batch.done.size() + batch.errors.size());
    if (batch.hasProgress()) {
      return batch.refusal == null ? Duration.ZERO : retries.next();
    }
    isIdle = true;
    publisher.caughtUp();
    return idlePause;
  }

  private void commit(Table table, Batch batch) throws IOException {
    table.delete(batch.done);
    table.setAside(batch.errors);
    countAndCommit(table);
    totals.published.add(batch.done.size() - batch.superseded);
    totals.superseded.add(batch.superseded, System.nanoTime());
    totals.setAside.add(batch.errors.size());
  }

  private void countAndCommit(Table table) throws IOException {
    if (System.nanoTime() - nextCount >= 0) {
      counts = table.count();
      nextCount = System.nanoTime() + COUNT_PERIOD.toNanos();
    }
    table.commit();
  }

  private String warnings() {
    return Stream.of(totals.superseded.warning(System.nanoTime()), connection.warning())
        .filter(warning -> !warning.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private Duration blocked(String problem) {
    if (document.isPaused()) {
      note = "the table is not reserved yet: " + problem;
    }
    contact.failed(problem);
    return retries.next();
  }

  private void polled(long movedRows) {
    rowsInLastBatch = movedRows;
    note = warnings();
    contact.succeeded();
  }

  @Override
  public void stop() {
    isStopping = true;
    LockSupport.unpark(thread);
    // The current batch may finish. Interrupting a virtual thread closes its socket.
    CompletableFuture.delayedExecutor(STOP_MAX.toMillis(), TimeUnit.MILLISECONDS)
        .execute(thread::interrupt);
  }

  @Override
  public List<Status> statuses() {
    Status now = status();
    return now == null ? List.of() : List.of(now);
  }

  @Override
  public void awaitEnd() {
    try {
      thread.join(STOP_MAX);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
