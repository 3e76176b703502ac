package io.starling.contracts;

import io.starling.administration.AdminCall;
import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.contracts.validation.ContractValidator;
import io.starling.kit.ClusterReports;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the violations of all nodes, for {@code contract violations} and {@code why}.
 *
 * @param cluster asks all nodes for a report
 */
record ViolationReports(ContractValidator validator, ClusterReport cluster) implements Explainer {

  private static final int CHECKS_MAX = 5;

  static final String SHAPE =
      """
      Violation {
        uri: string, part: string, sender: string, mode: string, count: integer, problem: string,
        contract: string, session?: integer, time: instant
      }
      """;

  ViolationReports(ContractValidator validator, ClusterReports reports) {
    this(validator, reports.add("contract.violations", _ -> report(validator)));
  }

  /** Returns this node's rows, by realm. */
  private static Object report(ContractValidator validator) {
    Map<String, Object> byRealm = new HashMap<>();
    validator.violations().forEach((realm, log) -> byRealm.put(realm.text(), log.rows()));
    return byRealm;
  }

  Object list(AdminCall call) {
    NodeAnswers answers = cluster.ask();
    answers.warnings().forEach(call::warn);
    return merged(answers, call.realm().uri());
  }

  /** Returns a realm's rows, the latest first. */
  private static List<Map<String, Object>> merged(NodeAnswers answers, Uri realm) {
    Map<List<?>, Map<String, Object>> rows = new LinkedHashMap<>();
    answers.byNode().values().stream()
        .flatMap(report -> Untyped.list(Untyped.members(report).get(realm.text())).stream())
        .map(Untyped::members)
        .sorted(Comparator.comparingLong(row -> -number(row, "millis")))
        .forEach(
            row ->
                rows.merge(
                    Stream.of("uri", "part", "sender", "mode").map(row::get).toList(),
                    new LinkedHashMap<>(row),
                    (latest, older) -> {
                      latest.put("count", number(latest, "count") + number(older, "count"));
                      return latest;
                    }));
    for (Map<String, Object> row : rows.values()) {
      row.put("time", Instant.ofEpochMilli(number(row, "millis")).toString());
      row.remove("millis");
    }
    return List.copyOf(rows.values());
  }

  private static long number(Map<String, Object> row, String key) {
    return row.get(key) instanceof Number number ? number.longValue() : 0;
  }

  @Override
  public List<Check> onEvent(Uri realm, Uri topic, String publisher, String subscriber) {
    return checks(realm, validator.templateOf(realm, topic), publisher, true);
  }

  @Override
  public List<Check> onCall(Uri realm, Uri procedure, String caller) {
    return checks(realm, validator.of(realm) == null ? null : procedure.text(), caller, false);
  }

  /** {@code why} has no payload, so earlier violations do not decide its verdict. */
  private List<Check> checks(Uri realm, @Nullable String uri, String sender, boolean isEvent) {
    if (uri == null) {
      return List.of();
    }
    return merged(cluster.ask(), realm).stream()
        .filter(row -> uri.equals(row.get("uri")) && isEvent == "event".equals(row.get("part")))
        .filter(row -> isOfCallee(row) || isFrom(row, sender))
        .limit(CHECKS_MAX)
        .map(row -> Check.passes("contract", text(row)))
        .toList();
  }

  private static boolean isOfCallee(Map<String, Object> row) {
    return !"event".equals(row.get("part")) && !"arguments".equals(row.get("part"));
  }

  private static boolean isFrom(Map<String, Object> row, String userOrSession) {
    return userOrSession.equals(row.get("sender"))
        || userOrSession.equals(String.valueOf(row.get("session")));
  }

  private static String text(Map<String, Object> row) {
    return String.format(
        Locale.ROOT,
        "%s has violated the contract %s (invalid part: %s; messages %s: %s). The latest problem:"
            + " %s",
        row.get("sender"),
        row.get("contract"),
        row.get("part"),
        "warn".equals(row.get("mode")) ? "delivered" : "refused",
        row.get("count"),
        row.get("problem"));
  }
}
