package io.starling.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes requests from application threads to the home loop, in order. The loop handles queued
 * requests in batches, with one flush each. Requests stay queued while the connection is not
 * writable. After {@link #close()} the loop may be gone, so any thread that finds a request
 * abandons it.
 *
 * <p>{@link #offer} and {@link #post} may be called from any thread, the rest only on the loop.
 */
final class Mailbox {

  private static final Logger LOG = LoggerFactory.getLogger(Mailbox.class);

  /** The number of requests to handle before yielding to I/O. */
  private static final int BATCH_MAX = 1024;

  interface Request {

    /** Called on the loop. */
    void run();

    /** Called instead of {@link #run} if the client is closed, from any thread. */
    default void abandon() {}
  }

  interface Owner {

    /** Returns whether more may be sent now. */
    boolean isReady();

    /** Called when a batch was handled. */
    void batchEnded();
  }

  private final Queue<Request> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final HomeLoop loop;
  private final Owner owner;
  private final int sizeMax;
  private volatile boolean closed;

  Mailbox(HomeLoop loop, int sizeMax, Owner owner) {
    this.loop = loop;
    this.sizeMax = sizeMax;
    this.owner = owner;
  }

  /** Posts a request, or returns false if the mailbox is full. */
  boolean offer(Request request) {
    if (size.get() >= sizeMax) {
      return false;
    }
    post(request);
    return true;
  }

  /** Ignores the size limit, for work that is bounded elsewhere, such as invocation responses. */
  void post(Request request) {
    waiting.add(request);
    size.incrementAndGet();
    if (closed) {
      abandonAll();
    } else {
      wake();
    }
  }

  /** Schedules the next batch, for example when the owner is ready again. */
  void wake() {
    if (scheduled.compareAndSet(false, true) && !loop.execute(this::drain)) {
      close();
    }
  }

  /** Abandons all queued and future requests. Also called if the loop has shut down early. */
  void close() {
    closed = true;
    abandonAll();
  }

  private void drain() {
    scheduled.set(false);
    for (int i = 0; i < BATCH_MAX && !closed && owner.isReady(); i++) {
      Request request = waiting.poll();
      if (request == null) {
        break;
      }
      size.decrementAndGet();
      run(request);
    }
    owner.batchEnded();
    if (!closed && owner.isReady() && !waiting.isEmpty()) {
      wake();
    }
  }

  /** One failing request must not block the others. */
  private static void run(Request request) {
    try {
      request.run();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("a request failed");
    }
  }

  private void abandonAll() {
    for (Request request = waiting.poll(); request != null; request = waiting.poll()) {
      size.decrementAndGet();
      request.abandon();
    }
  }
}
