package io.starling.router.diagnostics;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Observer;
import io.starling.router.port.Passage;
import io.starling.router.port.Reservation;
import io.starling.router.realm.ReservedUris;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes down the messages that an administrator wants to see. They are fetched every moment; when
 * nobody does that any more, it ends by itself.
 *
 * <p>Threads: safe for all, but for the timer, which belongs to the loop that has begun it.
 */
final class Trace extends Timer implements Observer {

  /** Longer payloads are told by their size, so that a trace stays small. */
  static final int PAYLOAD_MAX = 2 << 10;

  /** The memory of a line without its URI and payload, in bytes. */
  private static final long LINE_BYTES = 1 << 10;

  private static final long PATIENCE = TimeUnit.SECONDS.toNanos(5);

  /**
   * What was taken down since the last time.
   *
   * @param leftOut for how many more there was no room
   */
  record Lines(List<Map<String, @Nullable Object>> lines, long leftOut) {}

  private final String name;
  private final Loop loop;
  private final TraceFilter filter;
  private final boolean hasPayloads;
  private final int linesMax;
  private final @Nullable Uri realm;
  private final Reservation memory;
  private List<Map<String, @Nullable Object>> lines = new ArrayList<>();
  private int unsure;
  private long leftOut;
  private long fetched;

  /**
   * Makes a trace that has seen nothing.
   *
   * @param name tells it from others
   * @param loop keeps its time
   * @param hasPayloads whether it has the arguments of messages
   * @param linesMax how many messages it takes down until it is fetched
   */
  Trace(String name, Loop loop, TraceFilter filter, boolean hasPayloads, int linesMax) {
    this.name = name;
    this.loop = loop;
    this.filter = filter;
    this.hasPayloads = hasPayloads;
    this.linesMax = linesMax;
    this.realm = filter.realmUri();
    this.memory =
        loop.budget()
            .account(realm == null ? MemoryBudget.NO_REALM : realm, MemoryHolder.TRACES)
            .open();
  }

  @Override
  public @Nullable Uri realm() {
    return realm;
  }

  boolean is(String other) {
    return name.equals(other);
  }

  /** Looks on, on the loop that keeps its time. */
  void begin() {
    loop.observers().add(this);
    loop.timers().schedule(this, loop.now() + PATIENCE);
  }

  @Override
  public void saw(Passage passage, long now) {
    if (filter.mayFit(passage)) {
      add(passage, now);
    }
  }

  private synchronized void add(Passage passage, long now) {
    boolean isUnsure = !filter.isOfParty(passage);
    // What may be of others leaves room for what is wanted.
    if (lines.size() == linesMax || (isUnsure && unsure >= linesMax / 2) || !reserve(passage)) {
      leftOut++;
      return;
    }
    Map<String, @Nullable Object> line = Views.of(passage, loop.wallClock().unixMillis(now));
    if (isUnsure) {
      unsure++;
      line.put("unsure", true);
    }
    if (hasPayloads) {
      addPayload(line, passage);
    }
    lines.add(line);
  }

  private boolean reserve(Passage passage) {
    Uri uri = passage.uri();
    long size = LINE_BYTES + (uri == null ? 0 : uri.length()) + (hasPayloads ? PAYLOAD_MAX : 0);
    return memory.tryResize(memory.bytes() + size);
  }

  /** The router itself is told passwords, and answers with tickets: nobody else sees these. */
  private static void addPayload(Map<String, @Nullable Object> line, Passage passage) {
    Payload payload = passage.message().payload();
    long size = ValueSize.of(payload);
    Uri uri = passage.uri();
    if (size > PAYLOAD_MAX || (uri != null && ReservedUris.contain(uri))) {
      line.put("bytes", size);
    } else {
      Payload kept = payload.onHeap();
      line.put("args", EncodedValue.of(kept, Part.ARGS));
      line.put("kwargs", EncodedValue.of(kept, Part.KWARGS));
    }
  }

  /** Returns what was taken down since the last time. */
  synchronized Lines fetch(long now) {
    Lines present = new Lines(lines, leftOut);
    lines = new ArrayList<>();
    memory.resize(0);
    unsure = 0;
    leftOut = 0;
    fetched = now;
    return present;
  }

  /** Ends the trace when it was not fetched for a while. */
  @Override
  public synchronized void expired(long nowNanos) {
    if (nowNanos - fetched < PATIENCE) {
      loop.timers().schedule(this, fetched + PATIENCE);
    } else {
      loop.observers().remove(this);
      memory.close();
    }
  }
}
