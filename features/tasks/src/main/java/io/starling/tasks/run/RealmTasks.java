package io.starling.tasks.run;

import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogHost;
import io.starling.kit.log.LogNetwork;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.RemoteNode;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.Fields;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * One node's part in a realm's tasks. It has no threads, clocks, sockets or files of its own.
 *
 * <p>Threads: safe for all. The methods pass their work to the realm's thread.
 */
public final class RealmTasks {

  /** The time between two calls of {@link #tick}. */
  public static final long TICK_MILLIS = 100;

  // The first value of a message between nodes.
  static final String REPLICATE = "replicate";
  static final String POLL = "poll";
  static final String REQUEST = "request";

  private static final long REPLICATION_TIMEOUT_MILLIS = 3_000;
  private static final int TICKS_PER_SECOND = 10;
  private static final int TICKS_PER_MINUTE = 600;

  /**
   * The node's resources for a realm's tasks.
   *
   * @param thread runs its work in order, and never inside the call that submits it
   */
  public record Resources(
      LogHost host, LogFiles files, MemoryBudget budget, Executor thread, RandomGenerator random) {}

  private final Executor thread;
  private final RealmContext context;
  private final CatchUp catchUp;
  private final Election election;
  private final Forwarder forwarder;
  private final List<CompletableFuture<?>> resignations = new ArrayList<>();
  private final AtomicBoolean isTickDue = new AtomicBoolean();
  private long ticks;
  private boolean isClosed;

  /** Creates an instance, which reads its files at the first tick. */
  public RealmTasks(
      Uri realm,
      TaskSettings settings,
      Machine machine,
      Application application,
      Resources resources) {
    this.thread = resources.thread;
    TaskLog log =
        new TaskLog(
            realm,
            resources.host,
            resources.files,
            new Network(machine),
            this::execute,
            resources.random);
    Room room = new Room(realm, settings, machine, log.table(), resources.budget);
    this.context =
        new RealmContext(
            realm,
            settings,
            machine,
            application,
            log,
            room,
            new Counters(),
            this::execute,
            resources.random);
    Reentry reentry = new Reentry(machine);
    this.catchUp = new CatchUp(context, reentry);
    this.election = new Election(context, catchUp, reentry);
    this.forwarder = new Forwarder(context, election);
  }

  private void execute(Runnable work) {
    execute(work, () -> {});
  }

  private void execute(Runnable work, Runnable ifClosed) {
    thread.execute(() -> (isClosed ? ifClosed : work).run());
  }

  /** Handles a request of this node's client. The one reply arrives on the realm's thread. */
  public void submit(Request request, Consumer<Reply> then) {
    execute(() -> forwarder.submit(request, then), () -> then.accept(Reply.NO_RUNNER));
  }

  /** Handles a message that a peer has passed to {@link Machine#ask}. */
  public void receive(String sender, List<?> message, Consumer<List<?>> answer) {
    Fields in = new Fields(message);
    switch (in.text()) {
      case REPLICATE ->
          log()
              .replicated()
              .receive(
                  sender, 0, ByteBuffer.wrap(in.bytes()), last -> answer.accept(List.of(last)));
      case POLL -> execute(() -> answer.accept(election.report(in.flag())));
      case REQUEST -> execute(() -> serve(Request.from(in.nested()), in.flag(), answer));
      default -> answer.accept(List.of());
    }
  }

  private void serve(Request request, boolean mayBeLarge, Consumer<List<?>> answer) {
    Runner runner = election.runner();
    if (runner == null) {
      answer.accept(List.of());
    } else {
      runner.handle(request, mayBeLarge, reply -> answer.accept(reply.toValues()));
    }
  }

  /** Runs the periodic work. */
  public void tick() {
    if (isTickDue.compareAndSet(false, true)) {
      execute(this::advance);
    }
  }

  private void advance() {
    isTickDue.set(false);
    context.room().update();
    catchUp.update();
    election.tick();
    forwarder.tick();
    runner().ifPresent(Runner::tick);
    if (ticks % TICKS_PER_MINUTE == 0) {
      log().replicated().tidy();
    }
    if (ticks++ % TICKS_PER_SECOND == 0) {
      log().retry();
      election.everySecond();
      forwarder.expire(context.machine().uptime());
      runner().ifPresent(Runner::everySecond);
    }
    if (!election.holdsRole()) {
      resignations.forEach(resignation -> resignation.complete(null));
      resignations.clear();
    }
  }

  private Optional<Runner> runner() {
    return Optional.ofNullable(election.runner());
  }

  /**
   * Leaves the role of runner to other nodes, and completes when they have this node's entries.
   *
   * @param patience how long running attempts can take before they are interrupted
   */
  public CompletableFuture<?> resign(Duration patience) {
    CompletableFuture<?> resigned = new CompletableFuture<>();
    execute(
        () -> {
          election.leaveWithin(patience);
          resignations.add(resigned);
        },
        () -> resigned.complete(null));
    tick();
    return resigned;
  }

  /** Undoes {@link #resign}. */
  public void stay() {
    execute(election::stay);
  }

  /** Prepares a shutdown. Running attempts continue until {@link #resign} limits them. */
  public void stop() {
    execute(forwarder::stop);
    execute(election::leave);
  }

  /** Fails all requests, interrupts all workers, and closes the files. */
  public CompletableFuture<?> close() {
    return CompletableFuture.runAsync(
        () -> {
          isClosed = true;
          election.resign();
          forwarder.expire(Long.MAX_VALUE);
          context.room().close();
          log().replicated().close();
        },
        thread);
  }

  public Uri realm() {
    return context.realm();
  }

  public TaskLog log() {
    return context.log();
  }

  public Counters counters() {
    return context.counters();
  }

  /** Returns the latest counts, which are empty unless this node is the runner. */
  public Census census() {
    return runner().map(Runner::census).orElse(Census.NONE);
  }

  /** Returns the setting that has recently refused a task on this node. */
  public Optional<String> reachedLimit() {
    return runner().map(Runner::reachedLimit);
  }

  /** Returns whether this node has loaded its own entries, and those that it has missed. */
  public boolean hasCaughtUp() {
    return catchUp.hasCaughtUp();
  }

  /** Returns whether other nodes may have had entries for some time that this node lacks. */
  public boolean isLagging() {
    boolean hasHeardFromPeer = context.machine().peers().stream().anyMatch(catchUp::hasEntriesOf);
    return catchUp.isLagging() || (awaitsNewPeer() && !hasHeardFromPeer);
  }

  /** Returns whether a node has come up whose entries may not have arrived yet. */
  public boolean awaitsNewPeer() {
    Machine machine = context.machine();
    return machine.expectsPeer() || !machine.peers().stream().allMatch(catchUp::hasEntriesOf);
  }

  private record Network(Machine machine) implements LogNetwork {

    @Override
    public boolean isClustered() {
      return true;
    }

    @Override
    public List<RemoteNode> reachable() {
      return machine.peers();
    }

    @Override
    public boolean isWhole() {
      return machine.missingMembers() == 0;
    }

    @Override
    public void send(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
      machine.ask(
          to,
          List.of(REPLICATE, message),
          REPLICATION_TIMEOUT_MILLIS,
          values -> answer.accept(values.isEmpty() ? REFUSED : new Fields(values).number()));
    }
  }
}
