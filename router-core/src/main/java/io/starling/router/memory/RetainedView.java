package io.starling.router.memory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The retained events as one loop has seen them. A changed topic keeps its old events here until
 * the loop {@linkplain #advance advances} it. A snapshot therefore never runs ahead of the changes
 * that follow it, and the changes of a topic merge while the loop is busy.
 *
 * <p>Threads: one loop reads it; writers on any thread hold the store's lock.
 */
public final class RetainedView {

  /** The reader of a view. Its methods must not block. */
  public interface Listener {

    /** Returns whether the reader needs a topic's changes. */
    boolean follows(Uri topic);

    /** Asks the reader to call {@link #advance}. */
    void changed(Uri topic);

    /** Asks the reader to call {@link #recover}, and then to read everything again. */
    void overflowed();
  }

  /** A topic's events before and after a change, newest first. An event in both is one object. */
  public record Step(List<KeptEvent> before, List<KeptEvent> after) {}

  /** A retained event, with the stamp of its write. */
  public record Value(KeptEvent event, long stamp) {}

  private static final long BYTES_MAX = 8 << 20;
  private static final int BYTES_OF_TOPIC = 160;

  final Listener listener;
  private final Object lock;
  private final RetainedTopics current;
  private final Map<Uri, List<RetainedEntry>> outdated = new HashMap<>();
  private long bytes;
  private volatile boolean hasOverflowed;

  RetainedView(Object lock, RetainedTopics current, Listener listener) {
    this.lock = lock;
    this.current = current;
    this.listener = listener;
  }

  void changing(Uri topic, List<RetainedEntry> before) {
    if (hasOverflowed || !listener.follows(topic) || outdated.containsKey(topic)) {
      return;
    }
    if (bytes > BYTES_MAX) {
      hasOverflowed = true;
      listener.overflowed();
    } else {
      outdated.put(topic, before);
      bytes += bytes(topic, before);
      listener.changed(topic);
    }
  }

  /** Brings a changed topic up to date. */
  public Step advance(Uri topic) {
    synchronized (lock) {
      List<RetainedEntry> before = Objects.requireNonNull(outdated.remove(topic));
      bytes -= bytes(topic, before);
      IdentityHashMap<RetainedEntry, @Nullable KeptEvent> shared = new IdentityHashMap<>(2);
      Function<RetainedEntry, @Nullable KeptEvent> unpack =
          entry -> shared.computeIfAbsent(entry, RetainedEntry::event);
      return new Step(events(before, unpack), events(current.get(topic), unpack));
    }
  }

  /** Reports changes again after an overflow. */
  public void recover() {
    hasOverflowed = false;
  }

  /** Returns a topic's newest visible value, or null. */
  public @Nullable Value get(Uri topic, Predicate<KeptEvent> isVisible) {
    return get(topic, current.get(topic), isVisible);
  }

  /**
   * Returns a value without a search of the table.
   *
   * @param read entries that the table has had since this view last advanced. A writer saves them
   *     here before it replaces them, so they are this view's entries unless it has saved others.
   */
  @Nullable Value get(Uri topic, List<RetainedEntry> read, Predicate<KeptEvent> isVisible) {
    List<RetainedEntry> entries;
    synchronized (lock) {
      entries = outdated.getOrDefault(topic, read);
    }
    for (RetainedEntry entry : entries) {
      KeptEvent event = entry.event();
      if (event != null && isVisible.test(event)) {
        return new Value(event, entry.stamp());
      }
    }
    return null;
  }

  /** Returns a cursor before the first topic of a pattern. */
  public RetainedCursor cursor(MatchPolicy match, Uri pattern) {
    return new RetainedCursor(this, current, match, pattern);
  }

  private static List<KeptEvent> events(
      List<RetainedEntry> entries, Function<RetainedEntry, @Nullable KeptEvent> unpack) {
    return entries.stream().map(unpack).filter(Objects::nonNull).toList();
  }

  private static long bytes(Uri topic, List<RetainedEntry> entries) {
    return BYTES_OF_TOPIC
        + topic.byteLength()
        + entries.stream().mapToLong(RetainedEntry::bytes).sum();
  }
}
