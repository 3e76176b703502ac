package io.starling.kafka.rule;

import io.starling.kafka.feature.RuleKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A document with rules.
 *
 * @param document as it was loaded
 * @param outgoing what goes to Kafka
 * @param incoming what comes from there
 * @param calls what is answered over Kafka
 * @param producers who may write by procedure
 */
public record RuleDocument(
    String id,
    Map<String, @Nullable Object> document,
    List<OutgoingRule> outgoing,
    List<IncomingRule> incoming,
    List<CallRule> calls,
    List<ProducerRule> producers)
    implements RuleKind.Rules {}
