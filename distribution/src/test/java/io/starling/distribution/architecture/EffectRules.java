package io.starling.distribution.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.starling.distribution.architecture.Product.ROUTER;
import static io.starling.distribution.architecture.Product.WAMP;
import static io.starling.distribution.architecture.Product.check;
import static io.starling.distribution.architecture.Product.resideInAnyPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.starling.wamp.auth.RandomBytes;
import org.junit.jupiter.api.Test;

/** Keeps input, output, threads, clocks and randomness out of the state machines. */
abstract class EffectRules {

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

  private static DescribedPredicate<JavaClass> threads() {
    return assignableTo(Thread.class)
        .or(assignableTo(java.util.concurrent.Executor.class))
        .or(assignableTo(java.util.concurrent.Executors.class))
        .or(assignableTo(java.util.Timer.class))
        .as("threads, executors and timers");
  }
}
