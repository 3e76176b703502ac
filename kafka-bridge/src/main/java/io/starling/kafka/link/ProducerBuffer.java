package io.starling.kafka.link;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Sizes the buffer of Kafka's producer for the node's memory. The producer takes a whole batch for
 * each partition and never frees it, so the library's default would fill a small heap.
 */
public final class ProducerBuffer {

  /** The size of a batch, unless the connection's properties set another. */
  static final int BATCH_SIZE = 128 << 10;

  private static final long LIBRARY_BUFFER = 32 << 20;
  private static final long LIBRARY_REQUEST = 1 << 20;

  private ProducerBuffer() {}

  /**
   * Adds {@code buffer.memory} to the properties of a connection, unless they set it. The buffer
   * gets room for the largest request, because the producer permanently rejects a record that is
   * larger than its buffer. It never exceeds the library's default of 32 MiB, so a connection with
   * larger requests must set {@code buffer.memory} itself.
   *
   * @param bytes what the node can spare for this connection
   */
  public static Map<String, String> limit(Map<String, String> properties, long bytes) {
    long needed =
        size(properties, ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LIBRARY_REQUEST)
            + size(properties, ProducerConfig.BATCH_SIZE_CONFIG, BATCH_SIZE);
    Map<String, String> limited = new HashMap<>(properties);
    limited.putIfAbsent(
        ProducerConfig.BUFFER_MEMORY_CONFIG,
        String.valueOf(Math.min(LIBRARY_BUFFER, Math.max(bytes, needed))));
    return limited;
  }

  private static long size(Map<String, String> properties, String name, long fallback) {
    try {
      return ConfigDef.parseType(name, properties.get(name), ConfigDef.Type.LONG)
              instanceof Long size
          ? size
          : fallback;
    } catch (ConfigException _) { // The producer reports the value when it is created.
      return fallback;
    }
  }
}
