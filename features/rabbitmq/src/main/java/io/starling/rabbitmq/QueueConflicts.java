package io.starling.rabbitmq;

import io.starling.kit.document.Document;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** Finds rules that consume the same queue. Each of them would get only some of its messages. */
final class QueueConflicts {

  private QueueConflicts() {}

  /** Describes a queue that a rule shares with another rule; null if there is none. */
  static @Nullable String of(Rule rule, Collection<Document<Rule>> all, RabbitSettings settings) {
    for (Document<Rule> document : all) {
      Rule other = document.content();
      if (!other.name().equals(rule.name()) && shareBroker(rule, other, settings)) {
        for (Rule.In entry : rule.in()) {
          if (other.in().stream().anyMatch(it -> it.queue().equals(entry.queue()))) {
            return "the rule " + other.name() + " already consumes the queue " + entry.queue();
          }
        }
      }
    }
    return null;
  }

  private static boolean shareBroker(Rule one, Rule other, RabbitSettings settings) {
    ConnectionSettings first = settings.connections().get(one.connection());
    ConnectionSettings second = settings.connections().get(other.connection());
    return (first == null || second == null)
        ? one.connection().equals(other.connection())
        : !Collections.disjoint(first.urls(), second.urls());
  }
}
