package io.starling.contract.heap;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.Exceptions;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Drivers;
import io.starling.contract.node.EntranceScan;
import io.starling.contract.node.NodeProcess;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Partner;
import io.starling.contract.wire.Wire;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that kept memory is charged memory. It repeats each load, and compares the live heap with
 * the bytes in the node's pools. A lasting load is compared again after a reconnect and a restart.
 * Then the test deletes the realm, and the heap must return to its level.
 *
 * <p>The full and long tiers run samples. {@code dev/run live-heap} runs all loads.
 */
@FullTier
class LiveHeapIT {

  private static final String SMALL_SAMPLE =
      "challenged HELLO .*authExtra|mqtt routed Publish payload|document contract /procedures";

  private static final String SAMPLE =
      String.join(
          "|",
          "(challenged HELLO|routed REGISTER|authoriz(ing|ed) PUBLISH) .*(authExtra|attributes)",
          "authenticator .* (extra|authid after leaving)",
          "(built-in|task|procedures|options|http) .*",
          "abandoned (HELLO|PUBLISH) .*(authExtra|attributes)",
          "mqtt (authenticating .*\\.user|routed Publish payload|accepted .* userName)",
          "provider keys (keys|x5u)",
          "document (contract /procedures|bridge /urls)");

  /** These fields must name something that exists, such as a realm, a user or a method. */
  private static final String NEVER_ACCEPTED =
      String.join(
          "|",
          "document .*/(realm|realm_uri|realms/0/uri|connection)",
          "(challenged|welcomed|abandoned) HELLO (realm|details.authMethods|details.resume.token)",
          "welcomed HELLO details.auth(id|role)",
          "mqtt .*authenticationMethod");

  private static final int REPETITIONS = Integer.getInteger("repetitions", 60);

  /** Covers classes and caches that a load is the first to use. */
  private static final long CONSTANT = 2 << 20;

  /** A connection, and the small messages and identity that it keeps without a charge. */
  private static final long PER_REPETITION = 12 << 10;

  /** These outlast a stalled thread, but not the timeouts that would release a load's memory. */
  private static final int MEASUREMENTS_MAX = 12;

  /** A load that adds less to the disk has too little to load at a restart. */
  private static final long STORED_MIN = 256 << 10;

  /** Each load indexes all of a realm's contracts again, so a larger heap gets larger ones. */
  private static final int CONTRACTS = 300;

  /** With two, a node has so few threads that it hides work that piles up. */
  private static final int PROCESSORS = 8;

  private static Testbed testbed;
  private static Partner partner;
  private static Drivers drivers;

  @BeforeAll
  static void start(@TempDir Path directory, @TempDir Path files) throws IOException {
    drivers = new Drivers();
    String brokers =
        drivers.all().stream()
            .filter(driver -> driver.feature().matches("kafka|rabbitmq|mqtt-bridge"))
            .map(Driver::configuration)
            .collect(joining());
    String settings = brokers + HttpLoads.prepare(files) + "limits: {hello-timeout: 10m}\n";
    testbed = new Testbed(directory, settings, Integer.getInteger("nodes", 1), PROCESSORS);
    partner = new Partner(_ -> {});
  }

  @AfterAll
  static void stop() {
    testbed.close();
    partner.close();
    drivers.close();
  }

  private static List<Load> loads(String pattern) {
    List<Load> found =
        Stream.of(
                DocumentLoads.all(partner),
                WampLoads.all(),
                MqttLoads.all(),
                HttpLoads.all(),
                ProviderLoads.all(),
                Scene.loads())
            .flatMap(List::stream)
            .filter(load -> load.name().matches(pattern) && !load.name().matches(NEVER_ACCEPTED))
            .toList();
    assertThat(found).isNotEmpty();
    return found;
  }

  @Test
  void everyHttpRouteHasALoad() throws IOException {
    Predicate<String> isRoute = subject -> subject.contains(":");
    Exceptions.assertCovered(
        "HTTP routes without a heap load",
        EntranceScan.all().stream().filter(isRoute).toList(),
        loads(".*").stream().flatMap(load -> load.subjects().stream()).filter(isRoute).toList());
  }

