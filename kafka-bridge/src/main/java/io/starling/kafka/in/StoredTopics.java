package io.starling.kafka.in;

import io.starling.documents.json.Json;
import io.starling.kafka.rule.IncomingRule;
import io.starling.kafka.rule.RuleDocument;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain TopicIdentity#tag tag} of each rule's topics in the replicated store. Kafka
 * deletes a topic's offsets with it, so a rule that was stopped would look like a new one.
 *
 * <p>Threads: safe for all.
 */
public final class StoredTopics {

  private static final Logger LOG = LoggerFactory.getLogger(StoredTopics.class);
  private static final String KIND = "kafka-topic";

  private final SecretStore store;
  private final Uri masterRealm;
  private final Executor writer;

  /** Writes on {@code writer}, so that reading never waits for the disk. */
  public StoredTopics(SecretStore store, Uri masterRealm, Executor writer) {
    this.store = store;
    this.masterRealm = masterRealm;
    this.writer = writer;
  }

  /** Returns the stored tag; empty if there is none. */
  String tag(IncomingRule rule, String topic) {
    SecretStore.Entry entry = store.find(masterRealm, KIND, key(rule, topic));
    return entry != null && Json.read(entry.value()) instanceof String tag ? tag : "";
  }

  void save(IncomingRule rule, String topic, String tag) {
    if (tag.equals(tag(rule, topic))) {
      return;
    }
    var entry = new SecretStore.Entry(masterRealm, KIND, key(rule, topic), Json.write(tag), null);
    try {
      writer.execute(() -> write(entry));
    } catch (RejectedExecutionException _) {
      write(entry); // The node is stopping.
    }
  }

  private void write(SecretStore.Entry entry) {
    try {
      store.change(
          writing -> {
            writing.putUnmetered(entry);
            return true;
          });
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("error", failure.getMessage())
          .log("cannot store a Kafka topic's id, so a recreated topic may go unnoticed");
    }
  }

  /**
   * Removes the tags of the topics that edits remove or add. An added topic can have a leftover
   * tag, for example from a closing reader.
   */
  public void commit(List<Edit<RuleDocument>> edits, SecretStore.Writing writing) {
    for (Edit<RuleDocument> edit : edits) {
      Set<String> before = keys(edit.before());
      Set<String> after = edit.action() == Edit.Action.DELETE ? Set.of() : keys(edit.document());
      Stream.concat(before.stream(), after.stream())
          .filter(key -> before.contains(key) != after.contains(key))
          .filter(key -> store.find(masterRealm, KIND, key) != null)
          .forEach(key -> writing.remove(masterRealm, KIND, key));
    }
  }

  private static Set<String> keys(@Nullable Document<RuleDocument> document) {
    if (document == null) {
      return Set.of();
    }
    return document.content().incoming().stream()
        .flatMap(rule -> rule.topics().stream().map(topic -> key(rule, topic)))
        .collect(Collectors.toSet());
  }

  private static String key(IncomingRule rule, String topic) {
    return String.join(" ", rule.document(), rule.client(), rule.group(), topic);
  }
}
