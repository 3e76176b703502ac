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
 * Records the messages that an administrator is tracing. The administrator polls them, and the
 * trace ends when the polling stops.
 *
 * <p>Threads: safe for all, except the timer, which belongs to the loop that started it.
 */
final class Trace extends Timer implements Observer {

  /** Larger payloads are shown only by their size, so that a trace stays small. */
  static final int PAYLOAD_MAX = 2 << 10;

  /** The memory of a line without its URI and payload, in bytes. */
  private static final long LINE_BYTES = 1 << 10;

  private static final long PATIENCE = TimeUnit.SECONDS.toNanos(5);

  /**
   * The lines recorded since the last fetch.
   *
   * @param leftOut how many more were dropped for lack of room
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
   * Creates an empty trace.
   *
   * @param name its identifier
   * @param loop runs its timer
   * @param hasPayloads whether it records the arguments of messages
   * @param linesMax the maximum number of lines between two fetches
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

  /** Starts recording. Call it on the timer's loop. */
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
    // Uncertain matches may fill only half, to leave room for certain ones.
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

  /** Hides payloads of the router's own URIs, because they can contain passwords and tickets. */
  private static void addPayload(Map<String, @Nullable Object> line, Passage passage) {
    Payload payload = passage.message().payload();
    long size = ValueSize.of(payload);
    Uri uri = passage.uri();
    if (size > PAYLOAD_MAX || passage.isWithheld() || (uri != null && ReservedUris.contain(uri))) {
      line.put("bytes", size);
    } else {
      Payload kept = payload.onHeap();
      line.put("args", EncodedValue.of(kept, Part.ARGS));
      line.put("kwargs", EncodedValue.of(kept, Part.KWARGS));
    }
  }

  /** Removes and returns the recorded lines. */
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
