package io.starling.kafka.rule;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Path;
import io.starling.kafka.rule.CallRule.Reply;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the rules for calls. */
final class CallReader {

  private static final Map<String, Set<String>> OF_CALLS =
      Map.of(
          "call",
          Set.of("id", "realm", "procedure", "args", "kwargs", "caller", "caller_authid"),
          "broker",
          Set.of("node", "agent"));

  private final RuleParts parts;
  private final Findings findings;

  CallReader(RuleParts parts, Findings findings) {
    this.parts = parts;
    this.findings = findings;
  }

  CallRule read(String document, Map<?, ?> rule, String at) {
    Fields asking =
        Fields.of(parts.compiler(OF_CALLS).compile(without(rule, "reply"), at), at, findings);
    Fields match = asking.section("match");
    Uri realm = parts.realm(match, "realm");
    MatchPolicy policy = parts.match(match);
    Uri pattern = parts.pattern(match, "procedure", policy);
    match.warnOfOthers();
    Fields action = asking.section("action");
    Fields options = action.section("options");
    CallRule read =
        new CallRule(
            document,
            parts.client(options),
            realm,
            policy,
            pattern,
            parts.template(action, options),
            parts.millis(options, "timeout", 30_000),
            parts.number(options, "open_max", 10_000, 1_000_000),
            reply(rule.get("reply"), at + "/reply"));
    options.warnOfOthers();
    action.warnOfOthers();
    asking.ignore("meta");
    asking.warnOfOthers();
    return read;
  }

  private static Map<Object, Object> without(Map<?, ?> rule, String name) {
    Map<Object, Object> rest = new java.util.LinkedHashMap<>(rule);
    rest.remove(name);
    return rest;
  }

  private Reply reply(@org.jspecify.annotations.Nullable Object written, String at) {
    Fields fields =
        Fields.of(
            parts.ofRecords().compile(written == null ? Map.of() : written, at), at, findings);
    Expression id = fields.find("id");
    Reply reply =
        new Reply(
            fields.text("topic", null),
            id == null ? new Path(List.of("record", "headers", Reply.ID)) : id,
            fields.find("error"),
            parts.content(fields, fields));
    fields.warnOfOthers();
    return reply;
  }
}
