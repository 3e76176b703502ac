package io.starling.bench.load;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The names and the payload of a run. Scenarios refer to procedures and topics by index. */
record Workload(int procedureCount, int topicCount, int payloadBytes, String topicPrefix) {

  /** Creates a workload without topics. */
  Workload(int procedureCount, int payloadBytes) {
    this(procedureCount, 0, payloadBytes, "");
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

  /** Returns a deduplication id whose stamp is missing. No earlier run has used it. */
  static String newPublicationId() {
    return Integer.toHexString(ThreadLocalRandom.current().nextInt()) + "-" + Stamp.PLACEHOLDER;
  }
}
