package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A machine with one log, in a cluster whose links delay, reorder and lose messages. */
final class SimulatedNode {

  static final int REPAIR_RATE = 1 << 20;

  /** The additional delay of a message between zones. */
  static final long ZONE_MILLIS = 75;

  /** The same delay for the zone {@code c}, which is central. */
  static final long CENTRAL_ZONE_MILLIS = 40;

  private final int tag;
  private final String zone;
  private final List<SimulatedNode> members;
  private final VirtualTime time;
  private LogPolicy policy;
  private final RandomGenerator random;
  private SimulatedFolder folder;
  private @Nullable Process process;
  private long backlogMillis;

  /** Starts a node, and adds it to the members. It has no links yet. */
  SimulatedNode(
      int tag,
      String zone,
      List<SimulatedNode> members,
      VirtualTime time,
      LogPolicy policy,
      RandomGenerator random) {
    this.tag = tag;
    this.zone = zone;
    this.members = members;
    this.time = time;
    this.policy = policy;
    this.random = random;
    this.folder = new SimulatedFolder(random);
    members.add(this);
    start();
  }

  String zone() {
    return zone;
  }

  void setPolicy(LogPolicy next) {
    policy = next;
    log().setPolicy(next);
  }

  boolean isUp() {
    return process != null;
  }

  ReplicatedLog<JournalEntry> log() {
    return process.log;
  }

  /** Returns the id of the last entry that the own sequence had at the start, or 0. */
  long lastOwnId() {
    return isUp() ? process.lastOwnId : 0;
  }

  /** Returns whether a log that is open has an entry. Opens and writes nothing. */
  boolean hasOpen(long id) {
    return isUp() && log().local().open().anyMatch(log -> has(log, id));
  }

  private static boolean has(LocalLog log, long id) {
    try {
      return log.isUsable() && log.has(log.numberOf(id));
    } catch (IOException | PowerLost _) {
      return false;
    }
  }

  LogHost host() {
    return process.host;
  }

  SimulatedFolder folder() {
    return folder;
  }

  /** Replaces the disk of a node that is down. */
  void replaceDisk(SimulatedFolder other) {
    folder = other;
  }

  void start() {
    if (process == null) {
      process = new Process();
      process.start();
    }
  }

  void stop() {
    process.execute(process.log::close);
    cutPower();
  }

  void cutPower() {
    if (process != null) {
      members.forEach(this::disconnect);
      process = null;
      folder = folder.restart();
    }
  }

  /** Postpones all tasks of a running node. Its links stay open. */
  void freeze(long millis) {
    if (process != null) {
      process.frozenUntil = time.millis() + millis;
    }
  }

  /** Delays the requests to this node from now on. The delay does not count for their timeout. */
  void setBacklog(long millis) {
    backlogMillis = millis;
  }

  void connect(SimulatedNode other) {
    if (other != this && isUp() && other.isUp() && !process.links.containsKey(other)) {
      long roundTrip = 2 * millisTo(other.zone);
      process.links.put(
          other, new StubPeer(other.tag, other.process.id, other.zone, zone, roundTrip));
      other.connect(this);
    }
  }

  void disconnect(SimulatedNode other) {
    if (isUp() && process.links.remove(other) != null) {
      other.disconnect(this);
    }
  }

  private long millisTo(String otherZone) {
    if (otherZone.equals(zone)) {
      return 0;
    }
    return zone.equals("c") || otherZone.equals("c") ? CENTRAL_ZONE_MILLIS : ZONE_MILLIS;
  }

  /** One start of the node. */
  private final class Process implements Executor, LogNetwork {

    private final UUID id = new UUID(random.nextLong(), tag);
    private final Map<SimulatedNode, RemoteNode> links = new LinkedHashMap<>();
    private final LogHost host = new LogHost(time.schedulerOf(this), 1 << 20, REPAIR_RATE);
    private ReplicatedLog<JournalEntry> log;
    private long frozenUntil;
    private long lastOwnId;

    void start() {
      log = PlainEntries.open(host, folder, policy, this);
      lastOwnId = readLastOwnId();
      repeat(1_000, () -> host.tick(List.of(log)));
      repeat(60_000, log::tidy);
    }

    private long readLastOwnId() {
      try {
        LocalLog own = log.local().own();
        JournalEntry last = own.size() == 0 ? null : own.get(own.latest());
        return last == null || LocalLog.isLost(last) ? 0 : last.id();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    private void repeat(long millis, Runnable task) {
      time.after(
          millis,
          () ->
              execute(
                  () -> {
                    repeat(millis, task);
                    task.run();
                  }));
    }

    @Override
    public void execute(Runnable task) {
      try {
        if (time.millis() < frozenUntil) {
          time.after(frozenUntil - time.millis(), () -> execute(task));
        } else if (process == this) {
          task.run();
        }
      } catch (PowerLost _) {
        cutPower();
      }
    }

    @Override
    public boolean isClustered() {
      return true;
    }

    @Override
    public List<RemoteNode> reachable() {
      return List.copyOf(links.values());
    }

    @Override
    public boolean isWhole() {
      return links.size() == members.size() - 1;
    }

    @Override
    public void send(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
      long backlog =
          links.entrySet().stream()
              .filter(open -> open.getValue() == to)
              .mapToLong(open -> open.getKey().backlogMillis)
              .sum();
      if (backlog == 0) {
        request(to, generation, message, answer);
      } else {
        time.after(backlog, () -> request(to, generation, message, answer));
      }
    }

    private void request(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
      CompletableFuture<Long> first = new CompletableFuture<>();
      LongConsumer once =
          last -> {
            if (first.complete(last)) {
              execute(() -> answer.accept(last));
            }
          };
      time.after(links.containsValue(to) ? 2_000 : 0, () -> once.accept(REFUSED));
      LongConsumer reply = last -> carry(to, _ -> once.accept(last));
      carry(
          to,
          receiver ->
              receiver.log.receive("node" + tag, generation, ByteBuffer.wrap(message), reply));
    }

    /** Does something at the other end of a link, unless the link has closed by then. */
    private void carry(RemoteNode link, Consumer<Process> arrival) {
      Runnable deliver =
          () ->
              links.entrySet().stream()
                  .filter(open -> open.getValue() == link)
                  .findAny()
                  .ifPresent(open -> arrival.accept(open.getKey().process));
      if (link.zone().equals(zone)) {
        time.soon(deliver);
      } else {
        time.after(millisTo(link.zone()), () -> time.soon(deliver));
      }
    }
  }
}
