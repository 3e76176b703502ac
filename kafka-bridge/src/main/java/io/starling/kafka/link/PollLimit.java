package io.starling.kafka.link;

import java.nio.ByteBuffer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Ends a poll after a number of decompressed bytes, for which Kafka's library has no setting. If a
 * deserializer fails, the library returns the earlier records, and retries the failed one in the
 * next poll. A poll's first record always passes, so the failure never reaches the caller.
 *
 * <p>An oversized key or value is not copied, and becomes empty; see {@link RecordSize#isOmitted}.
 *
 * <p>Threads: belongs to the consumer's thread.
 */
final class PollLimit implements Deserializer<byte[]>, ClusterResourceListener {

  private final ClusterResourceListener metadata;
  private final long recordMax;
  private long remaining;
  private @Nullable Headers currentRecord;

  /** Also passes on metadata updates, which the library reports only to its plugins. */
  PollLimit(long recordMax, ClusterResourceListener metadata) {
    this.recordMax = recordMax;
    this.metadata = metadata;
  }

  @Override
  public void onUpdate(ClusterResource cluster) {
    metadata.onUpdate(cluster);
  }

  /** Starts the next poll. */
  void allow(long bytes) {
    remaining = bytes;
    currentRecord = null;
  }

  /** Returns whether the latest poll has read a record. */
  boolean hasRead() {
    return currentRecord != null;
  }

  @Override
  public byte[] deserialize(String topic, byte[] data) {
    remaining -= data.length;
    return data;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A record's key and value come with the same object.
  public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
    if (headers != currentRecord) {
      if (remaining <= 0) {
        throw new SerializationException("the poll has reached its size limit");
      }
      currentRecord = headers;
      remaining -= RecordSize.of(headers);
    }
    remaining -= data.remaining();
    byte[] copy = new byte[data.remaining() > recordMax ? 0 : data.remaining()];
    data.get(data.position(), copy);
    return copy;
  }
}
