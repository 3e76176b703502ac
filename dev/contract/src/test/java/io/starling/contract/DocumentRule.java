package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.contract.Member.Reply;
import io.starling.documents.json.Json;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind.Scope;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.report.Status.State;
import io.starling.security.token.SecretStore.Entry;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules of {@code docs/internals/feature-contract.md} that each kind of document follows. */
enum DocumentRule {
  YAML_AND_JSON(DocumentRule::yamlAndJson),
  CHECK_EQUALS_LOAD(DocumentRule::checkEqualsLoad),
  NAMES_MISSPELT_KEYS(DocumentRule::namesMisspeltKeys),
  REFUSES_STARS(DocumentRule::refusesStars),
  KEEPS_PAUSE(DocumentRule::keepsPause),
  RELOADS(DocumentRule::reloads),
  EXPORTS(DocumentRule::exports),
  APPLIES_ALL_OR_NOTHING(ApplyRules::allOrNothing),
  DISCARDS_ONLY_BY_FORCE(ApplyRules::discardsOnlyByForce),
  EVICTS_ONLY_BY_FORCE(EvictionRule::check),
  RESTORES(DocumentRule::restores),
  HIDES_SECRETS(DocumentRule::hidesSecrets),
  INHERITS_NOTHING(DocumentRule::inheritsNothing),
  SEPARATES_TENANTS(DocumentRule::separatesTenants),
  BOUNDS_NAMES(DocumentRule::boundsNames),
  ISOLATES_POISON(DocumentRule::isolatesPoison),
  REPORTS_STATE(DocumentRule::reportsState),
  SAME_STATUS_EVERYWHERE(DocumentRule::sameStatusEverywhere);

  private static final Pattern TOP_KEY = Pattern.compile("^([a-z_]{4,}):", Pattern.MULTILINE);
  private static final Pattern URI = Pattern.compile("\\bcom\\.[a-z]+\\.");
  private static final Pattern URL = Pattern.compile("://([^\\s\"',\\]}]+)");
  private static final Map<String, Boolean> STRICT = Map.of("strict", true);
  private static final Map<String, Boolean> FORCE = Map.of("force", true);
  private static final String PASSWORD = "s3cr3t-in-a-url";

  /** How long a rule waits for a state. Tests of faulty features shorten it. */
  private static final ScopedValue<Duration> PATIENCE = ScopedValue.newInstance();

  @SuppressWarnings("ImmutableEnumChecker") // A reference to a static method.
  private final Consumer<Example> check;

  DocumentRule(Consumer<Example> check) {
    this.check = check;
  }

  /** Returns whether the example has anything that this rule can examine. */
  boolean appliesTo(Example example) {
    return switch (this) {
      case NAMES_MISSPELT_KEYS -> TOP_KEY.matcher(example.text()).find();
      case REFUSES_STARS -> URI.matcher(example.text()).find();
      case KEEPS_PAUSE, REPORTS_STATE -> example.kind().isPausable();
      case HIDES_SECRETS -> example.hasUrl();
      default -> true;
    };
  }

  void check(Example example, Duration patience) {
    ScopedValue.where(PATIENCE, patience).run(() -> check.accept(example));
  }

