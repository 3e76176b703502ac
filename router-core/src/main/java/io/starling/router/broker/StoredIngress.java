package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Outlet.Failure;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays an ingress batch until an event is on disk, so that its source does not discard it early.
 * Retries every second after a disk failure.
 *
 * <p>Threads: belongs to one loop.
 */
final class StoredIngress extends Timer {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Loop loop;
  private final Recorder recorder;
  private final Uri topic;
  private final long doubtful;
  private final IngressBatch batch;
  private int missing;
  private boolean hasFailed;

  StoredIngress(Loop loop, Recorder recorder, Uri topic, long doubtful, IngressBatch batch) {
    this.loop = loop;
    this.recorder = recorder;
    this.topic = topic;
    this.doubtful = doubtful;
    this.batch = batch;
  }

  /** Makes the batch wait for the event that was just recorded. */
  void await() {
    missing =
        recorder.whenStored(
            topic, doubtful, failure -> Loop.postFromOutside(loop, () -> told(failure), 0));
    if (missing > 0) {
      batch.begin();
    }
  }

  private void told(@Nullable Failure failure) {
    if (failure != null) {
      hasFailed = true;
    }
    missing--;
    if (missing > 0) {
      return;
    }
    if (hasFailed) {
      hasFailed = false;
      loop.timers().schedule(this, loop.now() + PAUSE_NANOS);
    } else {
      batch.end();
    }
  }

  @Override
  public void expired(long nowNanos) {
    await();
    batch.end(); // Ends the previous wait. await() has begun a new one if needed.
  }
}
