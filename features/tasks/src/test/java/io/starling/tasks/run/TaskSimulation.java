package io.starling.tasks.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.TaskPolicy;
import io.starling.store.disk.SimulatedFolder;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.run.SimulatedApplication.Call;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.message.WampUris;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One seeded run of clients, workers and failures.
 *
 * <p>Each item of output is the previous item plus a random letter, and the result is the last
 * item. A doubled, missing or foreign item therefore shows at once.
 */
final class TaskSimulation {

  private static final int ITEMS = 6;
  private static final int TASKS = 8;

  enum Faults {
    ROLLING_RESTARTS,
    ONE_CRASH_AT_A_TIME,
    PARTITIONS
  }

  /** What some seed must reach for the simulation to mean anything. */
  enum Case {
    RESUMED,
    OUTPUT_DROPPED,
    CONFLICT,
    COMPACTED,
    CANCEL_WON,
    CANCEL_LOST,
    EXHAUSTED,
    DISK_REPLACED,
    UNSEEN_RESULT_LOST
  }

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final Faults faults;
  private final Set<Case> reached;
  private final List<Page> pages = new ArrayList<>();
  private final Set<String> attempts = new HashSet<>();

  TaskSimulation(long seed, Set<Case> reached) {
    this.cluster = new SimulatedCluster(seed);
    this.random = cluster.random;
    this.faults = Faults.values()[(int) (seed % Faults.values().length)];
    this.reached = reached;
  }

  void run() {
    int allowed = faults == Faults.ROLLING_RESTARTS ? 1 : 2;
    cluster.application.policies.put(
        SimulatedCluster.KEPT,
        new TaskPolicy(allowed, SimulatedCluster.DAY, null, 4, SimulatedCluster.DAY, null));
    cluster.application.capacity = random.nextInt(2, 8);
    cluster.application.worker = this::work;
    cluster.startNodes(random.nextInt(1, 5));
    for (int i = 0; i < TASKS; i++) {
      Page page = new Page();
      pages.add(page);
      cluster.time.after(random.nextInt(15_000), page::start);
      cluster.time.after(
          random.nextInt(10_000),
          () -> send(cluster.newTask(SimulatedCluster.BRIEF, "filler", 0, 10), _ -> {}));
    }
    for (int i = 0; i < 4; i++) {
      cluster.time.advance(random.nextInt(5_000));
      SimulatedNode any = cluster.anyNode();
      disturb(
          cluster.nodes.stream()
              .filter(node -> node.isRunner() && random.nextBoolean())
              .findFirst()
              .orElse(any));
    }
    cluster.heal();
    cluster.runUntil(
        "every page is done", () -> pages.stream().allMatch(page -> page.outcome != null));
    cluster.runUntil("all nodes agree", () -> pages.stream().allMatch(Page::isAgreed));
    for (Page page : pages) {
      page.verify();
    }
    assertThat(cluster.application.losses.keySet())
        .isSubsetOf(faults == Faults.ROLLING_RESTARTS ? Set.of() : Set.of("attempts_exhausted"));
    note(Case.COMPACTED, cluster.anyNode().tasks().log().table().floor().round() > 0);
  }

  private void note(Case which, boolean isReached) {
    if (isReached) {
      reached.add(which);
    }
  }

  private void disturb(SimulatedNode node) {
    switch (faults) {
      case ROLLING_RESTARTS -> {
        cluster.isRestarting = true;
        cluster.application.open().stream().limit(1).forEach(call -> call.crash());
        node.stop();
        cluster.isRestarting = false;
      }
      case ONE_CRASH_AT_A_TIME -> {
        crash(node);
        if (cluster.nodes.size() > 1 && random.nextInt(3) == 0) {
          node.folder = new SimulatedFolder(random);
          reached.add(Case.DISK_REPLACED);
        }
      }
      case PARTITIONS -> {
        node.clockOffset = random.nextInt(-2_000, 2_000);
        switch (random.nextInt(4)) {
          case 0 -> crash(node);
          case 1 -> node.disconnect(cluster.anyNode());
          default -> cluster.nodes.forEach(node::disconnect);
        }
      }
    }
    cluster.time.advance(random.nextInt(faults == Faults.PARTITIONS ? 8_000 : 2_000));
    if (faults != Faults.PARTITIONS || random.nextBoolean()) {
      cluster.heal();
    }
  }

  /** The node's last entries can stay on its own disk. Some users then give up. */
  private void crash(SimulatedNode node) {
    if (node.isUp() && random.nextInt(4) > 0) {
      node.silence();
      cluster.time.advance(random.nextInt(2_000));
      pages.forEach(page -> page.noteCrashOf(node));
    }
    node.cutPower();
  }

  private void work(Call call) {
    TaskState task = call.assignment.task();
    if (task.mandate().procedure().text().equals(SimulatedCluster.BRIEF)) {
      call.complete("");
      return;
    }
    boolean isNew = attempts.add(task.id() + " " + task.attempt());
    byte[] checkpoint = call.assignment.checkpoint();
    note(Case.RESUMED, checkpoint != null);
    cluster.time.soon(
        () -> {
          assertThat(isNew || faults == Faults.PARTITIONS)
              .as("an attempt's number is new")
              .isTrue();
          produce(call, checkpoint == null ? "" : new String(checkpoint, UTF_8));
        });
  }

  private void produce(Call call, String text) {
    if (call.isOver) {
      return;
    }
    if (faults != Faults.ROLLING_RESTARTS && random.nextInt(20) == 0) {
      call.crash();
    } else if (text.length() == ITEMS) {
      call.complete(text);
    } else {
      String next = text + (char) random.nextInt('a', 'z');
      call.signals.accept(
          new Signal.Progress(
              next.getBytes(UTF_8), random.nextInt(3) == 0 ? next.getBytes(UTF_8) : null));
      cluster.time.after(
          random.nextBoolean() ? 0 : random.nextInt(1_500), () -> produce(call, next));
    }
  }

