package io.starling.administration;

import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Per-session data that is too large for one message: a realm's document, which is uploaded in
 * parts, and the resulting list, which is fetched in parts. It also holds the preview for a file
 * with several realms. All of it is dropped when the session ends.
 *
 * <p>Threads: safe for all.
 */
public final class Uploads {

  /** The keys whose lists are concatenated across parts. For other keys, the last part wins. */
  static final Set<String> LISTS = Set.of("users", "groups", "sources", "grants");

  /** One session's state. Guarded by itself. */
  private static final class OfSession {
    final Deque<byte[]> parts = new ArrayDeque<>();
    long bytes;
    List<Map<String, String>> answer = List.of();
    @Nullable ApplyPreview preview;
    boolean isOver;
  }

  private final long bytesMax;
  private final Map<Long, OfSession> sessions = new ConcurrentHashMap<>();
  private final AtomicLong bytes = new AtomicLong();
  private final LongAdder refusals = new LongAdder();

  /**
   * Creates an empty buffer.
   *
   * @param bytesMax the maximum encoded size of all sessions' parts together
   */
  public Uploads(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns the total size of the buffered parts. */
  public long bytes() {
    return bytes.get();
  }

  /** Returns the number of parts refused because of the size limit. */
  public long refusals() {
    return refusals.sum();
  }

  /**
   * Registers a session. Call it in the order of the session's messages, before the session ends.
   */
  void begins(long session) {
    sessions.computeIfAbsent(session, _ -> new OfSession());
  }

  /** Drops a session's state. */
  void ended(long session) {
    OfSession own = sessions.remove(session);
    if (own != null) {
      synchronized (own) {
        own.isOver = true;
        own.preview = null;
        clear(own);
      }
    }
  }

  /**
   * Buffers a part of a document.
   *
   * @param number the part's number; 1 starts a new upload
   */
  void add(long session, Map<String, @Nullable Object> part, long number) {
    OfSession own = of(session);
    byte[] written = Dicts.write(SerializerFormat.CBOR, part);
    synchronized (own) {
      if (number == 1) {
        clear(own);
      }
      if (number != own.parts.size() + 1) {
        throw AdminException.invalid(
            "part " + number + " is out of order; parts received so far: " + own.parts.size());
      }
      if (bytes.addAndGet(written.length) > bytesMax || own.isOver) {
        bytes.addAndGet(-written.length);
        refusals.increment();
        throw new AdminException(
            "limit_exceeded",
            "uploads in progress are limited to "
                + bytesMax
                + " bytes in total: limits.upload-size");
      }
      own.bytes += written.length;
      own.parts.add(written);
    }
  }

  /**
   * Assembles a document, and drops its buffered parts.
   *
   * @param last the final part, which is not buffered
   * @param count the expected number of buffered parts
   */
  Map<String, @Nullable Object> take(long session, Map<String, @Nullable Object> last, long count) {
    if (count == 0) {
      return last;
    }
    OfSession own = of(session);
    Map<String, @Nullable Object> whole = new LinkedHashMap<>();
    synchronized (own) {
      if (count != own.parts.size()) {
        throw AdminException.invalid(
            "parts: expected "
                + own.parts.size()
                + ", the number of parts that this session has uploaded, found "
                + count);
      }
      while (!own.parts.isEmpty()) {
        join(whole, Dicts.read(SerializerFormat.CBOR, own.parts.remove()));
      }
      clear(own);
    }
    join(whole, last);
    return whole;
  }

  private static void join(
      Map<String, @Nullable Object> whole, Map<String, ? extends @Nullable Object> part) {
    part.forEach(
        (key, value) -> {
          if (LISTS.contains(key) && value instanceof List<?> more) {
            List<@Nullable Object> all = new ArrayList<>();
            if (whole.putIfAbsent(key, all) instanceof ArrayList<?> present) {
              addTo(present, more);
            } else {
              all.addAll(more);
            }
          } else {
            whole.put(key, value);
          }
        });
  }

  @SuppressWarnings("unchecked") // Made by join.
  private static void addTo(List<?> present, List<?> more) {
    ((List<Object>) present).addAll(more);
  }

  /** Keeps a preview for the session's next call. */
  void keep(long session, ApplyPreview preview) {
    OfSession own = of(session);
    synchronized (own) {
      own.preview = preview;
    }
  }

  /** Removes and returns the session's preview; null if there is none. */
  @Nullable ApplyPreview takePreview(long session) {
    OfSession own = sessions.get(session);
    if (own == null) {
      return null;
    }
    synchronized (own) {
      ApplyPreview kept = own.preview;
      own.preview = null;
      return kept;
    }
  }

  /** Returns the first items of a list, and keeps the others for {@link #rest}. */
  List<Map<String, String>> first(long session, List<Map<String, String>> answer, long limit) {
    OfSession own = sessions.get(session);
    if (own == null) {
      return List.of(); // The session has ended.
    }
    synchronized (own) {
      own.answer = own.isOver ? List.of() : answer;
      return next(own, limit);
    }
  }

  /** Returns the next items of the session's last list. */
  List<Map<String, String>> rest(long session, long limit) {
    OfSession own = of(session);
    synchronized (own) {
      return next(own, limit);
    }
  }

  private static List<Map<String, String>> next(OfSession own, long limit) {
    int end = (int) Math.min(limit, own.answer.size());
    List<Map<String, String>> next = own.answer.subList(0, end);
    own.answer = own.answer.subList(end, own.answer.size());
    return next;
  }

  private OfSession of(long session) {
    OfSession own = sessions.get(session);
    if (own == null) {
      throw new AdminException("no_such_session", "the session has ended");
    }
    return own;
  }

  private void clear(OfSession own) {
    bytes.addAndGet(-own.bytes);
    own.bytes = 0;
    own.parts.clear();
    own.answer = List.of();
  }
}
