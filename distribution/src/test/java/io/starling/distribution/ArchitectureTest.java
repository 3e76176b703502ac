package io.starling.distribution;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.delivery.DeliveryWindow;
import io.starling.router.heap.Account;
import io.starling.router.heap.NodeMemory;
import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.loop.GuardedWork;
import io.starling.router.loop.MemoryLease;
import io.starling.router.port.Access;
import io.starling.router.port.RealmRights;
import io.starling.router.port.Reservation;
import io.starling.router.port.ValueMemory;
import io.starling.router.session.SessionHandle;
import io.starling.testing.FullTier;
import io.starling.wamp.auth.RandomBytes;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the direction of imports between the modules, and the core free of effects. */
@FullTier
class ArchitectureTest {
  private static final String WAMP = "io.starling.wamp..";
  private static final String ROUTER = "io.starling.router..";
  private static final String CLI = "io.starling.cli..";
  private static final String NODE = "io.starling.node..";
  private static final String DISTRIBUTION = "io.starling.distribution..";

  /**
   * What each platform module may import. The distribution may import all; the rest are features.
   */
  private static final Map<String, Set<String>> MAY_IMPORT =
      new TreeMap<>(
          Map.ofEntries(
              entry("settings", Set.of()),
              entry("wamp", Set.of()),
              entry("store", Set.of("settings")),
              entry("documents", Set.of("settings")),
              entry("router", Set.of("settings", "wamp")),
              entry("security", Set.of("settings", "wamp", "router", "store")),
              entry("administration", Set.of("settings", "wamp", "router", "store", "security")),
              entry("transport", Set.of("settings", "wamp", "router")),
              entry("cluster", Set.of("settings", "wamp", "router", "store", "transport")),
              entry(
                  "kit",
                  Set.of(
                      "settings",
                      "wamp",
                      "documents",
                      "router",
                      "store",
                      "security",
                      "transport",
                      "administration",
                      "client")),
              entry(
                  "cli",
                  Set.of(
                      "settings", "wamp", "documents", "store", "administration", "client", "kit")),
              entry(
                  "node",
                  Set.of(
                      "settings",
                      "wamp",
                      "documents",
                      "router",
                      "store",
                      "security",
                      "transport",
                      "administration",
                      "cluster",
                      "kit",
                      "cli")),
              entry("client", Set.of("wamp")),
              entry("testkit", Set.of("wamp", "router", "transport", "client"))));

  private static final Pattern EXPORT = Pattern.compile("exports ([a-z.]+);");

  /** The methods that charge as many bytes as their caller says. */
  private static final Map<Class<?>, Set<String>> CHARGING_METHODS =
      Map.of(
          Account.class, Set.of("keep", "reserve", "reserveWhenFree"),
          Reservation.class, Set.of("resize", "tryResize", "accept"),
          ValueMemory.Share.class, Set.of("accept"),
          MemoryLease.class, Set.of("take", "overdraw"),
          NodeMemory.Pool.class, Set.of("add"),
          RemoteRouteMemory.class, Set.of("add"),
          SessionHandle.class, Set.of("reserve"),
          DeliveryWindow.class, Set.of("tryLease", "leaseOrWait", "request", "settle"));

  /** The classes that start a thread and wait with a time limit, and why they need no guard. */
  private static final Map<String, String> UNGUARDED_THREADS =
      Map.ofEntries(
          entry("store.Store", "a failed turn fails the store, which raises an alarm"),
          entry("postgres.Relay", "shows every failure in the outbox's status, and reconnects"),
          entry("telemetry.library.Outbox", "its loop only hands batches to other threads"),
          entry("kafka.link.ConsumerThread", "reports every failure, and restarts its consumer"),
          entry("node.Shutdown", "runs once"),
          entry("node.LossReports", "waits once"),
          entry("node.host.ReloadSocket", "waits for connections"));

  private static JavaClasses classes;

