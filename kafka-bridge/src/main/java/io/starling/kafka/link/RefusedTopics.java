package io.starling.kafka.link;

import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The topics to which a document's rules cannot write. A success in one topic does not hide the
 * refusal of another.
 *
 * <p>Threads: safe for all.
 */
public final class RefusedTopics {

  /** A rule can take topic names from its events. */
  private static final int TOPICS_MAX = 8;

  private final Map<String, Contact> refused = new ConcurrentHashMap<>();

  RefusedTopics() {}

  /** Records that Kafka takes no records for a topic. */
  public synchronized void add(String topic, String reason) {
    refused.values().removeIf(contact -> contact.problem() == null);
    if (refused.size() < TOPICS_MAX || refused.containsKey(topic)) {
      refused.computeIfAbsent(topic, _ -> Contact.onDemand(System::nanoTime)).failed(reason);
    }
  }

  /** Records that Kafka has confirmed a record for a topic. */
  public void remove(String topic) {
    refused.remove(topic);
  }

  /** Forgets all refusals. */
  public void clear() {
    refused.clear();
  }

  /** Reports the refusals. */
  public void addTo(Evidence evidence) {
    refused.values().forEach(evidence::partner);
  }
}
