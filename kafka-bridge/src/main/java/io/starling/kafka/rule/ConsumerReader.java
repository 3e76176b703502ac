package io.starling.kafka.rule;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the rules for what comes from Kafka. */
final class ConsumerReader {

  private final RuleParts parts;
  private final Findings findings;

  ConsumerReader(RuleParts parts, Findings findings) {
    this.parts = parts;
    this.findings = findings;
  }

  IncomingRule read(String document, Map<?, ?> rule, String at) {
    Fields fields = Fields.of(parts.ofRecords().compile(rule, at), at, findings);
    List<String> topics = fields.texts("topics", List.of());
    if (topics.isEmpty()) {
      findings.fault(fields.pointer("topics"), "must list at least one Kafka topic");
    }
    Fields action = fields.section("action");
    parts.choice(
        action, "type", "wamp_publish", name -> name.equals("wamp_publish") ? name : null, "");
    Fields options = action.section("options");
    IncomingRule read =
        new IncomingRule(
            document,
            parts.client(fields),
            topics,
            fields.text("group", "starling-" + document),
            parts.choice(fields, "start", "latest", IncomingRule.Start.values()),
            parts.realm(action, "realm"),
            action.need("topic"),
            parts.content(action, fields),
            options(options),
            parts.millis(options, "subscriber_timeout", 60_000),
            deadLetters(fields));
    options.warnOfOthers();
    fields.ignore("meta");
    fields.warnOfOthers();
    action.warnOfOthers();
    return read;
  }

  private EventOptions options(Fields options) {
    Expression retain = options.find("retain");
    if (retain instanceof Constant constant && !(constant.value() instanceof Boolean)) {
      findings.fault(options.pointer("retain"), "must be true or false");
    }
    return new EventOptions(
        retain,
        options.find("eligible_authid"),
        options.find("eligible_authrole"),
        options.find("exclude_authid"),
        options.find("exclude_authrole"));
  }

  private static @Nullable String deadLetters(Fields fields) {
    return fields.find("dead_letter_topic") == null ? null : fields.text("dead_letter_topic", null);
  }
}
