package io.starling.cluster.relay;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.relay.Parcel.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;

/**
 * Holds the {@linkplain OnDemandLink links} of one node, and forwards parcels between them.
 *
 * <p>The sender chooses a parcel's path, so nodes that disagree about the members cannot create a
 * loop. All parcels for the same next node share one message. A message to all nodes therefore
 * crosses each edge of the sender's shortest-path tree once.
 *
 * @param <M> a control message
 */
public final class Relay<M> {

  /** The maximum number of parcels in one message. */
  public static final int BATCH_MAX = 256;

  /** The maximum number of parcels that wait for one node. Their senders repeat dropped ones. */
  private static final int QUEUE_MAX = 16 * BATCH_MAX;

  private static final long PAUSE_PER_LINK = Duration.ofMillis(1).toNanos() / 8;
  private static final long PAUSE_MAX = Duration.ofMillis(20).toNanos();

  /**
   * The settings of all links.
   *
   * @param idleTicks how long connections stay open without use
   * @param timeoutTicks how long connections may take to open or close
   * @param size returns the bytes of a message
   */
  public record Settings<M>(int idleTicks, int timeoutTicks, ToIntFunction<M> size) {

    /** Converts times to ticks of {@link Liveness#interval}. */
    public static <M> Settings<M> of(
        Duration silence, Duration idle, Duration handshake, ToIntFunction<M> size) {
      long tick = Liveness.interval(silence);
      long timeout = 2 * Math.max(handshake.toNanos(), silence.toNanos()); // Allows one retry.
      return new Settings<>(
          (int) Math.ceilDiv(idle.toNanos(), tick), (int) Math.ceilDiv(timeout, tick), size);
    }
  }

  private final UUID self;
  private final Settings<M> settings;
  private final RingMonitor monitor;
  private final Runnable flushSoon;
  private final IntConsumer dropped;
  private final Map<UUID, OnDemandLink<M>> links = new HashMap<>();
  private final Map<OnDemandLink<M>, List<Parcel<M>>> queues = new LinkedHashMap<>();

  /** The links that need ticks. A closed link with nothing in flight costs no time. */
  private final List<OnDemandLink<M>> active = new ArrayList<>();

  private boolean isFlushRequested;

  /**
   * Starts without links.
   *
   * @param monitor knows the neighbours, and the paths to all other nodes
   * @param flushSoon schedules {@link #flush}, at least {@link #pauseNanos} after the last one
   * @param dropped counts the parcels that cannot be forwarded
   */
  public Relay(
      UUID self,
      Settings<M> settings,
      RingMonitor monitor,
      Runnable flushSoon,
      IntConsumer dropped) {
    this.self = self;
    this.settings = settings;
    this.monitor = monitor;
    this.flushSoon = flushSoon;
    this.dropped = dropped;
  }

  /** Adds a link that has come up with open connections. */
  public OnDemandLink<M> add(OnDemandLink.Id id, Liveness liveness, Transport<M> transport) {
    OnDemandLink<M> link = new OnDemandLink<>(this, id, liveness, transport);
    links.put(id.peer(), link);
    activate(link);
    return link;
  }

  void remove(OnDemandLink<M> link) {
    links.remove(link.id().peer(), link);
    List<Parcel<M>> queue = queues.remove(link);
    if (queue != null) {
      dropped.accept(queue.size());
    }
  }

  /** Opens, closes and repeats what is due. Call it after each {@link RingMonitor#tick}. */
  public void tick() {
    for (OnDemandLink<M> link : List.copyOf(active)) {
      link.tick(monitor.isNeighbour(link.id().peer()));
    }
    active.removeIf(OnDemandLink::deactivateIfIdle);
    if (active.size() < links.size()) {
      openNeighbours();
    }
  }

  private void openNeighbours() {
    for (UUID neighbour : monitor.neighbours()) {
      OnDemandLink<M> link = links.get(neighbour);
      if (link != null) {
        link.use();
      }
    }
  }

  /** Handles parcels that a connected node has sent. */
  public void receive(List<Parcel<M>> parcels, long now) {
    for (Parcel<M> parcel : parcels) {
      if (parcel.path().getLast().equals(self)) {
        deliver(parcel, now);
      } else {
        forward(parcel);
      }
    }
  }

  private void deliver(Parcel<M> parcel, long now) {
    OnDemandLink<M> link = links.get(parcel.path().getFirst());
    if (link != null && link.id().number() == parcel.link()) {
      link.receive(parcel, now);
    } else if (parcel.kind() != Kind.RESET) {
      forward(new Parcel<>(Kind.RESET, parcel.link(), parcel.path().reversed(), 0, 0, null));
    }
  }

  void forward(Parcel<M> parcel) {
    int position = parcel.path().indexOf(self);
    OnDemandLink<M> next = position < 0 ? null : links.get(parcel.path().get(position + 1));
    List<Parcel<M>> queue =
        next == null ? null : queues.computeIfAbsent(next, _ -> new ArrayList<>());
    if (queue != null && queue.size() < QUEUE_MAX) {
      queue.add(parcel);
      requestFlush();
    } else {
      dropped.accept(1);
    }
  }

  void requestFlush() {
    if (!isFlushRequested && !queues.isEmpty()) {
      isFlushRequested = true;
      flushSoon.run();
    }
  }

  /** Returns the pause between two flushes, which lets a busy, large cluster fill its batches. */
  public long pauseNanos() {
    return Math.min(links.size() * PAUSE_PER_LINK, PAUSE_MAX);
  }

  /** Sends the queued parcels. Those for a link without connections wait until it opens. */
  public void flush() {
    isFlushRequested = false;
    for (OnDemandLink<M> link : List.copyOf(queues.keySet())) {
      link.use();
      List<Parcel<M>> queue = link.isConnected() ? queues.remove(link) : null;
      if (queue != null) {
        write(link, queue);
      }
    }
  }

  private void write(OnDemandLink<M> link, List<Parcel<M>> parcels) {
    int written = 0;
    while (written < parcels.size() && link.isWritable()) {
      int end = Math.min(written + BATCH_MAX, parcels.size());
      link.transport().writeParcels(parcels.subList(written, end));
      written = end;
    }
    dropped.accept(parcels.size() - written);
  }

  void activate(OnDemandLink<M> link) {
    if (link.activate()) {
      active.add(link);
    }
  }

  void stateChanged(OnDemandLink<M> link) {
    activate(link);
    monitor.watch(link.id().peer());
  }

  void probe(OnDemandLink<M> link, long now) {
    monitor.probe(link.id().peer(), now);
  }

  int allowanceTicks() {
    return monitor.allowanceTicks();
  }

  List<UUID> pathTo(UUID node) {
    return monitor.pathTo(node);
  }

  UUID self() {
    return self;
  }

  Settings<M> settings() {
    return settings;
  }
}
