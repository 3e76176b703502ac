package io.starling.kafka.rule;

import io.starling.kafka.feature.RuleKind;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed rule document.
 *
 * @param document the document as it was loaded
 * @param outgoing the rules that write events
 * @param incoming the rules that publish records
 * @param calls the rules that forward calls
 * @param producers the permissions for {@code kafka.produce}
 */
public record RuleDocument(
    String id,
    Map<String, @Nullable Object> document,
    List<OutgoingRule> outgoing,
    List<IncomingRule> incoming,
    List<CallRule> calls,
    List<ProducerRule> producers)
    implements RuleKind.Rules {

  /** Returns the realms that the rules name. */
  public List<Uri> realms() {
    return Stream.of(
            outgoing.stream().map(OutgoingRule::realm),
            incoming.stream().map(IncomingRule::realm),
            calls.stream().map(CallRule::realm),
            producers.stream().map(ProducerRule::realm))
        .flatMap(realms -> realms)
        .distinct()
        .toList();
  }

  /** Returns a copy with only the rules of the matching realms. */
  public RuleDocument forRealms(Predicate<Uri> realms) {
    return new RuleDocument(
        id,
        document,
        outgoing.stream().filter(rule -> realms.test(rule.realm())).toList(),
        incoming.stream().filter(rule -> realms.test(rule.realm())).toList(),
        calls.stream().filter(rule -> realms.test(rule.realm())).toList(),
        producers.stream().filter(rule -> realms.test(rule.realm())).toList());
  }
}
