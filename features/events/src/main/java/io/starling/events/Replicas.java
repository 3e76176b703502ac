package io.starling.events;

import io.starling.events.Repair.Stretch;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.port.RemoteNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of one history: stores the events that other nodes send, and restores replicas that
 * were lost.
 *
 * <p>Threads: safe for all. Only {@link #handOver} waits.
 */
final class Replicas {

  private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

  /** Is notified of the events that other nodes send. */
  @FunctionalInterface
  interface Listener {

    /**
     * Called after a page was handled.
     *
     * @param last the number of the last event of its sequence that is stored here
     */
    void stored(long last, CopyPage page);
  }

  private final String name;
  private final Incarnation incarnation;
  private final Recording recording;
  private final EventWork work;
  private final EventFiles files;
  private final Copying.Nodes nodes;
  private final Listener listener;
  private final KnownHolders holders = new KnownHolders();
  private final Repair repair;
  private final Scrubbing scrubbing;
  private final ReplicaInbox inbox;

  Replicas(
      String name,
      Incarnation incarnation,
      Recording recording,
      EventWork work,
      EventFiles files,
      Copying.Nodes nodes,
      Listener listener) {
    this.name = name;
    this.incarnation = incarnation;
    this.recording = recording;
    this.work = work;
    this.files = files;
    this.nodes = nodes;
    this.listener = listener;
    this.inbox = new ReplicaInbox(work::write, this::tryToStore);
    this.repair = new Repair(name, nodes, new Logs(), holders, work);
    this.scrubbing = new Scrubbing(name, files, recording, nodes);
  }

  Scrubbing scrubbing() {
    return scrubbing;
  }

  /** Starts a repair if one is due. Called once a second. */
  void check() {
    repair.look();
  }

  /** Returns whether some events have fewer replicas than the settings require. */
  boolean areMissing() {
    return recording.lacksCopies() || repair.lacksCopies();
  }

  /** Stores events of another node; see {@link HistoryStorage#keep}. */
  void keep(String sender, byte[] events, LongConsumer then) {
    long generation = files.generation(); // Read before the mark is checked against it.
    ByteBuffer ours = incarnation.open(events);
    // A node without room still says what it has, or others could not tell what to repair.
    long bytes = ours != null && CopyPage.isRepairQuestion(ours) ? 0 : events.length;
    if (ours == null || work.isLeaving() || (bytes > 0 && !work.takeCopy(bytes))) {
      then.accept(HistoryStorage.REFUSED);
      return;
    }
    CopyPage page;
    try {
      page = CopyPage.read(ours);
    } catch (RuntimeException malformed) {
      work.giveCopy(bytes);
      then.accept(refusal(malformed));
      return;
    }
    inbox.add(
        page,
        generation,
        last -> {
          work.giveCopy(bytes);
          if (last > 0 && !page.isOfRepair()) {
            holders.add(page.sequence(), sender);
          }
          then.accept(work.isLeaving() ? HistoryStorage.REFUSED : last);
        });
  }

  private long tryToStore(CopyPage page, long generation) {
    try {
      return store(page, generation);
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      return refusal(failure);
    }
  }

  private long refusal(Throwable cause) {
    LOG.atWarn()
        .addKeyValue("history", name)
        .addKeyValue("error", cause)
        .log("cannot write replicas of another node's events");
    return HistoryStorage.REFUSED;
  }

  private long store(CopyPage page, long generation) throws IOException {
    if (page.isAboutDamage()) {
      scrubbing.handle(page, generation);
      return 0;
    }
    recording.heard(page);
    long last = files.keep(page, generation, recording.settings());
    listener.stored(last, page);
    return last;
  }

  /** Returns when other nodes have all replicas of the events that are stored here. */
  void handOver() throws IOException {
    recording.stored().join();
    String trouble = recording.trouble();
    if (trouble != null) {
      throw new IOException("queued events cannot be written: " + trouble);
    }
    List<Stretch> stored = new ArrayList<>();
    for (EventLog log : files.all(recording.settings())) {
      stored.add(upTo(log.latest(), log));
    }
    List<RemoteNode> others = nodes.reachable();
    if (others.isEmpty()) {
      if (!nodes.isWhole() && stored.stream().anyMatch(events -> events.first() <= events.last())) {
        throw new IOException("no other node is reachable");
      }
      return; // The last member of a cluster keeps its events.
    }
    int wanted = Math.min(recording.settings().copies(), others.size());
    RepairPass pass = RepairPass.ofHandOver(nodes, others, holders, wanted);
    for (Stretch events : stored) {
      pass.replicate(events);
    }
    pass.requireComplete();
  }

  private Stretch upTo(long last, EventLog log) throws IOException {
    return new Stretch(log, log.firstShown(recording.oldestMillis()), last);
  }

  /** The events that readers can get from this node. */
  private final class Logs implements Repair.Logs {

    @Override
    public int copies() {
      return recording.settings().copies();
    }

    @Override
    public List<Stretch> held() throws IOException {
      List<Stretch> held = new ArrayList<>();
      for (EventLog copy : files.held(recording.settings())) {
        held.add(upTo(copy.latest(), copy));
      }
      return held;
    }

    @Override
    public Stretch own() throws IOException {
      EventLog own = files.own(recording.settings());
      Stretch copied = upTo(recording.copied(own), own);
      recording.replicas().forEach(node -> holders.add(own.sequence(), node.name()));
      return copied;
    }

    @Override
    public boolean hasEnoughHolders() {
      return recording.hasEnoughHolders();
    }
  }
}
