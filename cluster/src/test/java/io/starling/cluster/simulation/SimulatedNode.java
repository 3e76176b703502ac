package io.starling.cluster.simulation;

import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A machine with a disk, on which a process runs or not. It is the shell of the program's planes:
 * tells them what happens, and does what they want done.
 */
public final class SimulatedNode {

  /** In which way a process ends. */
  public enum End {
    /** Only the process: what it has written is there, and others learn of it at once. */
    KILLED,
    /** The machine: what was not synced is lost in part, and others hear nothing any more. */
    POWER_LOST,
    /** The machine, and a part of what was on the disk: it comes back as the same node. */
    DISK_DAMAGED,
    /** The machine with its disk: it comes back as another node. */
    DISK_LOST
  }

  /** Who the node was when it started. */
  public record Identity(UUID id, long start, UUID process) {}

  /** The most messages that one input may cause to each other node. */
  private static final int MESSAGES_MAX = 16;

  private final Simulation simulation;
  private final String name;
  private final Program.Maker maker;
  private final Map<String, Object> kept = new HashMap<>();
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  private SimulatedDisk disk;
  private UUID id;
  private long starts;
  private Identity identity;
  private long clockOffsetMillis;
  private List<Channel<?>> channels = List.of();
  private Program program;
  private Processors.Worker worker;
  private boolean running;
  private boolean frozen;
  private long frozenAt;
  private boolean retired;

  SimulatedNode(Simulation simulation, String name, Program.Maker maker) {
    this.simulation = simulation;
    this.name = name;
    this.maker = maker;
    this.disk = new SimulatedDisk(simulation.random());
    this.id = simulation.drawId();
  }

  // What a program may use.

  /** Who the node is: its id is kept on the disk, and it counts its starts there. */
  public Identity identity() {
    return identity;
  }

  public String name() {
    return name;
  }

  /** The disk, as the last life has left it. */
  public SimulatedDisk disk() {
    return disk;
  }

  /** Small immutable values that are on the disk as soon as they are put here. */
  public Map<String, Object> kept() {
    return kept;
  }

  public Simulation simulation() {
    return simulation;
  }

  /** What the node's own clock shows, which may be wrong. */
  public long clockMillis() {
    return 1_800_000_000_000L + simulation.now() / 1_000_000 + clockOffsetMillis;
  }

  /** Has a plane do something of its own; the effects are carried out as for any input. */
  @SuppressWarnings("unchecked") // Who asks knows the plane of that number.
  public <M> void act(int plane, Consumer<Effects<M>> action) {
    input(() -> ((Channel<M>) channels.get(plane)).run(action));
  }

  // Life.

  public boolean isRunning() {
    return running;
  }

  public boolean isFrozen() {
    return frozen;
  }

  public boolean isRetired() {
    return retired;
  }

  public Program program() {
    return program;
  }

  /** Starts the process. */
  public void start() {
    if (running) {
      return;
    }
    running = true;
    worker = simulation.processors().new Worker();
    identity = new Identity(id, ++starts, simulation.drawId());
    simulation.network().started(this);
    program = maker.start(this);
    List<Channel<?>> started = new ArrayList<>();
    for (Plane<?> plane : program.planes()) {
      started.add(new Channel<>(started.size(), plane));
    }
    channels = started;
    started.forEach(channel -> channel.wake(simulation.now()));
  }

  /** Ends the process, and perhaps more. */
  public void end(End how) {
    if (!running) {
      return;
    }
    running = false;
    frozen = false;
    waiting.clear();
    channels = List.of();
    simulation.network().ended(this, how == End.KILLED);
    switch (how) {
      case KILLED -> {}
      case POWER_LOST -> disk = disk.restart();
      case DISK_DAMAGED -> {
        disk = disk.restart();
        damage();
        kept.clear();
      }
      case DISK_LOST -> {
        disk = new SimulatedDisk(simulation.random());
        id = simulation.drawId();
        starts = 0;
        kept.clear();
      }
    }
  }

