package io.starling.telemetry.library;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues finished spans and exports them in batches. Unlike the SDK's batch processor, it keeps
 * several requests in flight, so the collector's latency does not limit the rate. If the queue is
 * full, a span is dropped and counted.
 *
 * <p>Threads: safe for all. Ending a span never waits for the collector.
 */
final class Outbox implements SpanProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  private static final int REQUESTS_MAX = 16;
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

  /** How long an overflow is reported as a problem. */
  private static final Duration OVERFLOW_MEMORY = Duration.ofMinutes(10);

  /**
   * The limits of the queue.
   *
   * @param delay how long an incomplete batch waits
   */
  record Sizes(int queue, int batch, Duration delay) {

    /** Reads the {@code OTEL_BSP_*} variables. The default queue takes about 10 MB when full. */
    static Sizes of(ConfigProperties config) {
      Sizes sizes =
          new Sizes(
              config.getInt("otel.bsp.max.queue.size", 1 << 14),
              config.getInt("otel.bsp.max.export.batch.size", 512),
              config.getDuration("otel.bsp.schedule.delay", Duration.ofSeconds(1)));
      if (sizes.queue < 1 || sizes.batch < 1 || !sizes.delay.isPositive()) {
        throw new ConfigurationException("the OTEL_BSP_* variables must be positive");
      }
      return sizes;
    }
  }

  private final SpanExporter exporter;
  private final Sizes sizes;
  private final BlockingQueue<ReadableSpan> waiting;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);
  private final AtomicLong queued = new AtomicLong();
  private final LongAdder sent = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final Thread dispatcher;
  private volatile boolean isStopped;
  private volatile @Nullable String failure;
  private volatile long overflowEndsAt = System.nanoTime();

  Outbox(SpanExporter exporter, Sizes sizes) {
    this.exporter = exporter;
    this.sizes = sizes;
    this.waiting = new ArrayBlockingQueue<>(sizes.queue);
    this.dispatcher = Thread.ofVirtual().name("telemetry").start(this::run);
  }

  /** Returns the number of spans that the collector has accepted. */
  long sent() {
    return sent.sum();
  }

  /** Returns the number of spans that were dropped or refused. */
  long lost() {
    return lost.sum();
  }

  /** Returns why the latest request failed, or null if it succeeded. */
  @Nullable String failure() {
    return failure;
  }

  boolean hasOverflowedRecently() {
    return System.nanoTime() - overflowEndsAt < 0;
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
      overflowEndsAt = System.nanoTime() + OVERFLOW_MEMORY.toNanos();
      lost.increment();
    } else if (queued.incrementAndGet() % sizes.batch == 0) {
      LockSupport.unpark(dispatcher);
    }
  }

  private void run() {
    try {
      while (!isStopped) {
        LockSupport.parkNanos(sizes.delay.toNanos());
        do {
          dispatch();
        } while (waiting.size() >= sizes.batch && !isStopped);
      }
      while (!waiting.isEmpty()) {
        dispatch();
      }
      boolean _ =
          requests.tryAcquire(REQUESTS_MAX, SHUTDOWN_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until another request may start, and starts it with the oldest spans. */
  private void dispatch() throws InterruptedException {
    if (!waiting.isEmpty()) {
      requests.acquire();
      List<ReadableSpan> batch = new ArrayList<>();
      waiting.drainTo(batch, sizes.batch);
      Thread.ofVirtual().name("telemetry-export").start(() -> export(batch));
    }
  }

  private void export(List<ReadableSpan> batch) {
    try {
      CompletableResultCode result =
          exporter.export(batch.stream().map(ReadableSpan::toSpanData).toList());
      failure = result.isSuccess() ? null : FailureText.of(result.getFailureThrowable());
      (result.isSuccess() ? sent : lost).add(batch.size());
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).log("exporting spans failed");
      failure = "the export failed; see the log";
      lost.add(batch.size());
    } finally {
      requests.release();
    }
  }

  /** Exports the remaining spans, if the collector accepts them within a few seconds. */
  @Override
  public CompletableResultCode shutdown() {
    isStopped = true;
    LockSupport.unpark(dispatcher);
    try {
      if (!dispatcher.join(SHUTDOWN_TIMEOUT)) {
        dispatcher.interrupt();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return exporter.shutdown();
  }
}
