package io.starling.distribution.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.starling.distribution.architecture.Product.CLI;
import static io.starling.distribution.architecture.Product.DISTRIBUTION;
import static io.starling.distribution.architecture.Product.NODE;
import static io.starling.distribution.architecture.Product.check;
import static io.starling.distribution.architecture.Product.resideInAnyPackage;
import static io.starling.distribution.architecture.Product.resideOutsideOfPackages;

import org.junit.jupiter.api.Test;

/** Keeps each library in the modules that need it. */
abstract class LibraryRules {

  @Test
  void onlyAClassLoaderOfItsOwnReachesTheLibraryCodeOfAFeature() {
    checkUsedOnlyIn("io.starling..library..", "io.starling..library..");
    checkUsedOnlyIn("io.opentelemetry..", "io.starling.telemetry.library..");
    checkUsedOnlyIn("com.nimbusds.oauth2..", "io.starling..library..");
    checkUsedOnlyIn("com.nimbusds.openid..", "io.starling..library..");
  }

  @Test
  void onlyTheNodeKnowsItsLibraries() {
    checkUsedOnlyIn("ch.qos.logback..", NODE);
    checkUsedOnlyIn("io.micrometer..", NODE);
    checkUsedOnlyIn("io.prometheus..", NODE);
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
}
