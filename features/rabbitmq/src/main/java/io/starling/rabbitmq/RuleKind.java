package io.starling.rabbitmq;

import io.starling.kit.document.Reading;
import io.starling.kit.rule.BrokerRuleKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Declares RabbitMQ rules. */
final class RuleKind implements BrokerRuleKind<Rule> {

  @Override
  public String name() {
    return "rabbitmq";
  }

  @Override
  public Class<RuleKeys> declaration() {
    return RuleKeys.class;
  }

  @Override
  public Rule parse(Map<String, @Nullable Object> document, Reading reading) {
    return new RuleReader(reading).rule(document);
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: orders
        realm: realm1
        connection: default
        out: [{topic: com.shop., match: prefix, exchange: shop}]
        in: [{queue: prices, topic: com.shop.price}]
        """);
  }

  @Override
  public Rule withState(Rule rule, Map<String, String> starts) {
    return rule.withStarts(starts);
  }
}
