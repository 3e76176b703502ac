package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.starling.node.NodeInternals;
import io.starling.simulator.Simulation;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.View;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Compares two nodes after few {@link ChurnCycles} with the same nodes after many. */
public final class Churn implements Callable<Void> {

  /** Tombstones, idle histories and caches are gone after this time. */
  private static final Duration REST = Duration.ofSeconds(130);

  private static final long HEAP_SLACK = 1 << 20;

  /** Thread pools grow to their size, and the store's log gains and loses a segment. */
  private static final int SLACK = 4;

  /** The entries that a realm keeps for each deleted user and history, and the counts of losses. */
  private static final String RECORDS = "deleted_user|history_generation|history_removal|losses";

  /** What both nodes may keep of a cycle: those records, and the name of a deleted realm. */
  private static final long RECORD_BYTES = 4 << 10;

  private static final List<String> MAY_GROW =
      List.of(
          "simulator.",
          "testing.",
          // The records, and their indexes.
          "kit.data.Span",
          "store.Actor",
          "store.Cell",
          "store.Context",
          "store.Dot",
          "store.Entry",
          "store.Key",
          "store.Forgetting$",
          "wamp.uri.Uri",
          "events.DeletedSequences$",
          "events.EventStorage$Name",
          "router.history.api.",
          "security.durable.History",
          // Tables of recent things, which have limits of their own.
          "kit.report.",
          "mqtt.persistent.state.ChangeHistory$",
          "mqtt.persistent.state.VersionVector",
          "node.host.",
          "router.diagnostics.traffic.",
          "router.loop.Losses$",
          "router.memory.RetainedEntry",
          "router.port.Passage$",
          "security.authentication.Lockouts$");

  private final Path folder;
  private final int few;
  private final int many;

  /** All simulated threads run on the thread that creates the scenario. */
  private final long carrier = Thread.currentThread().threadId();

  /** Creates a run for numbers of cycles such as {@code 100 to 1000}. */
  public Churn(Path folder, String cycles) {
    this.folder = folder;
    this.few = Integer.parseInt(cycles.split(" to ")[0]);
    this.many = Integer.parseInt(cycles.split(" to ")[1]);
  }

  @Override
  public Void call() throws Exception {
    Fleet fleet = new Fleet(folder, 2, new Random());
    Host host = fleet.hosts.getFirst();
    ChurnCycles cycles = new ChurnCycles(fleet.cluster, host);

    cycles.useLastingRealmsOnAllLoops();
    long earlyCost = runUntil(few, cycles);
    Footprint early = Footprint.baseline(fleet.hosts, folder);
    List<Key> earlyKeys = keysOf(host);
    long lateCost = runUntil(many, cycles);
    Footprint late = Footprint.of(fleet.hosts, folder);

    Map<String, Long> grown = late.grownSince(early, (many - few) / ChurnCycles.VARIANTS);
    Simulation.current().log("early: " + early + ", cost " + earlyCost);
    Simulation.current().log("late: " + late + ", cost " + lateCost + ", grown " + grown);

    assertThat(NodeInternals.procedures(host.node()).all().stream().map(it -> it.name()))
        .filteredOn(name -> name.matches(".*\\.(delete|remove)") && !cycles.hasCalled(name))
        .map(name -> name.substring(0, name.lastIndexOf('.')))
        .as("add these kinds of object to ChurnCycles")
        .containsExactlyInAnyOrderElementsOf(ChurnCycles.LEFT_OUT.keySet());
    assertThat(grown.keySet())
        .filteredOn(type -> type.startsWith("io.starling."))
        .filteredOn(type -> MAY_GROW.stream().noneMatch(it -> type.startsWith("io.starling." + it)))
        .as("classes whose objects pile up")
        .isEmpty();
    assertThat(keysOf(host)).isSubsetOf(earlyKeys);
    assertThat(late.heapBytes())
        .as("heap")
        .isLessThan(early.heapBytes() + HEAP_SLACK + (many - few) * RECORD_BYTES);
    assertThat(late.threads()).as("threads").isLessThanOrEqualTo(early.threads() + SLACK);
    assertThat(late.files()).hasSizeLessThanOrEqualTo(early.files().size() + SLACK);
    assertThat(late.openFiles()).as("open files").isLessThanOrEqualTo(early.openFiles() + SLACK);
    assertThat(lateCost).as("bytes allocated by a cycle").isLessThan(earlyCost * 5 / 4);
    return null;
  }

  private static List<Key> keysOf(Host host) {
    View store = NodeInternals.store(host.node()).view();
    return Stream.concat(store.entries().map(Entry::key), store.tombstones())
        .filter(key -> !key.type().matches(RECORDS))
        .toList();
  }

  /**
   * Returns the cost of one of the last cycles: its allocations, which a busy machine does not
   * change.
   */
  private long runUntil(int count, ChurnCycles cycles) throws Exception {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    int measured = ChurnCycles.VARIANTS * Math.ceilDiv(few, 10);
    cycles.runUntil(count - measured);
    long before = threads.getThreadAllocatedBytes(carrier);
    cycles.runUntil(count);
    long cost = (threads.getThreadAllocatedBytes(carrier) - before) / measured;
    Thread.sleep(REST);
    return cost;
  }
}
