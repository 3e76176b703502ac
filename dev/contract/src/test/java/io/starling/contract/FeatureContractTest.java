package io.starling.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.client.WampClient;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Drivers;
import io.starling.contract.driver.WampDriver;
import io.starling.contract.traffic.TrafficRule;
import io.starling.distribution.cli.AllCommands;
import io.starling.faulty.FaultyProvider;
import io.starling.kit.FeatureProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.security.token.BuiltMemory;
import io.starling.testing.FullTier;
import io.starling.testing.QuickTier;
import io.starling.wamp.uri.Uri;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks every installed feature and document kind against the feature contract, on two real nodes.
 * A faulty feature shows that each rule can fail.
 */
@Timeout(120)
@FullTier
class FeatureContractTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** For a state that never comes. */
  private static final Duration BRIEFLY = Duration.ofMillis(200);

  private static Site site;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    site = new Site(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    site.close();
  }

  private static Stream<FeatureProvider<?>> features() {
    return Site.PROVIDERS.stream()
        .filter(provider -> !(provider instanceof Probe || provider instanceof FaultyProvider));
  }

  private static FeatureProvider<?> faulty() {
    return Site.PROVIDERS.stream().filter(FaultyProvider.class::isInstance).findAny().orElseThrow();
  }

  static List<Arguments> featureRules() throws IOException {
    List<Arguments> all = new ArrayList<>();
    for (FeatureProvider<?> provider : features().toList()) {
      for (FeatureRule rule : FeatureRule.values()) {
        if (!isExempt(provider, rule) && rule.appliesTo(provider)) {
          all.add(arguments(named(provider.name(), provider), rule));
        }
      }
    }
    return all;
  }

  static List<Arguments> documentRules() {
    List<Arguments> all = new ArrayList<>();
    for (Example example : features().flatMap(FeatureContractTest::examples).toList()) {
      for (DocumentRule rule : DocumentRule.values()) {
        if (!isExempt(example.provider(), rule) && rule.appliesTo(example)) {
          all.add(arguments(named(example.kind().name(), example), rule));
        }
      }
    }
    return all;
  }

  private static Stream<Example> examples(FeatureProvider<?> provider) {
    return provider.kinds().stream()
        .flatMap(
            kind -> {
              assertThat(kind.examples()).as(kind.name()).isNotEmpty();
              return kind.examples().stream().map(text -> new Example(site, provider, kind, text));
            });
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("featureRules")
  void feature(FeatureProvider<?> provider, FeatureRule rule) throws IOException {
    rule.check(site, provider);
  }

  @ParameterizedTest(name = "{0} {1}", autoCloseArguments = false)
  @MethodSource("documentRules")
  void document(Example example, DocumentRule rule) {
    try (example) {
      rule.check(example, PATIENCE);
    }
  }

  @Test
  void everyRuleAppliesToSomething() throws IOException {
    assertThat(
            Stream.concat(featureRules().stream(), documentRules().stream())
                .map(cell -> name((Enum<?>) cell.get()[1])))
        .containsAll(ruleNames());
  }

  private static boolean isExempt(FeatureProvider<?> provider, Enum<?> rule) {
    return Exceptions.in("rule " + name(rule)).contains(provider.name());
  }

  private static String name(Enum<?> rule) {
    return rule.name().toLowerCase(Locale.ROOT);
  }

  private static List<String> ruleNames() {
    return Stream.<Enum<?>>concat(Stream.of(FeatureRule.values()), Stream.of(DocumentRule.values()))
        .map(FeatureContractTest::name)
        .toList();
  }

  /** The upper bound fails if the measurement follows a reference from a document into the node. */
  @Test
  @QuickTier
  void everyDocumentIsChargedUntilItIsDeleted() {
    BuiltMemory memory = site.a.context().realms().secrets().builtMemory();
    Uri realm = Uri.of(Site.REALM);
    long room = memory.roomForStored(realm);
    for (FeatureProvider<?> provider : features().toList()) {
      for (DocumentKind<?> kind : provider.kinds()) {
        for (String text : kind.examples()) {
          try (Example example = new Example(site, provider, kind, text)) {
            example.load();
            assertThat(room - memory.roomForStored(realm)).as(kind.name()).isBetween(1L, 200_000L);
          }
          assertThat(memory.roomForStored(realm)).as(kind.name()).isEqualTo(room);
        }
      }
    }
  }

  @Test
  @QuickTier
  void everyStoredKindIsDeclared() {
    features()
        .forEach(
            provider ->
                assertThat(
                        site.a.feature(provider).documents().stream()
                            .map(store -> store.kind().name()))
                    .as(provider.name())
                    .containsExactlyInAnyOrderElementsOf(
                        provider.kinds().stream().map(DocumentKind::name).toList()));
  }

  /** The console shows a page for each kind that this procedure lists. */
  @Test
  void theConsoleKnowsEveryKind() {
    List<?> listed = (List<?>) site.a.call("document.kinds").orFail();

    assertThat(listed.stream().map(kind -> String.valueOf(((Map<?, ?>) kind).get("name"))))
        .containsAll(
            features()
                .flatMap(provider -> provider.kinds().stream())
                .map(DocumentKind::name)
                .toList());
  }

  @Test
  @QuickTier
  void everyExceptionNamesSomethingThatExists() {
    assertExceptionsExist("rule ", ruleNames(), features().map(FeatureProvider::name).toList());
    try (Drivers drivers = new Drivers()) {
      assertExceptionsExist(
          "drivers without ",
          Stream.of(Driver.Trait.values()).map(FeatureContractTest::name).toList(),
          drivers.all().stream().map(Driver::name).toList());
    }
  }

  private static void assertExceptionsExist(
      String prefix, List<String> checks, List<String> subjects) {
    assertThat(Exceptions.sectionsAfter(prefix)).isSubsetOf(checks);
    checks.forEach(
        check -> assertThat(Exceptions.in(prefix + check)).as(check).isSubsetOf(subjects));
  }

  /** No exception can take such a feature out of the tests of ended access. */
  @Test
  void aFeatureThatRebuildsIdentitiesHasADriverWithAUsersBacklog() throws IOException {
    Pattern rebuilds = Pattern.compile("Principal\\$Rights\\.(<init>|vouched)|NodeLogins\\.asUser");
    List<String> found = new ArrayList<>();
    for (FeatureProvider<?> provider : features().toList()) {
      if (Code.calls(provider).stream().anyMatch(rebuilds.asPredicate())) {
        found.add(provider.name());
      }
    }
    try (Drivers drivers = new Drivers()) {
      assertThat(found)
          .isNotEmpty()
          .isSubsetOf(
              drivers.all().stream()
                  .filter(Driver.Trait.USER::appliesTo)
                  .filter(Driver.Trait.BACKLOG::appliesTo)
                  .map(Driver::feature)
                  .toList());
    }
  }

  @Test
  void anExceptionNeedsAReason() {
    assertThatThrownBy(() -> Exceptions.parse("[drivers without user]\ntasks: "))
        .hasMessageContaining("a reason");
  }

  @Test
  @QuickTier
  void thePageListsEveryRule() throws IOException {
    String page = Files.readString(Path.of("../../docs/internals/feature-contract.md"));

    assertThat(
            Pattern.compile("(?m)^\\| `(\\w+)` \\|")
                .matcher(page)
                .results()
                .map(row -> row.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    ruleNames().stream(),
                    Stream.of(TrafficRule.values()).map(FeatureContractTest::name))
                .toList());
  }

  @Test
  @QuickTier
  void everyFeatureHasADriverForTheTrafficRules() {
    try (Drivers drivers = new Drivers()) {
      Exceptions.assertCovered(
          "features without a driver",
          features().map(FeatureProvider::name).toList(),
          drivers.all().stream()
              .map(Driver::feature)
              .filter(name -> !name.equals(WampDriver.CORE))
              .toList());
    }
  }

  // ---------------------------------------------------------------------------- the rules can fail

  @ParameterizedTest
  @CsvSource({
    "CHECKS_FILES, config check of a broken file",
    "USES_OUTBOUND_POLICY, java/net/Socket",
    "COUNTS_LOSSES, calls of Losses.count",
    "DECLARES_METRICS, undeclared metrics",
    "HAS_DASHBOARD, metrics on a dashboard",
    "STAYS_OFFLINE_IN_DRILLS, requireOpen",
    "BACKS_OFF, uses of Backoff",
    "FREE_WHEN_UNCONFIGURED, threads of the unconfigured feature"
  })
  void aFaultyFeatureBreaksTheRule(FeatureRule rule, String failure) {
    assertThatThrownBy(() -> rule.check(site, faulty()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(failure);
  }

  @ParameterizedTest
  @CsvSource({
    "YAML_AND_JSON, json_only, loading YAML",
    "CHECK_EQUALS_LOAD, lenient_check, check and load of",
    "NAMES_MISSPELT_KEYS, ignored_keys, the error for the misspelt key",
    "REFUSES_STARS, literal_stars, the error for a *",
    "KEEPS_PAUSE, resuming_load, paused after a load",
    "RELOADS, decorated_get, loading what get returns",
    "EXPORTS, unstable_export, diff of an export",
    "RESTORES, lossy_encoding, after restoring a backup",
    "HIDES_SECRETS, url_in_status, the replies",
    "INHERITS_NOTHING, soft_delete, after the deletion",
    "SEPARATES_TENANTS, global_list, for another tenant",
    "BOUNDS_NAMES, unbounded_name, a name of 100 kB",
    "ISOLATES_POISON, fragile_list, beside a poison entry",
    "REPORTS_STATE, always_flowing, while its partner is down",
    "SAME_STATUS_EVERYWHERE, local_status, the status on the other node"
  })
  void aFaultyKindBreaksTheRule(DocumentRule rule, String fault, String failure) {
    DocumentKind<?> kind =
        faulty().kinds().stream().filter(each -> each.name().equals(fault)).findAny().orElseThrow();
    try (Example example = new Example(site, faulty(), kind, kind.examples().getFirst())) {
      assertThatThrownBy(() -> rule.check(example, BRIEFLY)).hasMessageContaining(failure);
    }
  }

  // ---------------------------------------------------------------------------- the example
  // feature

  @Test
  @QuickTier
  void oneNodePublishesAHeartbeatAndEveryNodeReportsIt() {
    Queue<List<?>> beats = new ConcurrentLinkedQueue<>();
    try (WampClient admin = site.join(Site.OTHER_REALM, "admin")) {
      admin.subscribe("starling.heartbeat", event -> beats.add(event.args())).join();

      admin.call("starling.heartbeat.load", "{name: fast, interval: 100ms}").join();
      await().until(() -> beats.size() >= 3);

      List<?> rows = (List<?>) site.b.call("heartbeat.status", Site.OTHER_REALM).orFail();
      assertThat(beats).containsOnly(List.of("fast", ((Map<?, ?>) rows.getFirst()).get("node")));
      for (Member node : List.of(site.a, site.b)) {
        assertThat(node.call("node.status").orFail().toString()).contains("heartbeat={flowing=1}");
        Map<?, ?> total = (Map<?, ?>) node.call("heartbeat.beats").orFail();
        assertThat(((Number) total.get("beats")).longValue()).isPositive();
      }
      admin.call("starling.heartbeat.delete", "fast").join();
    }
  }

  @Test
  void aFeatureAddsItsCommand(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("beat.yaml"), "name: fast\nintervall: 1s\n");
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream printed = new PrintStream(output, true, UTF_8);

    int exit =
        CommandLines.run(
            AllCommands.SET,
            new Terminal(printed, printed, false),
            "heartbeat",
            "check",
            file.toString());

    assertThat(exit).isNotZero();
    assertThat(output.toString(UTF_8)).contains(file + ":2: /intervall: unknown key");
  }

  @Test
  void aLossOnOneNodeIsReportedByTheOther() {
    Subject subject = new Subject(Uri.of(Site.OTHER_REALM), "mailer", "invoices");

    site.b
        .context()
        .realms()
        .losses()
        .count(subject, LossCause.durable("bounced", "it bounced", "fix it"), 7);

    await()
        .untilAsserted(
            () ->
                assertThat(site.a.call("alarm.list").orFail().toString())
                    .containsPattern(
                        "durable_data_lost, subject=mailer invoices in realm2[^}]*nodes=\\[a, b]"));
    assertThat(site.a.call("node.status").orFail().toString())
        .contains("cause=bounced", "messages=7");
    assertThat(site.a.call("why.dropped", Site.OTHER_REALM).orFail().toString())
        .contains("to=mailer invoices, cause=bounced", "number=7");
    try (WampClient stranger = site.join(Site.REALM, "admin")) {
      assertThat(stranger.call("starling.why.dropped").join().args().toString())
          .doesNotContain("invoices");
    }
    site.a.context().realms().losses().forget(subject);
    await().until(() -> site.b.context().realms().losses().byCause(subject).isEmpty());
  }
}
