package io.starling.cluster.durable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Collects the notices that can wait, so that a wave of logins does not cost a write on every link
 * for each login. The first notice after a quiet period is due at once.
 *
 * <p>Threads: belongs to one thread.
 */
final class NoticeBatches {

  /** A full batch is due at once. It is far smaller than what an idle link can forward. */
  static final int SIZE_MAX = 128;

  private static final long PAUSE_PER_LINK = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long PAUSE_MAX = TimeUnit.SECONDS.toNanos(1);

  private List<byte[]> waiting = new ArrayList<>();
  private long pauseEnd;

  NoticeBatches(long now) {
    this.pauseEnd = now;
  }

  /** Returns whether the batch is due. Otherwise it is due at {@link #pauseEnd}. */
  boolean add(byte[] notice, long now) {
    waiting.add(notice);
    return waiting.size() >= SIZE_MAX || now - pauseEnd >= 0;
  }

  long pauseEnd() {
    return pauseEnd;
  }

  /** Removes and returns the batch. */
  List<byte[]> take(int links, long now) {
    List<byte[]> batch = waiting;
    waiting = new ArrayList<>();
    if (!batch.isEmpty()) {
      pauseEnd = now + Math.min(links * PAUSE_PER_LINK, PAUSE_MAX);
    }
    return batch;
  }
}
