package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.NodeInternals;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of {@link IncidentTest}: a sequence of {@link Action}s, and the checks that follow it.
 *
 * <p>A script has the number of nodes, optionally the word {@code small} for small limits and some
 * {@link ItemKind}s, and then actions with the numbers of their hosts, as in {@code 3 task value:
 * write 0, kill 1, wait}.
 */
public final class Incident implements Callable<Void> {
  private static final int ACTIONS = 30;
  private static final Duration QUIET = Duration.ofSeconds(6);

  /** Kafka's client needs real time. {@code dev/run spool-trial} covers its spools. */
  private static final String NOT_SIMULATED = "kafka";

  private static final String SMALL = "SMALL";

  /** They leave room for a run's items, but make it page, wait and evict. */
  private static final List<String> SMALL_LIMITS =
      List.of(
          "cluster.link.queue=64KiB",
          "cluster.link.ring-threshold=2",
          "events.queue-size=1MiB",
          "limits.history-answer=2",
          "limits.memory-budget=16MiB",
          "limits.publication-names=1",
          "limits.retained-events=40",
          "limits.retained-size=1MiB",
          "mqtt.send-maximum=1",
          "mqtt.sessions.realm-size=64KiB",
          "store.checkpoint-size=1MiB",
          "tasks.realm-size=1MiB");

  private final Path folder;
  private final String script;
  private final List<String> taken = new ArrayList<>();
  private String setup;
  private Site site;

  /** Creates a run that plays a script, or draws one if the script is empty. */
  public Incident(Path folder, String script) {
    this.folder = folder;
    this.script = script;
  }

  @Override
  public Void call() throws Exception {
    RandomGenerator random =
        new SplittableRandom(new Random().nextLong()); // The simulation seeds it.
    try {
      if (script.isEmpty()) {
        draw(random);
      } else {
        play();
      }
      checkRest();
      return null;
    } catch (Exception | AssertionError failure) {
      String played = (setup + ": " + String.join(", ", taken)).toLowerCase(Locale.ROOT);
      throw new AssertionError(failure + " after \"" + played + "\"", failure);
    }
  }

  /** Some runs omit kinds, because the safeguards of one kind can hide that another has none. */
  private void draw(RandomGenerator random) throws Exception {
    Set<ItemKind> kinds = durableKinds();
    if (random.nextBoolean()) {
      kinds.removeIf(_ -> random.nextBoolean());
    }
    start(random.nextInt(2, 5), random.nextBoolean(), kinds);
    List<Action> weighted =
        Stream.of(Action.values())
            .flatMap(it -> Collections.nCopies(it.weight, it).stream())
            .toList();
    while (taken.size() < ACTIONS) {
      Action action = weighted.get(random.nextInt(weighted.size()));
      Host host = site.hosts.get(random.nextInt(site.hosts.size()));
      if (action.isPossible(site, host)) {
        take(action, host);
      }
    }
  }

  private void play() throws Exception {
    String[] parts = script.toUpperCase(Locale.ROOT).split("[:,]\\s+");
    String[] header = parts[0].split(" ");
    Set<ItemKind> kinds = EnumSet.noneOf(ItemKind.class);
    boolean isSmall = List.of(header).contains(SMALL);
    Stream.of(header).skip(isSmall ? 2 : 1).map(ItemKind::valueOf).forEach(kinds::add);
    start(Integer.parseInt(header[0]), isSmall, kinds);
    for (String step : List.of(parts).subList(1, parts.length)) {
      String[] words = step.strip().split(" ");
      Action action = Action.valueOf(words[0]);
      Host host =
          site.hosts.stream()
              .filter(it -> words.length == 1 || it.number() == Integer.parseInt(words[1]))
              .findFirst()
              .orElseThrow();
      assertThat(action.isPossible(site, host)).as("%s is possible", step).isTrue();
      take(action, host);
    }
  }

  private static Set<ItemKind> durableKinds() {
    return EnumSet.complementOf(EnumSet.of(ItemKind.RETAINED));
  }

  private void start(int nodes, boolean isSmall, Set<ItemKind> kinds) throws Exception {
    setup =
        nodes
            + (isSmall ? " " + SMALL : "")
            + kinds.stream().map(kind -> " " + kind).collect(Collectors.joining());
    List<String> limits = isSmall ? SMALL_LIMITS : List.of();
    site = new Site(folder, nodes, kinds.isEmpty() ? durableKinds() : kinds, limits, new Random());
    assertThat(NodeInternals.dataFolders(site.hosts.getFirst().node()))
        .as("each StoredData needs an ItemKind")
        .filteredOn(name -> !name.equals(NOT_SIMULATED))
        .hasSameElementsAs(durableKinds().stream().map(kind -> kind.folder).toList());
  }

  private void take(Action action, Host host) throws Exception {
    taken.add(action + " " + host.number());
    Simulation.current().log("action " + taken.getLast());
    action.take(site, host);
    site.excuseSplit();
  }

  private void checkRest() throws Exception {
    Simulation.current().log("all faults end");
    site.settle();
    site.followAdvice();
    site.await(site::alarms);
    for (Host host : site.hosts) {
      site.items.writeAt(host);
    }
    for (Host host : site.hosts) {
      assertThat(site.items.missing(host)).as("items that %s lacks", host).isEmpty();
    }
    site.await(site.readers::backlog);
    int deliveries;
    do {
      deliveries = site.readers.deliveries();
      Thread.sleep(QUIET);
    } while (site.readers.deliveries() > deliveries);
    site.readers.checkCanceledTasks();
    site.await(site::alarms);
  }
}
