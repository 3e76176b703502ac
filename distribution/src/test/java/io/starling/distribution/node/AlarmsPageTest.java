package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.Sources;
import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.monitoring.AlarmSummaries;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a node's alarms with the manual, the alert rules and the tests of their remedies. */
@QuickTier
class AlarmsPageTest {

  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z]+_[a-z_]+)` \\| [^|]+ \\| [^|]+ \\|$", Pattern.MULTILINE);

  private static final Path PAGE = Path.of("../docs/alarms.md");
  private static final Pattern RULE = Pattern.compile("- alert: (\\w+)\\n(?: {8}.*\\n)+");
  private static final Pattern ALARM = Pattern.compile("starling_alarm\\{name=\"(\\w+)\"");
  private static final Pattern REMEDY = Pattern.compile("(?m)^(\\w+): (\\S+)(?:\\.|::)(\\w+)$");

  private static final Pattern LINK = Pattern.compile("\\[(.*?)]\\(.*?\\)");
  private static final String IMPERATIVE =
      "(Apply|Check|Correct|Enlarge|Fix|Free|Give|Let|Load|Raise|Rebuild|Reduce|Remove|Repair"
          + "|Replace|Replay|Report|Restart|Restore|Retry|Run|Start|Stop|Synchronize|Upgrade)";

  private static final Pattern EXPRESSION = Pattern.compile("expr: (.*(?:\\n {10}.*)*)");

  /** Label matchers, ranges, label lists, functions and operators: all words but metric names. */
  private static final Pattern PROMQL_SYNTAX =
      Pattern.compile("\\{.*?}|\\[.*?]|(\\w+ )?(by|on) \\(.*?\\)|\\w+\\(|\\b(and|unless)\\b");

  private static final Pattern SHARED_METRIC = Pattern.compile("\\b(?!starling_)[a-z]\\w*");

  private static final Map<String, Condition> conditions = new TreeMap<>();

  @BeforeAll
  static void askNode(@TempDir Path data) throws IOException {
    try (ServerSocket broker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Node node =
          Node.start(
              Configurations.load(
                  ConfigurationSources.none()
                      .withSettings(
                          List.of(
                              "node.data-dir=" + data,
                              "cluster.name=test",
                              "cluster.secret=0123456789abcdef",
                              "listeners.cluster.bind=127.0.0.1:0",
                              "listeners.http.bind=127.0.0.1:0",
                              "listeners.admin-http.bind=127.0.0.1:0",
                              "listeners.raw-tcp.enabled=false",
                              "telemetry.otlp=http://127.0.0.1:" + broker.getLocalPort(),
                              "kafka.clients.default.brokers=127.0.0.1:" + broker.getLocalPort()))),
              "test");
      for (Condition condition : NodeInternals.conditions(node)) {
        conditions.put(condition.name(), condition);
      }
      node.drain();
    }
  }

  @Test
  void eachConditionHasARowInTheManual() throws IOException {
    String page = Files.readString(PAGE);

    assertThat(ROW.matcher(page).results().map(row -> row.group(1)))
        .containsExactlyInAnyOrderElementsOf(conditions.keySet());
  }

  @Test
  void eachAlarmLeadsWithOneSentenceAndOneAction() {
    String page = LINK.matcher(Sources.read(PAGE)).replaceAll("$1");
    for (String name : conditions.keySet()) {
      String summary = AlarmSummaries.of(name).orElse("");
      String[] sentences = summary.split("(?<=\\.) ", -1);

      assertThat(sentences).as(name + " in alarm-summaries.properties").hasSize(2);
      assertThat(sentences[0]).matches("[A-Z][^;:]{1,80}\\.");
      assertThat(sentences[1])
          .matches(IMPERATIVE + " [^,;:]{1,60}\\.")
          .doesNotContain(" and ", " or ");
      assertThat(conditions.keySet())
          .as("alarms that " + name + " names")
          .noneMatch(summary::contains);
      assertThat(page.lines().filter(line -> line.startsWith("| `" + name + "` |")))
          .singleElement()
          .asString()
          .contains("| **" + summary + "**");
    }
  }

  @Test
  void eachConditionHasAnAlertRuleWithItsSeverityAndCauses() {
    Map<String, String> rules = rules();
    assertThat(rules.keySet())
        .filteredOn(name -> !name.startsWith("Starling"))
        .containsExactlyInAnyOrderElementsOf(conditions.keySet());
    for (Condition condition : conditions.values()) {
      String rule = rules.get(condition.name());
      assertThat(rule)
          .contains("severity: " + condition.severity().name().toLowerCase(Locale.ROOT));
      assertThat(rule.lines().map(String::strip).filter(line -> line.startsWith("unless ")))
          .as(condition.name())
          .isEqualTo(condition.causes().stream().map(AlarmsPageTest::unless).toList());
    }
  }

  private static String unless(AlarmCause cause) {
    return "unless on (cluster, namespace, job%s) last_over_time(starling_alarm{name=~\"%s\"}[2m])"
        .formatted(
            cause.scope() == AlarmCause.Scope.SAME_NODE ? ", instance" : "",
            String.join("|", cause.alarms()));
  }

  @Test
  void eachAlertRuleLinksToTheSectionWithItsRemedy() {
    String page = Sources.read(PAGE);
    rules()
        .forEach(
            (name, rule) -> {
              int row = page.indexOf("\n| `" + name + "` |");
              assertThat(row).as("the row of " + name).isPositive();
              int start = page.lastIndexOf("## ", row) + "## ".length();
              String heading = page.substring(start, page.indexOf('\n', start));
              String anchor = heading.toLowerCase(Locale.ROOT).replace(' ', '-');
              assertThat(rule)
                  .containsPattern("runbook_url: http\\S+/alarms\\.\\w+#" + anchor + "\n");
            });
  }

  /** Other applications export metrics such as {@code up} and {@code process_*} too. */
  @Test
  void eachAlertRuleSelectsOnlyStarling() {
    assertThat(rules().values())
        .map(rule -> EXPRESSION.matcher(rule).results().findFirst().orElseThrow().group(1))
        .flatMap(expression -> List.of(expression.split("\\sor\\s", -1)))
        .filteredOn(
            term -> SHARED_METRIC.matcher(PROMQL_SYNTAX.matcher(term).replaceAll(" ")).find())
        .isNotEmpty()
        .allSatisfy(
            term ->
                assertThat(term)
                    .containsPattern(
                        "and on \\(.*instance\\) \\S*starling_build|job=\"starling\""));
  }

  /** Otherwise an alarm could silence a more urgent one, or itself. */
  @Test
  void causesAreCriticalAndHaveNoCycles() {
    conditions.keySet().forEach(name -> checkCauses(List.of(name)));
  }

  private static void checkCauses(List<String> chain) {
    for (AlarmCause cause : conditions.get(chain.getLast()).causes()) {
      for (String name : cause.alarms()) {
        assertThat(name).isIn(conditions.keySet()).isNotIn(chain);
        assertThat(conditions.get(name).severity()).as(name).isEqualTo(Condition.Severity.CRITICAL);
        checkCauses(Stream.concat(chain.stream(), Stream.of(name)).toList());
      }
    }
  }

  @Test
  void eachConditionHasATestOfItsRemedy() {
    List<MatchResult> listed =
        REMEDY
            .matcher(Sources.read(Path.of("src/test/resources/alarm-remedies.txt")))
            .results()
            .toList();
    assertThat(listed)
        .as("alarm-remedies.txt")
        .map(line -> line.group(1))
        .hasSameElementsAs(conditions.keySet());

    List<Path> tests = Sources.tests();
    for (MatchResult line : listed) {
      String test = line.group(2);
      Stream<Path> files =
          test.contains("/")
              ? Stream.of(Path.of("..", test))
              : tests.stream().filter(file -> file.endsWith(test + ".java"));
      assertThat(files)
          .as(line.group())
          .anyMatch(file -> Sources.read(file).contains(" " + line.group(3) + "("));
    }
  }

  /** Returns each rule's text by the name of its alarm, or by its own name if it has no alarm. */
  private static Map<String, String> rules() {
    return RULE.matcher(Sources.read(Path.of("../docker/monitoring/rules/starling.yml")))
        .results()
        .collect(
            Collectors.toMap(
                rule -> ALARM.matcher(rule.group()).results().findFirst().orElse(rule).group(1),
                MatchResult::group));
  }
}