  private static void eventually(Runnable assertion) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE.get())
        .untilAsserted(assertion::run);
  }

  private static void yamlAndJson(Example example) {
    assertThat(example.call("load", example.text()).error()).as("loading YAML").isNull();
    Object fromYaml = example.store(example.site().a).all().stream().map(Document::id).toList();
    example.close();
    assertThat(example.call("load", example.json()).error()).as("loading JSON").isNull();
    assertThat(example.stored(example.site().a).stream().map(Document::id).toList())
        .isEqualTo(fromYaml);
  }

  /** Tries the example, and the example with each key removed or given a wrong type. */
  private static void checkEqualsLoad(Example example) {
    assertThat(catchThrowable(() -> example.kind().check(example.text())))
        .as("check without a node")
        .isNull();
    compareCheckAndLoad(example, example.values());
    for (Object key : example.values().keySet()) {
      Map<Object, Object> changed = example.values();
      changed.put(key, List.of(Map.of("wrong", 1)));
      compareCheckAndLoad(example, changed);
      changed.remove(key);
      compareCheckAndLoad(example, changed);
    }
  }

  private static void compareCheckAndLoad(Example example, Map<Object, Object> values) {
    String text = Json.write(values);
    Reply checked = example.call("check", text);
    assertThat(example.stored(example.site().a)).as("stored by check").isEmpty();
    Reply loaded = example.call("load", text);
    example.close();
    assertThat(checked.error()).as("check and load of %s", text).isEqualTo(loaded.error());
    assertThat(String.valueOf(loaded.error())).as(text).doesNotContain("internal_error");
  }

  private static void namesMisspeltKeys(Example example) {
    List<MatchResult> keys = TOP_KEY.matcher(example.text()).results().toList();
    for (MatchResult key : keys) {
      String before = example.text().substring(0, key.start());
      String misspelt = before + key.group(1).charAt(0) + example.text().substring(key.start());
      long line = before.lines().count() + 1; // A block value starts on the next line.
      Reply reply = example.call(example.site().a, "check", STRICT, misspelt);
      assertThat(reply.error())
          .as("the error for the misspelt key %s", key.group(1))
          .containsPattern("\\b" + key.group(1) + "\\b")
          .containsPattern("line (" + line + "|" + (line + 1) + ")\\b");
    }
  }

  private static void refusesStars(Example example) {
    List<MatchResult> uris = URI.matcher(example.text()).results().toList();
    for (MatchResult uri : uris) {
      String starred = new StringBuilder(example.text()).insert(uri.end(), "*.").toString();
      assertThat(example.call(example.site().a, "check", STRICT, starred).error())
          .as("the error for a * in%n%s", starred)
          .contains("*");
    }
  }

  private static void keepsPause(Example example) {
    example.load();
    example.call("pause", example.name()).orFail();
    example.call("load", example.text()).orFail();
    assertThat(example.stored(example.site().a))
        .as("paused after a load")
        .allMatch(Document::isPaused);
  }

  private static void reloads(Example example) {
    example.load();
    Object before = written(example);
    Object shown = example.call("get", example.name()).orFail();
    assertThat(example.call("load", Json.write(shown)).error())
        .as("loading what get returns")
        .isNull();
    assertThat(written(example)).as("after loading what get returns").isEqualTo(before);
  }

  private static void exports(Example example) {
    example.load();
    Object before = written(example);
    Member node = example.site().a;
    List<String> realm = List.of(example.stored(node).getFirst().realm().text());
    Object exported =
        Member.call(node.root(), "realm.export", realm, Map.of("secrets", true)).orFail();
    assertThat(node.call("realm.diff", exported).orFail())
        .as("diff of an export")
        .isEqualTo(List.of());
    example.close();
    node.call("realm.apply", exported).orFail();
    assertThat(written(example)).as("after applying an export").isEqualTo(before);
  }

  private static void restores(Example example) {
    example.load();
    Object before = written(example);
    Member node = example.site().a;
    Map<String, ?> backup =
        Map.of(
            "filename",
            UUID.randomUUID() + ".bak",
            "realms",
            List.of(example.stored(node).getFirst().realm().text()));
    node.call("backup.create", backup).orFail();
    example.close();
    node.call("backup.restore", backup).orFail();
    assertThat(written(example)).as("after restoring a backup").isEqualTo(before);
  }

  private static Object written(Example example) {
    return written(example.store(example.site().a));
  }

  private static <T> Object written(DocumentStore<T> store) {
    return store.all().stream().map(document -> store.kind().write(document.content())).toList();
  }

  /** Puts a password into each part of a URL. A kind can refuse some parts, but not all. */
  private static void hidesSecrets(Example example) {
    int accepted = 0;
    for (String url : List.of("://ann:%s@$1", "://$1/%s", "://$1?token=%s")) {
      String text =
          example
              .text()
              .lines()
              .map(
                  line ->
                      url.endsWith("/%s") && isPublic(example, line)
                          ? line
                          : URL.matcher(line).replaceAll(url.formatted(PASSWORD)))
              .collect(Collectors.joining("\n", "", "\n"));
      Reply loaded = example.call("load", text);
      List<Reply> replies =
          List.of(
              loaded,
              example.call("check", text.replace("://", "x://")),
              example.call("get", example.name()),
              example.call("list"),
              example.call("status"),
              example.site().a.call("realm.export", Site.REALM),
              example.site().a.call("realm.export", "starling.master"),
              example.site().a.call("node.status"),
              example.site().a.call("alarm.list"));
      assertThat(replies.toString()).as("the replies for%n%s", text).doesNotContain(PASSWORD);
      accepted += loaded.isError() ? 0 : 1;
      example.close();
    }
    assertThat(accepted).as("loaded documents with a secret").isPositive();
  }

  /** Every browser sees the path of a public URL, such as a login's callback. */
  private static boolean isPublic(Example example, String line) {
    return Schema.of(example.kind().declaration()).written().stream()
        .anyMatch(it -> it.key().exposure() == Exposure.PUBLIC && line.startsWith(it.name() + ":"));
  }

  private static void inheritsNothing(Example example) {
    Site site = example.site();
    example.load();
    String name = example.name();
    if (example.kind().isPausable()) {
      example.call("pause", name).orFail();
    }
    example.call(site.a, "delete", FORCE, name).orFail();
    eventually(() -> assertThat(example.stored(site.b)).as("after the deletion").isEmpty());
    example.load();
    assertThat(example.stored(site.a))
        .as("paused like its predecessor")
        .noneMatch(Document::isPaused);
    if (example.kind().scope() != Scope.CLUSTER) {
      Member.call(site.a.root(), "realm.delete", List.of(Site.REALM), FORCE).orFail();
      site.createRealm(Site.REALM);
      assertThat(example.stored(site.a)).as("in a new realm with the old name").isEmpty();
    }
  }

  private static void separatesTenants(Example example) {
    example.load();
    String name = example.name();
    Object before = written(example);
    try (WampClient user = example.site().join(Site.REALM, "user");
        WampClient stranger = example.site().join(Site.OTHER_REALM, "admin")) {
      for (WampClient client : List.of(user, stranger)) {
        for (String verb : List.of("list", "status", "get", "pause", "delete")) {
          String procedure = example.kind().name() + "." + verb;
          for (List<?> args :
              List.of(List.of(), List.of(name), List.of(Site.REALM), List.of(Site.REALM, name))) {
            assertThat(String.valueOf(Member.call(client, procedure, args, Map.of()).value()))
                .as("%s%s for another tenant", procedure, args)
                .doesNotContain(name);
          }
        }
      }
    }
    assertThat(written(example)).as("after another tenant's calls").isEqualTo(before);
    assertThat(example.stored(example.site().a)).noneMatch(Document::isPaused);
  }

  private static void boundsNames(Example example) {
    Map<Object, Object> values = example.values();
    Object key =
        values.containsKey(example.kind().key())
            ? example.kind().key()
            : values.keySet().iterator().next();
    values.put(key, values.get(key) + "x".repeat(100_000));
    String error = example.call("load", Json.write(values)).error();
    assertThat(error).as("the error for a name of 100 kB").isNotNull();
    assertThat(error).as("a refusal, not a failure").containsAnyOf("invalid_argument", "exceeded");
  }

  /** Stores an entry that no version can read, as a newer or a faulty node might. */
  private static void isolatesPoison(Example example) {
    Site site = example.site();
    example.load();
    Document<?> sound = example.stored(site.a).getFirst();
    Entry poison =
        new Entry(sound.realm(), example.kind().storeType(), "poison", "{\"x\": [", null);
    try {
      site.a
          .context()
          .realms()
          .secrets()
          .change(
              writing -> {
                writing.put(poison);
                return true;
              });
      assertThat(example.call("list").error()).as("list beside a poison entry").isNull();
      assertThat(example.call("get", example.name()).error()).isNull();
      assertThat(example.store(site.a).problems().keySet())
          .as("reported")
          .anyMatch(id -> id.id().equals("poison"));
    } finally {
      site.a
          .context()
          .realms()
          .secrets()
          .change(
              writing -> {
                writing.remove(poison.realm(), poison.kind(), poison.id());
                return true;
              });
    }
  }

  private static void reportsState(Example example) {
    example.load();
    eventually(() -> assertThat(example.states()).as("Feature.statuses()").isNotEmpty());
    if (example.hasUrl()) {
      assertThat(example.states()).as("while its partner is down").doesNotContain(State.FLOWING);
    }
    assertThat(jobStates(example)).isNotEmpty().doesNotContainNull();
    example.call("pause", example.name()).orFail();
    eventually(() -> assertThat(example.states()).as("after pause").containsOnly(State.PAUSED));
    eventually(
        () -> assertThat(jobStates(example)).as("the status after pause").contains("paused"));
  }

  /** Checks the fields of a {@code JobStatus} in each row of the status, and returns the states. */
  private static List<String> jobStates(Example example) {
    List<String> states = new ArrayList<>();
    for (Object each : (List<?>) example.call("status").orFail()) {
      Map<Object, Object> row = new HashMap<>((Map<?, ?>) each);
      assertThat(row).containsKeys("state", "pending", "lost", "problem");
      states.add((String) row.get("state"));
    }
    return states;
  }

  /** Numbers are left out, because counts and times change between the two calls. */
  private static void sameStatusEverywhere(Example example) {
    example.load();
    eventually(
        () ->
            assertThat(status(example, example.site().b))
                .as("the status on the other node")
                .isEqualTo(status(example, example.site().a)));
  }

  private static String status(Example example, Member node) {
    return Json.write(example.call(node, "status", Map.of()).orFail()).replaceAll("[0-9]+", "0");
  }
}
