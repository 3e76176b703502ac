package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.node.NodeInternals;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every built-in procedure with valid arguments, of which one at a time is replaced by {@link
 * OddValues}. The seed chooses a few values for each argument, and the long tier uses all. Each
 * result of an administration procedure must have its declared shape.
 */
@FullTier
@Sweep
class ProcedureArgumentsTest {

  private static final Pattern PROCEDURE =
      Pattern.compile("\"((?:wamp|starling)\\.[a-z_.]*[a-z])\"");
  private static final Pattern WORD = Pattern.compile("\"([a-z][a-z_]+)\"");

  /** A failure of the node, or an error whose text is missing or comes from the JDK. */
  private static final Pattern UNCLEAR =
      Pattern.compile(
          "internal_error|Exception|\\bjava\\.|io\\.starling|For input string|No enum constant|out"
              + " of bounds|^\\S+ \\[(null)?]$");

  /** These leave the realm unfit for the next procedure. */
  private static final Pattern DESTRUCTIVE =
      Pattern.compile(
          "kill|drain|remove_(callee|subscriber)|disable|(realm|user|group|history|consumer|policy|source)\\.delete|restore");

  private final Map<String, String> failures = new TreeMap<>();
  private final Random random = new Random(Seeds.first());
  private final int valuesPerSlot = Tier.current() == Tier.LONG ? OddValues.ALL.size() : 2;
  private ServedDescription description;

  @Test
  void everyAnswerIsAResultOrAClearError(@TempDir Path folder) throws IOException {
    try (TestNode node = TestNode.start(folder, "realms: [{uri: idle}]")) {
      description = new ServedDescription(node);
      Map<String, Consumer<Shop>> trials = new TreeMap<>();
      List<String> sources = sources();
      Set<String> words =
          find(
              WORD,
              sources.stream()
                  .filter(it -> it.contains("MetaCall ") || it.contains("ServiceCall ")));
      find(PROCEDURE, sources.stream())
          .forEach(name -> trials.put(name, shop -> tryAsClient(shop, name, words)));
      NodeInternals.procedures(node.node())
          .all()
          .forEach(it -> trials.put("starling." + it.name(), shop -> tryAsAdministrator(shop, it)));
      assertThat(trials)
          .containsKeys(
              "wamp.session.get",
              "starling.task.start",
              "starling.presence.join",
              "starling.user.add");

      for (var rest = trials.entrySet().iterator(); rest.hasNext(); ) {
        try (Shop shop = new Shop(node)) {
          Map.Entry<String, Consumer<Shop>> trial;
          do {
            trial = rest.next();
            trial.getValue().accept(shop);
          } while (rest.hasNext()
              && shop.ann.session().isPresent()
              && !DESTRUCTIVE.matcher(trial.getKey()).find());
        }
      }

      assertThat(String.join("\n", failures.values()))
          .as("replay with -Dseed=" + Seeds.first())
          .isEmpty();
      String metrics =
          HttpGet.of("http://" + node.node().listeners().get("admin-http").getFirst() + "/metrics")
              .body();
      assertThat(metrics.lines().filter(it -> it.startsWith("starling_internal_errors_total")))
          .isNotEmpty()
          .allMatch(it -> it.endsWith(" 0.0"));
    }
  }

  @Test
  void valuesThatCannotBeKeptAreRefused(@TempDir Path folder) throws IOException {
    try (TestNode node = TestNode.start(folder, "realms: [{uri: idle}]");
        Shop shop = new Shop(node)) {
      Map<String, Object> deep = Map.of("meta", OddValues.nested(64));
      assertThat(
              List.of(
                  TestNode.outcome(shop.root, "starling.group.update", "shop", "one", deep),
                  TestNode.outcome(shop.root, "starling.user.update", "shop", "one", deep)))
          .allMatch(it -> it.contains("64 levels"));
      assertThat(TestNode.outcome(shop.root, "starling.user.get", "shop", "x".repeat(65_536)))
          .contains("name: longer than 65535 characters");
      assertThat(
              TestNode.outcome(
                  shop.root, "starling.consumer.seek", "shop", "one", "+999999999-12-31T23:59:59Z"))
          .contains("invalid_argument");
    }
  }

  private void tryAsAdministrator(Shop shop, AdminProcedure procedure) {
    List<Object> args = shop.validArguments(procedure);
    Map<String, Object> kwargs = new TreeMap<>();
    for (Argument keyword : procedure.keywords()) {
      if (Set.of("user", "topic").contains(keyword.name())) {
        kwargs.put(keyword.name(), shop.valid(procedure, keyword));
      }
    }
    WampClient caller =
        switch (procedure.scope()) {
          case SELF, OWN -> shop.ann;
          case MASTER, REALM -> shop.root;
        };
    vary(
        caller,
        CallRequest.to("starling." + procedure.name()).withArgs(args).withKwargs(kwargs),
        procedure.keywords().stream().map(Argument::name).toList());
    if (procedure.name().equals("listener.suspend")) {
      shop.root.call("starling.listener.resume").join();
    }
  }

