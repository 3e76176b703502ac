package io.starling.telemetry.library;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends what was recorded, once a second. Nobody waits for it: what has no room is lost, and
 * counted.
 *
 * <p>Threads: safe for all; one of its own sends.
 */
final class Outbox implements SpanProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  /** Some seconds of a busy node, in about 10 MB. */
  private static final int ROOM = 1 << 14;

  private static final int BATCH = 512;
  private static final long PAUSE_MILLIS = 1_000;

  private static final long FAREWELL_SECONDS = 5;

  private final SpanExporter exporter;
  private final BlockingQueue<ReadableSpan> waiting = new ArrayBlockingQueue<>(ROOM);
  private final LongAdder sent = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread sender;
  private volatile @Nullable String problem;

  Outbox(SpanExporter exporter) {
    this.exporter = exporter;
    this.sender = Thread.ofVirtual().name("telemetry").start(this::run);
  }

  /** Returns how many have arrived. */
  long sent() {
    return sent.sum();
  }

  /** Returns how many never will. */
  long lost() {
    return lost.sum();
  }

  /** Returns why the last ones did not arrive; null when they did. */
  @Nullable String problem() {
    return problem;
  }

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isEndRequired() {
    return true;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    if (!waiting.offer(span)) {
      lost.increment();
    }
  }

  private void run() {
    try {
      boolean goesOn = true;
      while (goesOn) {
        goesOn = !stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        List<ReadableSpan> batch = new ArrayList<>(BATCH);
        while (waiting.drainTo(batch, BATCH) > 0) {
          send(batch);
          batch.clear();
        }
      }
    } catch (RuntimeException bug) {
      problem = "the log says why";
      LOG.atError().setCause(bug).log("no more traces are sent");
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(List<ReadableSpan> batch) {
    CompletableResultCode result =
        exporter.export(batch.stream().map(ReadableSpan::toSpanData).toList());
    if (result.isSuccess()) {
      sent.add(batch.size());
      problem = null;
    } else {
      lost.add(batch.size());
      Throwable why = result.getFailureThrowable();
      problem = why == null ? "it does not answer" : String.valueOf(why.getMessage());
    }
  }

  /** Sends what is left, if the collector takes it soon. */
  @Override
  public CompletableResultCode shutdown() {
    stopped.countDown();
    try {
      sender.join(Duration.ofSeconds(FAREWELL_SECONDS));
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
    return exporter.shutdown();
  }
}
