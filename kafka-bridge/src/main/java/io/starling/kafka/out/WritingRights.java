package io.starling.kafka.out;

import io.starling.kafka.rule.ProducerRule;
import io.starling.kafka.rule.RuleDocument;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics and connections that a realm's sessions may write to.
 *
 * @param documents all active rule documents
 * @param connections the node's connection names
 */
public record WritingRights(
    Uri realm, Collection<RuleDocument> documents, Set<String> connections) {

  private static final String DEFAULT = "default";

  /**
   * Chooses the connection for a record.
   *
   * @param named the connection that the caller has requested, or null
   * @throws IllegalArgumentException if the realm may not write there
   */
  String connection(@Nullable Object topic, @Nullable Object named) {
    SortedSet<String> allowed = allowed(topic);
    if (named == null && !allowed.isEmpty()) {
      if (allowed.contains(usual())) {
        return usual();
      }
      if (allowed.size() > 1) {
        throw new IllegalArgumentException(
            "set client_id to one of these connections: " + String.join(", ", allowed));
      }
      return allowed.getFirst();
    }
    if (named == null || !allowed.contains(named.toString())) {
      throw new IllegalArgumentException(
          "no rule lets this realm write to the topic "
              + topic
              + (named == null ? "" : " of the connection " + named));
    }
    return named.toString();
  }

  private SortedSet<String> allowed(@Nullable Object topic) {
    SortedSet<String> allowed = new TreeSet<>();
    for (RuleDocument document : documents) {
      for (ProducerRule rule : document.producers()) {
        if (rule.realm().equals(realm) && topic != null && rule.topics().contains(topic)) {
          allowed.addAll(rule.client() == null ? ofRealm() : Set.of(rule.client()));
        }
      }
    }
    return allowed;
  }

  /** Returns the default connection, and those that the realm's rules use. */
  private Set<String> ofRealm() {
    Set<String> used = new TreeSet<>(Set.of(usual()));
    for (RuleDocument document : documents) {
      Stream.of(
              document.outgoing().stream()
                  .filter(rule -> rule.realm().equals(realm))
                  .map(rule -> rule.client()),
              document.incoming().stream()
                  .filter(rule -> rule.realm().equals(realm))
                  .map(rule -> rule.client()),
              document.calls().stream()
                  .filter(rule -> rule.realm().equals(realm))
                  .map(rule -> rule.client()))
          .flatMap(clients -> clients)
          .forEach(used::add);
    }
    return used;
  }

  /** Returns the only connection's name, or else "default". */
  private String usual() {
    return connections.size() == 1 ? connections.iterator().next() : DEFAULT;
  }
}
