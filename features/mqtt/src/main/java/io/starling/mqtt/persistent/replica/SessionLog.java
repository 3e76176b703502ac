package io.starling.mqtt.persistent.replica;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.store.disk.DamagedException;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session table on this node's disk, as a journal of batches. Each batch is one entry, so it is
 * atomic. The contents of its messages are the entries just before it.
 *
 * <p>A checkpoint copies the sessions and the queued messages to the end of the journal, one page
 * at a time between other writes. The segments before its start are then deleted.
 */
final class SessionLog {

  private static final Logger LOG = LoggerFactory.getLogger(SessionLog.class);

  private static final long CACHE_BYTES = 8 << 20;

  /** A queue's messages are scattered over the journal. */
  private static final int READ_BYTES = 2 << 10;

  private final Environment environment;
  private final SessionTable table;
  private final long slackBytes;
  private final List<Batch> unwritten = new ArrayList<>();
  private final Queue<StoredMessage> cached = new ArrayDeque<>();

  /** Wait for the end of a requested checkpoint. */
  private final List<Runnable> purges = new ArrayList<>();

  private long blanked;
  private long cachedBytes;
  private @Nullable Journal journal;
  private @Nullable JournalReader reader;
  private @Nullable Snapshot checkpoint;
  private long checkpointStart;
  private long checkpointEnd;
  private long trimmedTo;

  /** The last entry that a requested checkpoint must remove from the journal. */
  private long obsoleteThrough = -1;

  /** Creates a log that starts a checkpoint at twice the live data plus {@code slackBytes}. */
  SessionLog(Environment environment, SessionTable table, long slackBytes) {
    this.environment = environment;
    this.table = table;
    this.slackBytes = slackBytes;
  }

  /** Fills the table from the disk, and returns null if nothing is missing. */
  Replay.@Nullable Gap replay() throws IOException {
    return environment.hasJournal() ? new Replay(journal(), table).run() : null;
  }

  // Writing.

  /** Queues a batch that the table has applied. */
  void add(Batch batch) {
    unwritten.add(batch);
  }

  /**
   * Queues another node's copy of a content that is damaged or absent here.
   *
   * @param queue the id of a mailbox that probably contains the message
   */
  void restore(StoredMessage message, Content content, long queue) {
    Mailbox mailbox =
        message.isAbsent() && message.isQueued()
            ? table.findQueue(queue, message.origin(), message.sequence())
            : null;
    long[] targets = mailbox == null ? new long[0] : new long[] {mailbox.id()};
    message.setContent(content);
    table.markPresent(message);
    add(
        new Batch(
            List.of(new Change.Enqueue(message, targets)),
            VersionVector.EMPTY,
            VersionVector.EMPTY));
  }

  /** Keeps an absent content in memory, at least until the next {@link #sync}. */
  void cache(StoredMessage message, Content content) {
    message.setContent(content);
    keepInCache(message);
  }

  /** Writes the queued batches with one sync. After an exception, they are still queued. */
  void sync() throws IOException {
    if (!unwritten.isEmpty()) {
      unwritten.forEach(batch -> batch.messages().forEach(this::blankIfErased));
      append(journal(), unwritten, EntryKind.BATCH, environment.latestMillis());
      unwritten.forEach(batch -> batch.messages().forEach(this::keepInCache));
      unwritten.clear();
    }
    // A backup takes a fetched content in a later turn, however large that content is.
    while (cachedBytes > CACHE_BYTES && (cached.size() > 1 || !cached.element().isAbsent())) {
      evict();
    }
  }

  /** Appends batches with the contents of their messages, which must be in memory. */
  static void append(Journal to, List<Batch> batches, EntryKind kind, long millis)
      throws IOException {
    long first = to.last() + 1;
    List<JournalEntry> entries = new ArrayList<>();
    ByteBuf scratch = Unpooled.buffer();
    for (Batch batch : batches) {
      for (StoredMessage message : batch.messages()) {
        Content content = Objects.requireNonNull(message.content());
        long id = EntryKind.CONTENT.idOf(first + entries.size());
        entries.add(
            new JournalEntry(
                id, millis, Fields.encode(scratch, out -> ContentCodec.write(out, content))));
      }
      int format = batch.omitsContents() ? EntryKind.PARTIAL_FORMAT : EntryKind.FORMAT;
      byte[] changes =
          Fields.encode(scratch, out -> BatchCodec.write(out.writeByte(format), batch));
      entries.add(new JournalEntry(kind.idOf(first + entries.size()), millis, changes));
    }
    to.append(entries);
    long number = first;
    for (Batch batch : batches) {
      for (StoredMessage message : batch.messages()) {
        message.setEntry(number++);
      }
      number++;
    }
  }

