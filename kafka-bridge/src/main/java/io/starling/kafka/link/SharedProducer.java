package io.starling.kafka.link;

import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection's lazily created producer.
 *
 * <p>A producer whose first login fails never writes anything, even after a later login succeeds:
 * it waits forever for its producer id (KAFKA-20237). It is therefore replaced as soon as a login
 * succeeds. Its pending records fail with a {@link KafkaException}. None of them was sent, so the
 * next producer can send them.
 *
 * <p>Threads: safe for all.
 */
final class SharedProducer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SharedProducer.class);
  private static final Duration FLUSH_MAX = Duration.ofSeconds(5);

  /** The delay of the {@code later} executor. */
  private static final Duration TURN = Duration.ofSeconds(1);

  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  private final Supplier<Producer<byte[], byte[]>> making;
  private final Executor later;
  private @Nullable Producer<byte[], byte[]> present;
  private @Nullable KafkaException failure;
  private final Backoff.Retries retries = Backoff.doubling(TURN, PAUSE_MAX).start(new Random());
  private boolean isEnding;
  private boolean isClosed;

  /** Until when callers wait for a retired producer to close. */
  private long retiredBy = System.nanoTime();

  SharedProducer(Supplier<Producer<byte[], byte[]>> making) {
    this(
        making,
        CompletableFuture.delayedExecutor(
            TURN.toMillis(), TimeUnit.MILLISECONDS, Thread.ofVirtual().name("kafka-login")::start));
  }

  /** Takes an executor that runs each check of the producer after a delay. */
  SharedProducer(Supplier<Producer<byte[], byte[]>> making, Executor later) {
    this.making = making;
    this.later = later;
  }

  /**
   * Returns the producer. If it has been replaced, all records that were pending in the previous
   * one have already failed.
   *
   * @throws KafkaException if none is available now
   */
  synchronized Producer<byte[], byte[]> get() {
    awaitRetirement();
    if (isClosed) {
      throw new KafkaException("the Kafka bridge is stopping");
    }
    if (isEnding) {
      throw new KafkaException("the connection is being reopened");
    }
    if (failure != null) {
      throw failure;
    }
    Producer<byte[], byte[]> made = present;
    if (made == null) {
      made = make();
      present = made;
      lookLater(made);
    }
    return made;
  }

  /** Each attempt makes DNS or token requests, so a failure is cached during the backoff. */
  private Producer<byte[], byte[]> make() {
    try {
      return making.get();
    } catch (KafkaException e) {
      failure = e;
      rest(retries.next());
      throw e;
    }
  }

  /** Clears the cached failure after a pause, in steps of the executor's delay. */
  private void rest(Duration pause) {
    later.execute(
        () -> {
          if (pause.compareTo(TURN) > 0) {
            rest(pause.minus(TURN));
          } else {
            forgetFailure();
          }
        });
  }

  private synchronized void forgetFailure() {
    failure = null;
  }

  /**
   * Replaces a producer that has thrown, because after a fatal error it always does.
   *
   * @param thrown the exception; an interrupt does not replace the producer
   */
  void discard(Producer<byte[], byte[]> broken, RuntimeException thrown) {
    if (!(thrown instanceof InterruptException)) {
      later.execute(() -> replace(broken));
    }
  }

  /**
   * Closes a working producer after Kafka has confirmed its records. Callers wait for the next one
   * for a few seconds, which keeps the records in order.
   */
  synchronized void retire() {
    Producer<byte[], byte[]> old = present;
    if (old != null && !isEnding && !isClosed) {
      present = null;
      isEnding = true;
      retiredBy = System.nanoTime() + FLUSH_MAX.toNanos();
      Thread.ofVirtual().name("kafka-retire").start(() -> end(old, FLUSH_MAX));
    }
  }

  private synchronized void awaitRetirement() {
    try {
      while (isEnding && !isClosed && retiredBy - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, retiredBy - System.nanoTime());
      }
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  private void lookLater(Producer<byte[], byte[]> made) {
    later.execute(() -> look(made));
  }

  /** Monitors a producer until it has sent its first record, and thus has its id. */
  private void look(Producer<byte[], byte[]> made) {
    Map<MetricName, ? extends Metric> metrics = made.metrics();
    if (Connection.sum(metrics, "record-send-total") > 0) {
      return;
    }
    if (Connection.sum(metrics, "failed-authentication-total") > 0
        && Connection.sum(metrics, "successful-authentication-total") > 0) {
      replace(made);
    } else if (isPresent(made)) {
      lookLater(made);
    }
  }

  private synchronized boolean isPresent(Producer<byte[], byte[]> made) {
    return made.equals(present) && !isClosed;
  }

  /** Closes outside the lock, because that can take seconds if a broker does not respond. */
  private void replace(Producer<byte[], byte[]> failed) {
    synchronized (this) {
      if (!isPresent(failed)) {
        return;
      }
      isEnding = true;
    }
    end(failed, Duration.ZERO);
  }

  private void end(Producer<byte[], byte[]> old, Duration patience) {
    try {
      old.close(patience);
    } catch (KafkaException unclean) {
      LOG.atWarn().setCause(unclean).log("a Kafka producer did not close cleanly");
    } finally {
      synchronized (this) {
        present = null;
        isEnding = false;
        notifyAll();
      }
    }
  }

  /** Returns how many unacknowledged records the current producer has resent. */
  synchronized double retries() {
    return present == null ? 0 : Connection.sum(present.metrics(), "record-retry-total");
  }

  /** Closes the producer, after a short wait for records in flight. */
  @Override
  public void close() {
    Producer<byte[], byte[]> last;
    synchronized (this) {
      isClosed = true;
      last = present;
    }
    if (last != null) {
      last.close(FLUSH_MAX);
    }
  }
}