  /** Repeats a request on any node until it succeeds. */
  private void send(Request request, Consumer<Map<?, ?>> then) {
    SimulatedNode node = cluster.anyNode();
    AtomicBoolean isOver = new AtomicBoolean();
    cluster.time.after(
        node.isUp() ? 3_000 : 100,
        () -> {
          if (!isOver.getAndSet(true)) {
            send(request, then);
          }
        });
    if (node.isUp()) {
      node.tasks()
          .submit(
              request,
              reply -> {
                if (reply.error() != null) {
                  assertThat(reply.error())
                      .as("the error of %s", request)
                      .isEqualTo(WampUris.UNAVAILABLE);
                } else if (!isOver.getAndSet(true)) {
                  then.accept((Map<?, ?>) reply.value());
                }
              });
    }
  }

  private static String textOf(Object payload) {
    return new String((byte[]) ((Map<?, ?>) payload).get(Reply.PAYLOAD), UTF_8);
  }

  /** A client that starts one task, follows it, and may cancel it. */
  private final class Page {

    final Request.Start task =
        cluster.newTask(
            SimulatedCluster.KEPT,
            "user" + random.nextInt(3),
            random.nextInt(4) == 0 ? 3_000 : 0,
            10);
    final List<String> items = new ArrayList<>();
    final List<Map<?, ?>> seenOutcomes = new ArrayList<>();
    boolean hadResultAtCrash;
    String position = "";
    @Nullable String outcome;

    void start() {
      send(
          task,
          _ -> {
            follow();
            cluster.time.after(random.nextInt(10_000), this::get);
            if (random.nextInt(4) == 0) {
              cluster.time.after(random.nextInt(5_000), this::cancel);
            }
          });
    }

    void noteCrashOf(SimulatedNode node) {
      Task stored = node.tasks().log().table().find(task.id());
      hadResultAtCrash |= stored != null && stored.state().phase() == Phase.COMPLETED;
      if (!position.isEmpty() && outcome == null && random.nextBoolean()) {
        cluster.time.soon(this::cancel);
      }
    }

    void get() {
      send(new Request.Get(task.id(), Caller.OPERATOR, Request.Detail.OUTCOME), this::see);
    }

    void see(Map<?, ?> view) {
      if (Phase.of((String) view.get("state")).isFinal()) {
        seenOutcomes.add(view);
      }
    }

    void cancel() {
      send(
          new Request.Cancel(task.id(), Caller.OPERATOR),
          view -> {
            see(view);
            reached.add(view.get("state").equals("canceled") ? Case.CANCEL_WON : Case.CANCEL_LOST);
          });
    }

    void follow() {
      send(new Request.Follow(task.id(), Caller.OPERATOR, position, 1_500), this::show);
    }

    void show(Map<?, ?> page) {
      List<String> dropped = items.subList(((Long) page.get("offset")).intValue(), items.size());
      note(Case.OUTPUT_DROPPED, !dropped.isEmpty());
      dropped.clear();
      for (Object item : (List<?>) page.get("output")) {
        assertThat(textOf(item))
            .startsWith(items.isEmpty() ? "" : items.getLast())
            .hasSize(items.size() + 1);
        items.add(textOf(item));
      }
      position = (String) page.get("position");
      Map<?, ?> view = (Map<?, ?>) page.get("task");
      see(view);
      if (page.get("done").equals(false)) {
        follow();
        return;
      }
      if (view.containsKey("result")) {
        assertThat(items).hasSize(ITEMS).endsWith(textOf(view.get("result")));
      }
      outcome = view.get("state") + " " + items;
      note(Case.CONFLICT, view.containsKey("conflict"));
      note(Case.EXHAUSTED, view.get("state").equals("failed"));
    }

    /** Reads each node's own disk, because a request would only ask the runner. */
    boolean isAgreed() {
      Set<Object> outcomes = new HashSet<>();
      for (SimulatedNode node : cluster.nodes) {
        TaskLog log = node.tasks().log();
        Task stored = log.table().find(task.id());
        if (stored == null || !stored.hasInput()) {
          return false;
        }
        try {
          outcomes.add(
              List.of(
                  stored.state(),
                  Arrays.deepToString(
                      log.read(stored.part(stored.state().outcomeSlot())).toArray())));
        } catch (IOException _) {
          return false;
        }
      }
      return outcomes.size() == 1;
    }

    void verify() {
      String first = outcome;
      outcome = null;
      position = random.nextBoolean() ? "" : position;
      follow();
      cluster.runUntil("the page is done again", () -> outcome != null);
      Map<?, ?> last = seenOutcomes.getLast();
      note(
          Case.UNSEEN_RESULT_LOST,
          hadResultAtCrash && !last.containsKey("result") && faults != Faults.PARTITIONS);
      if (faults != Faults.PARTITIONS || !(last.containsKey("conflict") || wasAcceptedTwice())) {
        assertThat(outcome).isEqualTo(first);
        for (String field : List.of("state", "attempt", "updated", "output_count", "conflict")) {
          assertThat(seenOutcomes.stream().map(view -> view.get(field)).distinct())
              .as("the %s of an outcome", field)
              .hasSize(1);
        }
        assertThat(last.get("conflict")).isNull();
      }
    }

    /** Both sides of a partition have started the task, and one of them after a compaction. */
    boolean wasAcceptedTwice() {
      return cluster.anyNode().tasks().log().table().find(task.id()).state().round() > 0
          && seenOutcomes.stream().map(view -> view.get("created")).distinct().count() > 1;
    }
  }
}