  private void tryAsClient(Shop shop, String name, Set<String> words) {
    CallRequest bare = CallRequest.to(name);
    if (answer(shop.ann, bare).join().contains("no_such_procedure")) {
      return;
    }
    CallRequest valid =
        shop.candidates().stream()
            .map(bare::withArgs)
            .min(Comparator.comparingInt(it -> rank(answer(shop.ann, it).join())))
            .orElseThrow();
    vary(shop.ann, valid, keywords(shop.ann, valid, words));
  }

  /**
   * These procedures declare no keywords. A word is one if an error says that its value is wrong.
   */
  private List<String> keywords(WampClient caller, CallRequest valid, Set<String> words) {
    byte[] wrong = new byte[1];
    Map<String, Object> all = new TreeMap<>();
    words.forEach(word -> all.put(word, wrong));
    if (!answer(caller, valid.withKwargs(all)).join().contains("invalid_")) {
      return List.of();
    }
    String unknown = answer(caller, valid.withKwargs(Map.of("no_keyword", wrong))).join();
    Map<String, CompletableFuture<String>> probes = new TreeMap<>();
    words.forEach(word -> probes.put(word, answer(caller, valid.withKwargs(Map.of(word, wrong)))));
    probes.values().removeIf(it -> !it.join().contains("invalid_") || it.join().equals(unknown));
    probes.values().removeIf(it -> it.join().contains("unknown keyword"));
    return List.copyOf(probes.keySet());
  }

  private static int rank(String answer) {
    if (answer.isEmpty() || answer.contains("timeout")) {
      return 0;
    }
    return answer.contains("invalid_argument") ? 2 : 1;
  }

  private void vary(WampClient caller, CallRequest valid, List<String> keywords) {
    List<Function<Object, CallRequest>> slots = new ArrayList<>();
    OddValues.slotsIn(valid.args())
        .forEach(slot -> slots.add(slot.andThen(args -> valid.withArgs((List<?>) args))));
    keywords.forEach(
        name -> slots.add(odd -> valid.withKwargs(OddValues.with(valid.kwargs(), name, odd))));
    slots.add(odd -> valid.withArgs(Stream.concat(valid.args().stream(), Stream.of(odd)).toList()));
    for (Function<Object, CallRequest> slot : slots) {
      OddValues.sample(valuesPerSlot, random).stream()
          .map(odd -> answer(caller, slot.apply(odd)))
          .toList()
          .forEach(CompletableFuture::join);
    }
    // Without a realm, kill_all ends the administrator's own session.
    int fewest = valid.procedure().equals("starling.session.kill_all") ? 1 : 0;
    for (int count = fewest; count <= valid.args().size(); count++) {
      answer(caller, valid.withArgs(valid.args().subList(0, count))).join();
    }
  }

  /** Completes with the error, or with an empty string for a result. */
  private CompletableFuture<String> answer(WampClient caller, CallRequest call) {
    boolean waits =
        call.kwargs().containsKey("wait")
            || call.procedure().matches(".*\\.(trace|try\\.subscribe|follow)");
    return caller
        .call(waits ? call.withProgress(_ -> {}).withTimeout(Duration.ofMillis(100)) : call)
        .orTimeout(1, TimeUnit.MINUTES)
        .handle(
            (result, failure) ->
                failure == null ? check(call, result.args()) : check(call, failure));
  }

  private synchronized String check(CallRequest call, List<?> result) {
    List<String> faults = description.faultsOfResult(call.procedure(), result);
    if (!faults.isEmpty()) {
      failures.putIfAbsent(
          call.procedure(), "%s returned %.300s: %s".formatted(call.procedure(), result, faults));
    }
    return "";
  }

  private synchronized String check(CallRequest call, Throwable failure) {
    String error =
        failure instanceof WampException refusal
            ? refusal.uri() + " " + refusal.args()
            : failure.toString();
    if (UNCLEAR.matcher(error).find()) {
      failures.putIfAbsent(
          call.procedure(),
          "%s %.200s %.100s: %.200s"
              .formatted(call.procedure(), call.args(), call.kwargs(), error));
    }
    return error;
  }

  private static List<String> sources() throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> features = Files.list(Path.of("../features"))) {
      for (Path root :
          Stream.concat(features, Stream.of(Path.of("../router-core")))
              .map(it -> it.resolve("src/main/java"))
              .filter(Files::exists)
              .toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            sources.add(Files.readString(file));
          }
        }
      }
    }
    return sources;
  }

  private static Set<String> find(Pattern pattern, Stream<String> sources) {
    return new TreeSet<>(
        sources.flatMap(it -> pattern.matcher(it).results()).map(it -> it.group(1)).toList());
  }
}
