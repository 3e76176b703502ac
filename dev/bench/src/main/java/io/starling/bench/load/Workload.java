package io.starling.bench.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names and the payload of a run. Scenarios refer to procedures and topics by index.
 *
 * @param hasRecords whether WAMP calls carry records. Other servers get a string of the same size.
 */
record Workload(
    int procedureCount, int topicCount, int payloadBytes, boolean hasRecords, String topicPrefix) {

  /** Creates a workload without topics. */
  Workload(int procedureCount, int payloadBytes) {
    this(procedureCount, 0, payloadBytes, false, "");
  }

  Stream<String> procedures() {
    return IntStream.range(0, procedureCount).mapToObj(i -> "bench.rpc.p" + i);
  }

  Stream<String> topics() {
    return IntStream.range(0, topicCount).mapToObj(i -> topicPrefix + i);
  }

  String payload() {
    String letters = "abcdefghijklmnopqrstuvwxyz";
    String text = Stamp.PLACEHOLDER + letters.repeat(payloadBytes / letters.length() + 1);
    return text.substring(0, payloadBytes);
  }

  /** Returns the argument of a call and of its result, with at least the payload's size. */
  Object argument(Codec codec) {
    if (!hasRecords) {
      return payload();
    }
    List<Object> records = new ArrayList<>();
    int bytes = 0;
    while (bytes < payloadBytes) {
      Map<String, Object> next = record(records.size());
      records.add(next);
      bytes += codec.encode(next, 0).length - codec.encode(0).length;
    }
    return records;
  }

  private static Map<String, Object> record(int index) {
    Map<String, Object> record = new LinkedHashMap<>();
    record.put("id", 10_000 + index);
    record.put("sku", "TEA-" + (1000 + index % 15));
    record.put("name", "Green tea, 250 g");
    record.put("quantity", 1 + index % 9);
    record.put("cents", 1250 + index % 15);
    record.put("in_stock", true);
    return record;
  }

  /** Returns a deduplication id whose stamp is missing. No earlier run has used it. */
  static String newPublicationId() {
    return Integer.toHexString(ThreadLocalRandom.current().nextInt()) + "-" + Stamp.PLACEHOLDER;
  }
}