  @BeforeAll
  static void importClasses() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .withImportOption(location -> !location.contains("io/starling/testing/"))
            .importPackages("io.starling");
  }

  static Set<String> modules() {
    return MAY_IMPORT.keySet();
  }

  @ParameterizedTest
  @MethodSource("modules")
  void modulesImportOnlyInTheDirectionOfTheArchitecture(String module) {
    String[] allowed =
        MAY_IMPORT.get(module).stream().map(ArchitectureTest::packagesOf).toArray(String[]::new);
    DescribedPredicate<JavaClass> ours = resideInAnyPackage("io.starling..");
    check(
        noClasses()
            .that()
            .resideInAPackage(packagesOf(module))
            .should()
            .dependOnClassesThat(
                ours.and(resideOutsideOfPackages(packagesOf(module)))
                    .and(resideOutsideOfPackages(allowed)))
            .because(
                "imports point inwards, so that the inner modules can be read and tested alone"));
  }

  /** Reads the poms, so it covers tests too. The order of the folders is the one in the manual. */
  @Test
  void importsBetweenTopLevelFoldersRunOneWay() {
    Map<String, Integer> depths = new HashMap<>();
    String page = Sources.read(Path.of("../ARCHITECTURE.md"));
    String[] lines = page.split("below its own:\n\n", 2)[1].split("\n\n", 2)[0].split("\n", -1);
    for (int depth = 0; depth < lines.length; depth++) {
      for (String folder : lines[depth].strip().split(" +", -1)) {
        depths.put(folder, depth);
      }
    }
    Map<String, Pom> poms = new TreeMap<>();
    Sources.modules().stream().map(Pom::of).forEach(pom -> poms.put(pom.artifact(), pom));
    assertThat(poms.values()).extracting(Pom::folder).hasSameElementsAs(depths.keySet());
    assertThat(poms.get("node").dependencies()).contains("kit");

    for (Pom pom : poms.values()) {
      assertThat(pom.dependencies().stream().map(poms::get))
          .as("dependencies of %s", pom.artifact())
          .filteredOn(used -> !used.folder().equals(pom.folder()) && !used.isTool())
          .allMatch(used -> depths.get(used.folder()) > depths.get(pom.folder()), "is below it");
    }
  }

  /** A module's top-level folder, and the modules that it depends on in any scope. */
  private record Pom(String folder, String artifact, List<String> dependencies) {
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>starling-(.+?)<");

    static Pom of(String module) {
      String text = Sources.read(Path.of("..", module, "pom.xml"));
      List<String> names = ARTIFACT.matcher(text).results().map(name -> name.group(1)).toList();
      return new Pom(module.split("/", 2)[0], names.getFirst(), names.subList(1, names.size()));
    }

    boolean isTool() {
      return folder.equals("dev") && dependencies.isEmpty();
    }
  }

  /** Every top-level package that is neither platform nor distribution, so none is forgotten. */
  static Set<String> features() {
    Set<String> features = new TreeSet<>();
    classes.forEach(type -> features.add(type.getName().split("\\.", -1)[2]));
    features.removeAll(MAY_IMPORT.keySet());
    features.remove("distribution");
    return features;
  }

  @ParameterizedTest
  @MethodSource("features")
  void noFeatureImportsAnother(String feature) {
    String[] forbidden =
        Stream.concat(features().stream(), Stream.of("node", "distribution", "testkit"))
            .filter(other -> !other.equals(feature))
            .map(ArchitectureTest::packagesOf)
            .toArray(String[]::new);
    check(
        noClasses()
            .that()
            .resideInAPackage(packagesOf(feature))
            .should()
            .dependOnClassesThat(resideInAnyPackage(forbidden))
            .because("what two features need belongs in the kit"));
  }

  @Test
  void onlyAProviderAndItsFeatureSeeTheWholeContext() {
    assertThat(
            classes.get(FeatureContext.class).getDirectDependenciesToSelf().stream()
                .map(dependency -> dependency.getOriginClass().getName().split("\\$", 2)[0])
                .distinct()
                .map(classes::get)
                .filter(type -> !type.isAssignableTo(Feature.class))
                .filter(type -> !type.isAssignableTo(FeatureProvider.class))
                .map(JavaClass::getSimpleName))
        .as("pass a class only the parts of the FeatureContext that it uses")
        .containsExactlyInAnyOrder("Node", "NodeContext", "FeatureSettings");
  }

  @Test
  void onlyOneFunctionCombinesGrantsAndDenials() {
    check(
        noClasses()
            .that()
            .areNotAssignableTo(RealmRights.class)
            .and()
            .doNotBelongToAnyOf(Access.class)
            .should()
            .accessTargetWhere(
                DescribedPredicate.describe(
                    "RealmRights.allow or deny",
                    access ->
                        access.getTargetOwner().isAssignableTo(RealmRights.class)
                            && Set.of("allow", "deny").contains(access.getName())))
            .because("Access.decide also knows when a dynamic authorizer has to be asked"));
  }

  /** The exceptions name each class with its number of calls, so a further call fails too. */
  @Test
  void keptMemoryIsMeasuredByALeaseAndNotSizedByHand() {
    Map<String, Integer> calls = new TreeMap<>();
    classes.stream()
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(ArchitectureTest::chargesANumber)
        .map(
            call ->
                call.getOriginOwner()
                    .getName()
                    .replaceAll("io\\.starling\\.(\\w+)[\\w.]*\\.(\\w+).*", "$1/$2"))
        .forEach(name -> calls.merge(name, 1, Integer::sum));
    String section =
        Sources.read(Path.of("../dev/contract/exceptions.txt"))
            .split("\\[hand-sized reservations]", 2)[1]
            .split("\n\\[", 2)[0];

    assertThat(calls.entrySet().stream().map(Object::toString))
        .as("use a Lease, or give a reason in dev/contract/exceptions.txt")
        .containsExactlyInAnyOrderElementsOf(
            Pattern.compile("\\w+/\\w+=\\d+")
                .matcher(section)
                .results()
                .map(MatchResult::group)
                .toList());
  }

  private static boolean chargesANumber(JavaAccess<?> call) {
    return CHARGING_METHODS.entrySet().stream()
        .anyMatch(
            it ->
                it.getValue().contains(call.getName())
                    && call.getTargetOwner().isAssignableTo(it.getKey()));
  }

  @Test
  void executorsRepeatOnlyGuardedWork() {
    assertThat(
            accessesInANode()
                .filter(
                    call -> call.getName().matches("scheduleWithFixedDelay|scheduleAtFixedRate"))
                .map(JavaAccess::getOrigin))
        .as("an executor silently stops repeating a task that throws: use Periodic")
        .isNotEmpty()
        .allMatch(
            method -> method.getAccessesFromSelf().stream().anyMatch(ArchitectureTest::isGuard));
  }

  @Test
  void threadsThatPauseRunGuardedWork() {
    assertThat(
            accessesInANode()
                .filter(
                    call ->
                        call.getTargetOwner().isAssignableTo(Thread.class)
                            || call.getTargetOwner().isAssignableTo(Thread.Builder.class))
                .filter(call -> call.getName().matches("start|unstarted|startVirtualThread"))
                .map(JavaAccess::getOriginOwner)
                .distinct()
                .filter(
                    type -> type.getAccessesFromSelf().stream().anyMatch(ArchitectureTest::isPause))
                .filter(
                    type ->
                        type.getAccessesFromSelf().stream().noneMatch(ArchitectureTest::isGuard))
                .map(type -> type.getName().substring("io.starling.".length())))
        .as("an exception ends a thread's loop: use Periodic or GuardedWork")
        .isNotEmpty()
        .isSubsetOf(UNGUARDED_THREADS.keySet());
  }

  private static Stream<JavaAccess<?>> accessesInANode() {
    return classes.stream()
        .filter(
            resideOutsideOfPackages(
                "io.starling..cli..", "io.starling.client..", "io.starling.testkit.."))
        .flatMap(type -> type.getAccessesFromSelf().stream());
  }

  private static boolean isGuard(JavaAccess<?> call) {
    return call.getTargetOwner().isEquivalentTo(GuardedWork.class);
  }

  private static boolean isPause(JavaAccess<?> call) {
    return call.getTarget()
        .getFullName()
        .matches(".*\\.((sleep|parkNanos)\\(|(await|poll|tryAcquire)\\(.*TimeUnit).*");
  }

  @Test
  void notDeniedIsNeverTakenForAllowed() {
    Pattern comparison =
        Pattern.compile(
            "[!=]=\\s*Access\\.(DENY|ASK)|\\bAccess\\.(DENY|ASK)\\s*([!=]=|\\.equals)"
                + "|equals\\(Access\\.(DENY|ASK)|import static .*\\.port\\.Access\\.");
    assertThat(Sources.main())
        .isNotEmpty()
        .filteredOn(file -> comparison.matcher(Sources.read(file)).find())
        .as("compare with Access.ALLOW, or switch over all three values")
        .isEmpty();
  }

  @Test
  void onlyAClassLoaderOfItsOwnReachesTheLibraryCodeOfAFeature() {
    checkUsedOnlyIn("io.starling..library..", "io.starling..library..");
    checkUsedOnlyIn("io.opentelemetry..", "io.starling.telemetry.library..");
    checkUsedOnlyIn("com.nimbusds.oauth2..", "io.starling..library..");
    checkUsedOnlyIn("com.nimbusds.openid..", "io.starling..library..");
  }

  /** The compiler sees to it in the other modules, which have descriptors. */
  @Test
  void theNodeAndTheDistributionImportOnlyWhatModulesExport() {
    Set<String> exported = new TreeSet<>(Set.of(NODE, DISTRIBUTION));
    Sources.main().stream()
        .filter(file -> file.endsWith("module-info.java"))
        .flatMap(descriptor -> EXPORT.matcher(Sources.read(descriptor)).results())
        .forEach(export -> exported.add(export.group(1)));
    check(
        noClasses()
            .that()
            .resideInAnyPackage(NODE, DISTRIBUTION)
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.starling..")
                    .and(resideOutsideOfPackages(exported.toArray(String[]::new))))
            .because("what a module does not export may change without a look at others"));
  }

  @Test
  void packagesHaveNoCycles() {
    check(
        slices()
            .assignedFrom(new OnePerPackage())
            .should()
            .beFreeOfCycles()
            .because("a package in a cycle cannot be understood without the others of the cycle"));
  }

  @Test
  void wampDoesNoInputOrOutput() {
    check(
        noClasses()
            .that()
            .resideInAPackage(WAMP)
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(
                    "io.netty.channel..",
                    "io.netty.handler..",
                    "java.net..",
                    "java.nio.channels..",
                    "java.nio.file.."))
            .because(
                "codecs and framing turn bytes into messages; moving bytes is the shell's part"));
  }

  @Test
  void wampKnowsNoThreads() {
    check(
        noClasses()
            .that()
            .resideInAPackage(WAMP)
            .should()
            .dependOnClassesThat(threads())
            .because("a codec belongs to the one loop that uses it"));
  }

  @Test
  void optionsAndDetailsOfMessagesAreSetByName() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage(WAMP)
            .should()
            .callConstructorWhere(
                target(
                    owner(
                        resideInAnyPackage("io.starling.wamp.message")
                            .and(
                                simpleNameEndingWith("Options")
                                    .or(simpleNameEndingWith("Details"))))))
            .because("a new option changes the record, its codec, and who uses it"));
  }

  @Test
  void routerDoesNoInputOrOutput() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ROUTER)
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(
                    "io.netty.channel..",
                    "io.netty.handler..",
                    "io.netty.bootstrap..",
                    "java.net..",
                    "java.nio.channels..",
                    "java.nio.file.."))
            .because(
                "the router is a state machine: it appends to outputs, and the shell sends them"));
  }

  @Test
  void routerKnowsNoThreads() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ROUTER)
            .should()
            .dependOnClassesThat(threads())
            .because("the loops that call the router decide where it runs"));
  }

  @Test
  void routerKnowsNoClock() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(WAMP, ROUTER)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .dependOnClassesThat(assignableTo(java.time.Clock.class))
            .because("the time is an argument, so that tests and the simulator can choose it"));
  }

  @Test
  void planesOfTheClusterHaveNoEffects() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.starling.cluster.plane..", "io.starling.cluster.members..")
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("io.netty..", "java.net..", "java.nio..", "java.security..")
                    .or(threads())
                    .or(assignableTo(java.time.Clock.class))
                    .or(assignableTo(java.util.Random.class))
                    .or(assignableTo(RandomBytes.class)))
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID")
            .because("a cluster's run in the simulator replays exactly from its seed"));
  }

  @Test
  void theReplicatedLogHasNoEffectsOfItsOwnAndKnowsNoEvents() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.starling.kit.log..")
            .should()
            .dependOnClassesThat(
                resideInAnyPackage(
                        "java.net..",
                        "java.nio.channels..",
                        "java.security..",
                        "io.starling.wamp.message..",
                        "io.starling.wamp.uri..",
                        "io.starling.router.history..")
                    .or(assignableTo(java.nio.file.Path.class))
                    .or(assignableTo(Thread.class))
                    .or(assignableTo(java.util.concurrent.Executors.class))
                    .or(assignableTo(java.time.InstantSource.class))
                    .or(assignableTo(java.util.Random.class))
                    .or(assignableTo(RandomBytes.class)))
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID")
            .because("any feature can use the log, and its simulation replays from a seed"));
  }

  @Test
  void onlyTheNodeKnowsItsLibraries() {
    checkUsedOnlyIn("ch.qos.logback..", NODE);
    checkUsedOnlyIn("io.micrometer..", NODE);
  }

  @Test
  void onlyCommandsKnowPicocli() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages("io.starling..cli..", NODE, DISTRIBUTION)
            .and()
            .haveNameNotMatching(".*Command(\\$.*)?")
            .should()
            .dependOnClassesThat(resideInAnyPackage("picocli..", CLI))
            .because("a running node needs no command line"));
  }

  @Test
  void yamlStaysOutOfTheNodesModules() {
    checkUsedOnlyIn("org.snakeyaml..", "io.starling.settings.binding..", CLI);
    // The three exempt classes work on plain values, and do not need SnakeYAML.
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                "io.starling.settings.binding..",
                "io.starling.documents",
                "io.starling.kit..",
                CLI,
                NODE,
                DISTRIBUTION)
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                "io[.]starling[.]settings[.]binding[.](?!Binder|Location|Spelling).*"));
  }

  @Test
  void nodesWithoutKafkaNeedNoneOfItsLibraries() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.starling.kafka.feature..", NODE, DISTRIBUTION)
            .should()
            .dependOnClassesThat(
                resideInAnyPackage("org.apache.kafka..", "io.starling.kafka..")
                    .and(resideOutsideOfPackages("io.starling.kafka.feature..")))
            .because("lib/kafka is not on the class path"));
  }

  private static void checkUsedOnlyIn(String library, String... users) {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.starling..")
            .and()
            .resideOutsideOfPackages(users)
            .should()
            .dependOnClassesThat(resideInAnyPackage(library))
            .because("a program that embeds a router must not need this library"));
  }

  private static DescribedPredicate<JavaClass> threads() {
    return assignableTo(Thread.class)
        .or(assignableTo(java.util.concurrent.Executor.class))
        .or(assignableTo(java.util.concurrent.Executors.class))
        .or(assignableTo(java.util.Timer.class))
        .as("threads, executors and timers");
  }

  /** ArchUnit's predicate, which runs regular expressions, with one evaluation per package. */
  private static DescribedPredicate<JavaClass> resideInAnyPackage(String... patterns) {
    DescribedPredicate<JavaClass> matches = JavaClass.Predicates.resideInAnyPackage(patterns);
    Map<String, Boolean> known = new HashMap<>();
    return DescribedPredicate.describe(
        matches.getDescription(),
        type -> known.computeIfAbsent(type.getPackageName(), _ -> matches.test(type)));
  }

  private static DescribedPredicate<JavaClass> resideOutsideOfPackages(String... patterns) {
    return DescribedPredicate.not(resideInAnyPackage(patterns));
  }

  private static String packagesOf(String module) {
    return "io.starling." + module + "..";
  }

  /** A module appears before its code does. */
  private static void check(ArchRule rule) {
    rule.allowEmptyShould(true).check(classes);
  }

  /** The slices of {@code io.starling.(**)}. ArchUnit compiles that pattern for each dependency. */
  private static final class OnePerPackage implements SliceAssignment {

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName();
      return name.startsWith("io.starling.") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "packages of io.starling";
    }
  }
}