  /** Writes one page of a checkpoint if one is due, and returns whether more pages follow. */
  boolean compact(Snapshot.Loader loader) throws IOException {
    Journal open = journal;
    if (open == null) {
      return false;
    }
    long live = table.total().bytes() - table.absentBytes() + table.total().memory();
    boolean isLarge = open.last() > checkpointEnd && open.bytes() > 2 * live + slackBytes;
    if (checkpoint == null && (isLarge || trimmedTo <= obsoleteThrough)) {
      open.roll();
      checkpointStart = open.last() + 1;
      checkpoint = new Snapshot(table, VersionVector.EMPTY);
    }
    Snapshot running = checkpoint;
    if (running == null) {
      return false;
    }
    checkpoint = null; // If a write fails, the next checkpoint starts from the beginning.
    Batch page = running.next(loader);
    if (page != null) {
      page.messages().forEach(this::blankIfErased);
      append(open, List.of(page), EntryKind.PAGE, environment.latestMillis());
    }
    if (!running.isFinished()) {
      checkpoint = running;
      return page != null;
    }
    byte[] start = ByteBuffer.allocate(Long.BYTES).putLong(checkpointStart).array();
    checkpointEnd =
        open.append(
            List.of(
                new JournalEntry(EntryKind.CHECKPOINT.idOf(0), environment.latestMillis(), start)));
    closeReader();
    open.trimTo(checkpointStart);
    trimmedTo = checkpointStart;
    if (trimmedTo > obsoleteThrough) {
      purges.forEach(Runnable::run);
      purges.clear();
    }
    return false;
  }

  /** Makes {@link #compact} write a checkpoint that starts after all entries so far. */
  void checkpointSoon() {
    obsoleteThrough = journal == null ? -1 : journal.last();
  }

  /**
   * Removes the contents of erased messages from the journal, including those that were delivered.
   *
   * @param then takes the number of queued messages that were erased, at the end of a checkpoint
   */
  void purge(LongConsumer then) {
    long before = blanked;
    cached.forEach(this::blankIfErased);
    if (journal == null) {
      then.accept(blanked - before);
    } else {
      checkpointSoon();
      purges.add(() -> then.accept(blanked - before));
    }
  }

  /** The message keeps its place in its queues, so that their positions stay valid. */
  private void blankIfErased(StoredMessage message) {
    Content content = message.content();
    if (content != null && !content.isBlank() && environment.isErased(message, content)) {
      message.setContent(content.erased());
      blanked += message.isQueued() ? 1 : 0;
    }
  }

  // Reading.

  /**
   * Puts a queued message's content in memory, at least until the next {@link #sync}.
   *
   * @return false if the content is damaged
   * @throws UncheckedIOException if the disk fails in another way
   */
  boolean load(StoredMessage message) {
    if (message.content() != null || message.isLost()) {
      return !message.isLost();
    }
    try {
      message.setContent(ContentCodec.read(Unpooled.wrappedBuffer(read(message.entry()).bytes())));
    } catch (DamagedException damage) {
      LOG.atError().addKeyValue("error", damage.getMessage()).log("an MQTT message is damaged");
      return false;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    keepInCache(message);
    return true;
  }

  private void keepInCache(StoredMessage message) {
    cached.add(message);
    cachedBytes += message.size();
  }

  private void evict() {
    StoredMessage oldest = cached.remove();
    cachedBytes -= oldest.size();
    oldest.setContent(null);
  }

  /** Frees all cached content. */
  void clearCache() {
    while (!cached.isEmpty()) {
      evict();
    }
  }

  private JournalEntry read(long number) throws IOException {
    if (reader == null) {
      reader = journal().read(number, READ_BYTES);
    }
    reader.seek(number);
    List<JournalEntry> found = reader.next(1);
    if (found.isEmpty()) {
      throw new DamagedException("the session journal", 0, "entry " + number + " is missing");
    }
    return found.getFirst();
  }

  private Journal journal() throws IOException {
    if (journal == null) {
      journal = environment.openJournal();
    }
    return journal;
  }

  private void closeReader() throws IOException {
    if (reader != null) {
      reader.close();
      reader = null;
    }
  }

  void close() throws IOException {
    closeReader();
    if (journal != null) {
      journal.close();
    }
  }
}
