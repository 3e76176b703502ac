package io.starling.bench.inprocess;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.bench.Payloads;
import io.starling.events.EventSettings;
import io.starling.events.EventStorage;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Stamps;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.log.JournalKeys;
import io.starling.transport.MemoryNode;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What publications to a topic on disk cost: one publisher has some open, and waits for PUBLISHED
 * of each. Then all are read again, and the heap is measured, which does not grow with the events.
 *
 * <pre>
 *  DurableEvents DIRECTORY [EVENTS OPEN]
 * </pre>
 */
final class DurableEvents {

  private static final Uri TOPIC = Uri.of("com.example.orders");
  private static final int AT_ONCE = 1_000;
  private static final int WARMUP = 200_000;

  /** How many are published before the next figures. */
  private static final int ROUND = 500_000;

  private DurableEvents() {}

  /** Publishes, and sends the next publication when one was answered. */
  private static final class Publisher extends Peer {

    private static final ByteBuf FRAME =
        Frames.of(
            new Publish(
                Frames.WIDEST,
                PublishOptions.DEFAULT.withAcknowledge(true),
                TOPIC,
                Payloads.TEXT.payload()));

    private final long[] sent;
    private final long[] took;
    private final int events;
    private final int open;
    private int next;
    private volatile int answered;

    Publisher(MemoryNode node, int events, int open) {
      super(node);
      this.events = events;
      this.open = open;
      this.sent = new long[events];
      this.took = new long[events];
      listen();
    }

    void begin() {
      channel.eventLoop().execute(() -> publish(Math.min(open, events)));
    }

    private void publish(int more) {
      ByteBuf out = Unpooled.buffer(more * FRAME.readableBytes());
      long now = System.nanoTime();
      for (int i = 0; i < more; i++) {
        sent[next] = now;
        Frames.append(FRAME, ++next, out);
      }
      channel.arrive(out);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this loop writes it.
    public void message(int type, ByteBuf octets, int at, int end) {
      if (type != MessageType.PUBLISHED.code()) {
        throw new IllegalStateException("answered with " + type);
      }
      took[answered] = System.nanoTime() - sent[answered];
      answered = answered + 1;
    }

    @Override
    void received() {
      int more = Math.min(answered + open - next, events - next);
      if (more > 0) {
        channel.eventLoop().execute(() -> publish(more));
      }
    }
  }

  /** Publishes and reads; the directory must be empty. */
  public static void main(String[] arguments) throws Exception {
    int events = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1_000_000;
    int open = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 64;
    HistorySettings history =
        new HistorySettings(
            MatchPolicy.EXACT, TOPIC, 0, 64L << 30, Duration.ZERO, true, 1, MissingCopies.ACCEPT);
    RealmSettings realm = RealmSettings.lenient(MemoryNode.REALM).withHistories(List.of(history));
    try (EventStorage storage =
            new EventStorage(
                Path.of(arguments[0]), EventSettings.DEFAULT, JournalKeys.NONE, Clock.systemUTC());
        MemoryNode node =
            new MemoryNode(1, Limits.DEFAULT, Ports.open(RealmDirectory.of(List.of(realm))))) {
      node.router().keepHistories(storage);
      publish(node, WARMUP, open);
      for (int left = events; left > 0; left -= ROUND) {
        publish(node, Math.min(left, ROUND), open);
      }
      follow(node, WARMUP + events);
      read(storage.open(MemoryNode.REALM, history, new Stamps(RemoteRoutes.NONE)));
    }
  }

  private static void publish(MemoryNode node, int events, int open) {
    Publisher publisher = new Publisher(node, events, open);
    long processor = processorNanos();
    long start = System.nanoTime();
    publisher.begin();
    Peer.await(() -> publisher.answered == events);
    double seconds = (System.nanoTime() - start) / 1e9;
    double micros = (processorNanos() - processor) / 1e3 / events;
    Arrays.sort(publisher.took);
    Report.line(
        "%,d events, %d open: %,.0f/s, %.1f µs of processor time each; p50 %.2f ms, p99 %.2f ms",
        events,
        open,
        events / seconds,
        micros,
        Report.percentile(publisher.took, 0.5) / 1e6,
        Report.percentile(publisher.took, 0.99) / 1e6);
    publisher.channel.cut(); // Its figures take memory.
  }

  private static long processorNanos() {
    return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  /** Reads all as a part of the node does that goes on from a place. */
  private static void follow(MemoryNode node, int events) {
    AtomicInteger taken = new AtomicInteger();
    EventReader reader =
        new EventReader() {
          @Override
          public void begins(Place place) {}

          @Override
          public void take(List<PlacedEvent> some, Runnable proceed) {
            taken.addAndGet(some.size());
            proceed.run();
          }

          @Override
          public void missed(long some) {
            throw new IllegalStateException("missed " + some);
          }

          @Override
          public void waits(String reason) {
            throw new IllegalStateException(reason);
          }
        };
    long start = System.nanoTime();
    try (Following _ =
        node.router()
            .client()
            .follow(MemoryNode.REALM, MatchPolicy.EXACT, TOPIC, new Start.Earliest(), reader)) {
      Peer.await(() -> taken.get() == events);
    }
    Report.line(
        "%,d events followed from the first: %,.0f/s",
        events, events / ((System.nanoTime() - start) / 1e9));
  }

  private static void read(EventHistory history) {
    List<Entry> page = new ArrayList<>();
    long position = 0;
    long count = 0;
    long start = System.nanoTime();
    do {
      long after = position;
      page = history.search(() -> history.after(after, AT_ONCE, 0)).join();
      count += page.size();
      position = page.isEmpty() ? position : page.getLast().position();
    } while (!page.isEmpty());
    System.gc();
    Report.line(
        "%,d events read again: %,.0f/s; heap %,d MB",
        count,
        count / ((System.nanoTime() - start) / 1e9),
        (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20);
  }
}
