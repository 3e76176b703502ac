package io.starling.tasks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogHost;
import io.starling.kit.log.StubPeer;
import io.starling.kit.log.VirtualTime;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.RemoteNode;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine with the real task log on a simulated disk. Its links delay and reorder messages. */
final class SimulatedNode {

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final int tag;
  private @Nullable Process process;

  SimulatedFolder folder;
  long clockOffset;
  boolean expectsPeer;
  boolean isFenced;
  long freeSpace = Long.MAX_VALUE;

  /** Takes the clients' requests instead of the link. A waiting message has no timeout. */
  @Nullable List<Runnable> linkBacklog;

  SimulatedNode(SimulatedCluster cluster, int tag) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.tag = tag;
    this.folder = new SimulatedFolder(cluster.random);
  }

  boolean isUp() {
    return process != null;
  }

  RealmTasks tasks() {
    return process.tasks;
  }

  MemoryBudget budget() {
    return process.budget;
  }

  void start() {
    if (process == null) {
      process = new Process();
    }
  }

  void stop() {
    tasks().stop();
    CompletableFuture<?> stopped = tasks().resign(Duration.ofSeconds(1));
    cluster.runUntil("the node has resigned", stopped::isDone);
    cluster.runUntil("the node has closed", tasks().close()::isDone);
    assertThat(budget().used()).as("memory after the close").isZero();
    cutPower();
  }

  void cutPower() {
    if (process != null) {
      cluster.nodes.forEach(this::disconnect);
      process = null;
      folder = folder.restart();
    }
  }

  /** Loses all messages from and to this node, as in the moment before it crashes. */
  void silence() {
    silenceWhen(() -> true);
  }

  void silenceWhen(BooleanSupplier condition) {
    process.isSilent = condition;
  }

  boolean isRunner() {
    return isUp() && tasks().census() != Census.NONE;
  }

  void connect(SimulatedNode other) {
    if (other != this && isUp() && other.isUp() && !process.links.containsValue(other)) {
      RemoteNode link = new StubPeer(other.tag, other.process.id, "", "", 0);
      process.links.put(link, other);
      other.connect(this);
    }
  }

  void disconnect(SimulatedNode other) {
    if (isUp() && process.links.values().remove(other)) {
      process.expire();
      other.disconnect(this);
    }
  }

  private record Question(RemoteNode to, long deadline, Consumer<List<?>> answer) {}

  /** One start of the node. */
  private final class Process implements Machine {

    final UUID id = new UUID(cluster.random.nextLong(), tag);
    final Map<RemoteNode, SimulatedNode> links = new LinkedHashMap<>();
    final List<Question> questions = new ArrayList<>();
    final MemoryBudget budget = new MemoryBudget(cluster.memory, cluster.memory);
    final RealmTasks tasks;
    BooleanSupplier isSilent = () -> false;

    Process() {
      LogHost host = new LogHost(time.schedulerOf(this::run), 1 << 20, 1 << 24);
      tasks =
          new RealmTasks(
              Uri.of("realm"),
              cluster.settings,
              this,
              cluster.application,
              new RealmTasks.Resources(
                  host,
                  new LogFiles(folder, JournalKeys.NONE),
                  budget,
                  work -> time.after(0, () -> run(work)),
                  cluster.random));
      repeat(RealmTasks.TICK_MILLIS, tasks::tick);
      repeat(1_000, () -> host.tick(List.of(tasks.log().replicated())));
      repeat(1_000, this::expire);
    }

    void run(Runnable work) {
      if (process == this) {
        work.run();
      }
    }

    void repeat(long millis, Runnable work) {
      time.after(
          millis,
          () ->
              run(
                  () -> {
                    repeat(millis, work);
                    work.run();
                  }));
    }

    void expire() {
      for (Question question : List.copyOf(questions)) {
        if (time.millis() >= question.deadline || !links.containsKey(question.to)) {
          complete(question, List.of());
        }
      }
    }

    void complete(Question question, List<?> answer) {
      if (questions.remove(question)) {
        question.answer.accept(answer);
      }
    }

    @Override
    public void ask(
        RemoteNode peer, List<?> message, long timeoutMillis, Consumer<List<?>> answer) {
      if (linkBacklog != null && message.getFirst().equals(RealmTasks.REQUEST)) {
        linkBacklog.add(() -> ask(peer, message, timeoutMillis, answer));
        return;
      }
      Question question = new Question(peer, time.millis() + timeoutMillis, answer);
      questions.add(question);
      carry(
          peer,
          () ->
              links
                  .get(peer)
                  .tasks()
                  .receive(
                      name(), message, values -> carry(peer, () -> complete(question, values))));
    }

    void carry(RemoteNode link, Runnable arrival) {
      time.soon(
          () -> {
            if (links.containsKey(link)
                && !isSilent.getAsBoolean()
                && !links.get(link).process.isSilent.getAsBoolean()) {
              arrival.run();
            }
          });
    }

    @Override
    public String name() {
      return "node" + tag;
    }

    @Override
    public long uptime() {
      return time.millis();
    }

    @Override
    public long now() {
      return time.millis() + clockOffset;
    }

    @Override
    public LongSummaryStatistics clockOffsets() {
      LongSummaryStatistics offsets = new LongSummaryStatistics(1, 0, 0, 0);
      links.values().forEach(other -> offsets.accept(other.clockOffset - clockOffset));
      return offsets;
    }

    @Override
    public List<RemoteNode> peers() {
      return List.copyOf(links.keySet());
    }

    @Override
    public int missingMembers() {
      return cluster.nodes.size() - 1 - links.size();
    }

    @Override
    public boolean mayMemberReturn() {
      return missingMembers() > 0;
    }

    @Override
    public boolean isFenced() {
      return isFenced;
    }

    @Override
    public boolean expectsPeer() {
      return expectsPeer;
    }

    @Override
    public boolean isRestarting() {
      return cluster.isRestarting;
    }

    @Override
    public long freeSpace() {
      return freeSpace;
    }
  }
}
