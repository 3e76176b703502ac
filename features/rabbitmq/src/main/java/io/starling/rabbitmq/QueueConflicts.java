package io.starling.rabbitmq;

import io.starling.administration.AdminException;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds rules that consume the same queue. Each of them would get only some of its messages. */
final class QueueConflicts {

  private QueueConflicts() {}

  /** Refuses edits after which a loaded rule shares a queue with another rule. */
  static void refuse(
      List<Edit<Rule>> edits, Collection<Document<Rule>> stored, RabbitSettings settings) {
    List<Document<Rule>> after = Edit.result(edits, stored);
    for (Edit<Rule> edit : edits) {
      String conflict = of(edit.document().content(), after, settings);
      if (edit.action() == Edit.Action.LOAD && conflict != null) {
        throw AdminException.invalid(conflict + "; bind a second queue to the same exchange");
      }
    }
  }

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
