package io.starling.kafka.link;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides memory among all Kafka consumers of a node. With the library's defaults, each consumer
 * would buffer 50 MiB from each broker, and decompress 500 records of any size at a time.
 *
 * <p>One half is divided equally, for fetch responses and for the records of one poll. The other
 * half goes to the partitions whose records have to wait.
 *
 * <p>Threads: safe for all. A share belongs to its consumer's thread.
 */
public final class ConsumerMemory {

  private static final int BUFFER_MIN = 16 << 10;
  private static final int BUFFER_MAX = 4 << 20;

  /** Kafka's default limit for a batch. A broker sends a whole batch, whatever the fetch size. */
  private static final int BATCH_MAX = 1 << 20;

  /** The fetch size is set before the brokers are known, and changing it takes a new consumer. */
  private static final int BROKERS_ASSUMED = 3;

  /** Converting a record takes several copies of it. */
  private static final int COPIES = 6;

  private final long half;
  private final long recordMax;
  private final AtomicInteger shares = new AtomicInteger();
  private final AtomicLong heldByAll = new AtomicLong();

  /**
   * Starts with no consumers.
   *
   * @param messageSize records up to this size are read, however small the memory is
   */
  public ConsumerMemory(long bytes, int messageSize) {
    this.half = bytes / 2;
    this.recordMax = Math.max(messageSize, bytes / COPIES);
  }

  Share open() {
    shares.incrementAndGet();
    return new Share();
  }

  private int bufferSize(int brokers) {
    return Math.clamp(half / shares.get() / 4 / brokers, BUFFER_MIN, BUFFER_MAX);
  }

  /** The memory of one consumer, and of the consumers that replace it. */
  public final class Share implements AutoCloseable {
    private int brokers = BROKERS_ASSUMED;
    private int fetchSize;
    private long held;

    private Share() {}

    /** Returns the {@code fetch.max.bytes} for a new consumer. */
    int chooseFetchSize() {
      fetchSize = bufferSize(brokers);
      return fetchSize;
    }

    /** Returns the size of the largest key or value that is read. */
    long recordMax() {
      return recordMax;
    }

    /** Returns how many bytes one poll may decompress. */
    int pollSize() {
      return bufferSize(1);
    }

    /** Sets the number of brokers that can send a response at the same time. */
    void setBrokers(int count) {
      brokers = Math.max(BROKERS_ASSUMED, count);
    }

    /** Returns whether rules or brokers have more than doubled since the fetch size was chosen. */
    boolean isExceeded() {
      return fetchSize / 2 > bufferSize(brokers);
    }

    /**
     * Records what the consumer's waiting partitions hold.
     *
     * @param recordBytes their polled records
     * @param lagging how many have more records; the library can keep a whole response for each
     * @return whether the consumer may keep reading its other partitions
     */
    public boolean hold(long recordBytes, int lagging) {
      long bytes = recordBytes + (long) lagging * Math.max(fetchSize, BATCH_MAX);
      long total = heldByAll.addAndGet(bytes - held);
      held = bytes;
      return total <= half || bytes < pollSize();
    }

    @Override
    public void close() {
      heldByAll.addAndGet(-held);
      shares.decrementAndGet();
    }
  }
}
