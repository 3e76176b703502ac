package io.starling.distribution.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.starling.distribution.architecture.Product.CLASSES;
import static io.starling.distribution.architecture.Product.DISTRIBUTION;
import static io.starling.distribution.architecture.Product.NODE;
import static io.starling.distribution.architecture.Product.check;
import static io.starling.distribution.architecture.Product.resideInAnyPackage;
import static io.starling.distribution.architecture.Product.resideOutsideOfPackages;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.starling.distribution.Sources;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the direction of imports between folders, modules and packages. */
abstract class ImportRules {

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

  static Set<String> modules() {
    return MAY_IMPORT.keySet();
  }

  @ParameterizedTest
  @MethodSource("modules")
  void modulesImportOnlyInTheDirectionOfTheArchitecture(String module) {
    String[] allowed =
        MAY_IMPORT.get(module).stream().map(ImportRules::packagesOf).toArray(String[]::new);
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
    CLASSES.forEach(type -> features.add(type.getName().split("\\.", -1)[2]));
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
            .map(ImportRules::packagesOf)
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
            CLASSES.get(FeatureContext.class).getDirectDependenciesToSelf().stream()
                .map(dependency -> dependency.getOriginClass().getName().split("\\$", 2)[0])
                .distinct()
                .map(CLASSES::get)
                .filter(type -> !type.isAssignableTo(Feature.class))
                .filter(type -> !type.isAssignableTo(FeatureProvider.class))
                .map(JavaClass::getSimpleName))
        .as("pass a class only the parts of the FeatureContext that it uses")
        .containsExactlyInAnyOrder("NodeContext", "FeatureSettings");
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

  private static String packagesOf(String module) {
    return "io.starling." + module + "..";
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
