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
 * The producer of a connection, which is made when it is first needed.
 *
 * <p>A producer whose first login fails never writes anything, even when it can log in later: it
 * waits for ever for its id (KAFKA-20237). So it is closed as soon as a login has worked, and the
 * next one takes its place. Records that it has taken fail with a {@link KafkaException}. None of
 * them was sent, so they can go to the next producer.
 *
 * <p>Threads: safe for all.
 */
final class SharedProducer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SharedProducer.class);
  private static final Duration FLUSH_MAX = Duration.ofSeconds(5);

  /** What a while is. */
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

  /**
   * Makes one.
   *
   * @param later runs what looks after a producer, after a while
   */
  SharedProducer(Supplier<Producer<byte[], byte[]>> making, Executor later) {
    this.making = making;
    this.later = later;
  }

  /**
   * Returns the producer. When it is another one than before, all that was given to the one before
   * has failed already.
   *
   * @throws KafkaException when there is none now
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

  /** Each attempt asks for names of hosts or tokens, so all that come soon share its failure. */
  private Producer<byte[], byte[]> make() {
    try {
      return making.get();
    } catch (KafkaException e) {
      failure = e;
      rest(retries.next());
      throw e;
    }
  }

  /** Forgets the failure after a pause, a while at a time. */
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
   * Replaces a producer that has thrown something: after a grave error it does so for ever.
   *
   * @param thrown which may also say that its caller was interrupted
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

  /** Looks after a producer until it has sent its first record, and so has its id. */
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

  /** Closing may take seconds when a broker does not answer, and nobody waits for that. */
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

  /** Returns how many records it has sent again, because Kafka had not confirmed them. */
  synchronized double retries() {
    return present == null ? 0 : Connection.sum(present.metrics(), "record-retry-total");
  }

  /** Waits a short while for what is under way, and ends. */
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