  /** The files together are 2.6 times the heap, and compressing is slower than reading. */
  @Test
  @LongTier
  void concurrentDownloadsWaitWithoutTheirFiles() throws Exception {
    testbed.run(
        tenant -> {
          List<Wire> downloads = new ArrayList<>();
          for (int i = 0; i < 4000; i++) {
            downloads.add(HttpLoads.downloadScript(tenant, i));
          }
          for (Wire download : downloads) {
            assertThat(HttpMessage.read(download).headers())
                .containsEntry("content-encoding", "gzip");
          }
        });
  }

  @TestFactory
  @Sweep
  Stream<DynamicTest> liveHeapFollowsTheChargedBytes() {
    String sample = Tier.current() == Tier.LONG ? SAMPLE : SMALL_SAMPLE;
    return loads(System.getProperty("loads", sample)).stream()
        .map(
            load ->
                DynamicTest.dynamicTest(
                    load.name(), () -> testbed.run(tenant -> measure(tenant, load))));
  }

  /** A node's live heap, and its pools before and after the collection, in bytes. */
  private record Memory(NodeProcess node, Map<?, ?> before, long live, Map<?, ?> after) {
    static Memory of(Tenant tenant, NodeProcess node) {
      return new Memory(node, pools(tenant, node), node.liveHeap(), pools(tenant, node));
    }

    /** A pool that is still releasing an earlier load must not hide another pool's growth. */
    Growth since(Memory level) {
      long charged = 0;
      for (Object pool : level.before.keySet()) {
        long from = Math.min((Long) level.before.get(pool), (Long) level.after.get(pool));
        long to = Math.max((Long) before.get(pool), (Long) after.get(pool));
        charged += Math.max(0, to - from);
      }
      return new Growth(live - level.live, charged);
    }
  }

  private record Growth(long live, long charged) {
    long allowed() {
      return charged * 3 / 2 + CONSTANT + REPETITIONS * PER_REPETITION;
    }

    void check(Load load, String state) {
      System.out.printf("%s: %s, %,d live, %,d charged%n", load.name(), state, live, charged);
      assertThat(live).as("%s: live bytes for %,d charged", state, charged).isLessThan(allowed());
    }
  }

