package io.starling.distribution.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.starling.distribution.architecture.Product.CLASSES;
import static io.starling.distribution.architecture.Product.WAMP;
import static io.starling.distribution.architecture.Product.check;
import static io.starling.distribution.architecture.Product.resideInAnyPackage;
import static io.starling.distribution.architecture.Product.resideOutsideOfPackages;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import io.starling.distribution.Sources;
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
import io.starling.wamp.serializer.Serializers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Refuses code that bypasses a shared mechanism, such as the access decision or a memory lease. */
abstract class SharedCodeRules {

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
          entry("node.cluster.DataHandOver", "runs once"),
          entry("node.storage.LossReports", "waits once"),
          entry("node.host.ReloadSocket", "waits for connections"));

  /** The classes that create serializers, and the thread that owns those. */
  private static final Map<String, String> SERIALIZER_OWNERS =
      Map.of(
          "client.transport.WampChannel", "a thread local",
          "cluster.wire.Values", "a thread local",
          "postgres.RowPublisher", "an outbox's thread, which only reads from the heap",
          "router.node.GuardedSessions", "a loop",
          "router.node.OrphanedSessions", "a loop",
          "router.session.Encoder", "a loop",
          "transport.LocalClient", "one call",
          "transport.link.NettyLoop", "a loop");

  /** Other codecs keep no large buffer, as {@code CodecMemoryTest} shows. */
  @Test
  void onlyThreadsOwnSerializers() {
    assertThat(
            CLASSES.get(Serializers.class).getConstructorCallsToSelf().stream()
                .map(call -> call.getOriginOwner().getName())
                .filter(name -> !name.equals(Serializers.class.getName()))
                .map(name -> name.replaceAll("^io\\.starling\\.|\\$.*", "")))
        .as("serializers keep megabytes of buffers; use the loop's, or a ValueCodec")
        .hasSameElementsAs(SERIALIZER_OWNERS.keySet());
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
    CLASSES.stream()
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(SharedCodeRules::chargesANumber)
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
            method -> method.getAccessesFromSelf().stream().anyMatch(SharedCodeRules::isGuard));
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
                    type -> type.getAccessesFromSelf().stream().anyMatch(SharedCodeRules::isPause))
                .filter(
                    type -> type.getAccessesFromSelf().stream().noneMatch(SharedCodeRules::isGuard))
                .map(type -> type.getName().substring("io.starling.".length())))
        .as("an exception ends a thread's loop: use Periodic or GuardedWork")
        .isNotEmpty()
        .isSubsetOf(UNGUARDED_THREADS.keySet());
  }

  private static Stream<JavaAccess<?>> accessesInANode() {
    return CLASSES.stream()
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
}