  /** Changes one bit of one file. */
  private void damage() {
    try {
      List<String> files = disk.list().stream().sorted().toList();
      if (!files.isEmpty()) {
        String file = files.get(simulation.random().nextInt(files.size()));
        long size = disk.open(file).size();
        if (size > 0) {
          disk.flipBit(
              file, simulation.random().nextLong(size), simulation.random().nextInt(Byte.SIZE));
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Ends the process for good. */
  public void retire(End how) {
    retired = true;
    end(how);
  }

  /** The data directory becomes a copy of another node's, and so does the identity. */
  public void copy(SimulatedNode other) {
    id = other.id;
    starts = other.starts;
    kept.clear();
    kept.putAll(other.kept);
  }

  /** Brings back what was kept at an earlier time, as who restores a backup does. */
  public void restore(Map<String, Object> backup, long startsThen) {
    starts = startsThen;
    kept.clear();
    kept.putAll(backup);
  }

  public long starts() {
    return starts;
  }

  /** Stops the process for a while; what comes meanwhile waits. */
  public void freeze(Duration time) {
    if (running && !frozen) {
      frozen = true;
      frozenAt = simulation.now();
      Identity then = identity;
      simulation.after(
          time.toNanos(),
          () -> {
            if (identity.equals(then)) {
              thaw();
            }
          });
    }
  }

  void thaw() {
    if (frozen) {
      frozen = false;
      simulation.network().thawed(this, simulation.now() - frozenAt);
    }
    while (running && !waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  /** Sets the clock wrong, or right again with 0. */
  public void setClock(long offsetMillis) {
    clockOffsetMillis = offsetMillis;
  }

  // What the network tells.

  void linked(UUID node) {
    input(() -> channels.forEach(channel -> channel.linked(node)));
  }

  void unlinked(UUID node) {
    input(() -> channels.forEach(channel -> channel.unlinked(node)));
  }

  void received(UUID from, int plane, Object message) {
    input(() -> channels.get(plane).received(from, message));
  }

  /** Runs an action when the process has spent some CPU time on it, unless it ends before. */
  void work(long nanos, Runnable what) {
    if (!simulation.processors().isLimited()) {
      input(what);
    } else if (running) {
      Identity then = identity;
      worker.submit(
          nanos,
          () -> {
            if (identity.equals(then)) {
              input(what);
            }
          });
    }
  }

  /** Keeps the process busy for some CPU time. */
  public void burn(Duration time) {
    work(time.toNanos(), () -> {});
  }

  /** Adds CPU time to the action that is running. */
  void charge(long nanos) {
    worker.charge(nanos);
  }

  void input(Runnable what) {
    if (frozen) {
      waiting.add(what);
    } else if (running) {
      what.run();
    }
  }

  /** A plane, with its alarm and its part of each link. */
  private final class Channel<M> implements Effects<M> {

    private final int number;
    private final Plane<M> plane;
    private final Map<UUID, Integer> sent = new HashMap<>();
    private long alarm = Long.MAX_VALUE;

    Channel(int number, Plane<M> plane) {
      this.number = number;
      this.plane = plane;
    }

    void run(Consumer<Effects<M>> input) {
      sent.clear();
      simulation.trace(number);
      input.accept(this);
      program.settled();
    }

    void linked(UUID node) {
      run(out -> plane.linked(node, simulation.now(), out));
    }

    void unlinked(UUID node) {
      run(out -> plane.unlinked(node, simulation.now(), out));
    }

    @SuppressWarnings("unchecked") // The same place in another node's list is the same plane.
    void received(UUID from, Object message) {
      run(out -> plane.received(from, (M) message, simulation.now(), out));
    }

    @Override
    public void send(UUID node, M message) {
      if (sent.merge(node, 1, Integer::sum) > MESSAGES_MAX) {
        throw new AssertionError(name + " sends too much at once: " + message);
      }
      simulation.network().send(SimulatedNode.this, node, number, message);
    }

    @Override
    public void wake(long at) {
      if (at < alarm) {
        alarm = at;
        simulation.after(Math.max(0, at - simulation.now()), () -> work(0, () -> ring(at)));
      }
    }

    private void ring(long at) {
      if (at == alarm && channels.contains(this)) {
        alarm = Long.MAX_VALUE;
        run(out -> plane.woken(simulation.now(), out));
      }
    }
  }

  @Override
  public String toString() {
    return name + (running ? frozen ? " frozen" : "" : " ended");
  }
}