  /** A node that gets no CPU time looks quiet, although its threads still hold their input. */
  private static Growth settledGrowth(Tenant tenant, Memory level) {
    level.node.awaitQuiet();
    int[] measurements = {0};
    return tenant
        .await()
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> Memory.of(tenant, level.node).since(level),
            growth -> growth.live < growth.allowed() || ++measurements[0] == MEASUREMENTS_MAX);
  }

  private static void measure(Tenant tenant, Load load) throws IOException, InterruptedException {
    Load.Repetition repetition = largestAccepted(tenant, load);
    tenant.nodes().forEach(NodeProcess::awaitQuiet);
    List<Memory> levels = tenant.nodes().stream().map(node -> Memory.of(tenant, node)).toList();

    int logged = tenant.node().log().length();

    long stored = tenant.node().storedBytes();

    int accepted = repeat(repetition, load.warmUp() + 1, repetitionsOf(load));

    levels.forEach(level -> settledGrowth(tenant, level).check(load, accepted + " accepted"));
    if (repetition instanceof Load.Lasting lasting) {
      lasting.reconnect();
      levels.forEach(level -> settledGrowth(tenant, level).check(load, "after a reconnect"));
    }
    // Load shedding would have freed the uncharged memory.
    assertThat(tenant.node().log().substring(logged)).doesNotContain("memory is low");
    if (repetition instanceof Load.Lasting lasting
        && levels.size() == 1
        && tenant.node().storedBytes() - stored > STORED_MIN) {
      growthAfterRestart(tenant, lasting).check(load, "after a restart");
    } else {
      tenant.replace();
    }
    for (Memory level : levels) {
      tenant
          .await()
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(
              () ->
                  assertThat(level.node.liveHeap() - level.live - tombstones(tenant, level.node))
                      .as("bytes left")
                      .isLessThan(CONSTANT));
    }
  }

  /** Contracts are slow to load, and a quarter of them exceed the uncharged allowance threefold. */
  private static int repetitionsOf(Load load) {
    boolean isSlow = load.name().equals("document contract /procedures");
    return isSlow && Tier.current() != Tier.LONG ? REPETITIONS / 4 : REPETITIONS;
  }

  /** The new process has no level from before the load, so it gets one by deleting the realm. */
  private static Growth growthAfterRestart(Tenant tenant, Load.Lasting load)
      throws IOException, InterruptedException {
    NodeProcess node = tenant.node();
    tenant.restartNode();
    load.reconnect();
    node.awaitQuiet();
    Memory loaded = Memory.of(tenant, node);
    tenant.replace();
    node.awaitQuiet();
    return loaded.since(Memory.of(tenant, node));
  }

  /** Warms a load up. It fails if the node refuses every size, since that would prove nothing. */
  static Load.Repetition largestAccepted(Tenant tenant, Load load) throws IOException {
    IOException refusal = null;
    for (LargeFields large : LargeFields.SIZES) {
      Load.Repetition repetition = load.opener().open(tenant, large);
      try {
        for (int i = 1; i <= load.warmUp(); i++) {
          repetition.send(i);
        }
        return repetition;
      } catch (IOException e) {
        refusal = e;
        System.out.printf("%s: length %d: %s%n", load.name(), large.length(), e);
        tenant.replace();
      }
    }
    throw new AssertionError("the node refuses this load from the start: " + refusal);
  }

  /** The testbed checks that another realm is served throughout. */
  @Test
  @LongTier
  void aNodeWithFullPoolsKeepsServingAndStartsAgain() throws Exception {
    testbed.run(
        tenant -> {
          // Any one of these loads would fill half of the heap.
          long heap = (Long) tenant.status(tenant.node()).get("heap_max_bytes");
          Load contracts = loads("document contract /procedures/[^/]*/description").getFirst();
          LargeFields large = new LargeFields((int) (heap / 4 / CONTRACTS));
          assertThat(repeat(contracts.opener().open(tenant, large), 1, CONTRACTS))
              .isGreaterThan(CONTRACTS / 4);
          int repetitions = (int) (heap / 200_000);
          for (Load load :
              loads("challenged .*authExtra|routed (PUBLISH payload|REGISTER .*attributes)")) {
            Load.Repetition repetition = load.opener().open(tenant, LargeFields.SIZES.getFirst());
            assertThat(repeat(repetition, 1, repetitions)).as(load.name()).isPositive();
          }
          tenant.node().awaitQuiet();
          assertThat(chargedBytes(tenant, tenant.node())).isGreaterThan(repetitions * 60_000L);
          // Until its next collection, the node can mistake garbage for a shortage.
          tenant
              .await()
              .ignoreExceptions()
              .untilAsserted(() -> tenant.join(Tenant.COLLEAGUE).close());

          tenant.restartNode();

          assertThat(tenant.call("contract.status", Tenant.REALM).toString())
              .contains("d1")
              .doesNotContain("problem", "d" + CONTRACTS);
        });
  }

  /** Returns the number of repetitions before the node refused one. */
  static int repeat(Load.Repetition repetition, int first, int count) {
    for (int i = 0; i < count; i++) {
      try {
        repetition.send(first + i);
      } catch (IOException _) {
        return i;
      }
    }
    return count;
  }

  private static long chargedBytes(Tenant tenant, NodeProcess node) {
    return pools(tenant, node).values().stream().mapToLong(Long.class::cast).sum();
  }

  /** Ended MQTT sessions stay in memory for a minute or two, and stay charged. */
  private static long tombstones(Tenant tenant, NodeProcess node) {
    return pools(tenant, node).get("mqtt_sessions") instanceof Long bytes ? bytes : 0;
  }

  private static Map<?, ?> pools(Tenant tenant, NodeProcess node) {
    return (Map<?, ?>) tenant.status(node).get("memory_pools");
  }
}
