package io.starling.kafka.link;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Estimates the memory of a Kafka record. */
public final class RecordSize {

  /** The memory of a record apart from its key, headers and value. */
  private static final int OBJECTS = 100;

  private RecordSize() {}

  /** Returns the bytes of a whole record. */
  public static long of(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
    return of(headers) + length(key) + length(value);
  }

  /** Returns the bytes without key and value. Reading a header frees the buffer it came from. */
  static long of(Headers headers) {
    long bytes = OBJECTS;
    for (Header header : headers) {
      bytes += header.key().length() + length(header.value());
    }
    return bytes;
  }

  /** Returns whether a record's key or value was too large to be read. */
  public static boolean isOmitted(ConsumerRecord<byte[], byte[]> record) {
    return isOmitted(record.value(), record.serializedValueSize())
        || isOmitted(record.key(), record.serializedKeySize());
  }

  private static boolean isOmitted(byte @Nullable [] bytes, int sizeInKafka) {
    return length(bytes) == 0 && sizeInKafka > 0;
  }

  /** Returns the length of a key or value that can be absent. */
  public static int length(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
