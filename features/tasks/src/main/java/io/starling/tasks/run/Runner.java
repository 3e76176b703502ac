package io.starling.tasks.run;

import io.starling.router.port.TaskUris;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Lineage;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.tasks.state.TaskTable;
import io.starling.wamp.message.WampUris;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The role of the one node that changes a realm's tasks and answers requests about them. */
final class Runner implements TaskTable.Listener {

  private static final long FULL_MILLIS = 60_000;

  /** The more tasks a sweep or a census visits, the less often it runs. */
  private static final int SWEPT_PER_MILLISECOND = 20;

  /** Bounds the entries that one sweep queues for the disk. */
  private static final int FAILED_PER_SWEEP = 5_000;

  private static final int STATUS_ROWS_MAX = 1_000;

  private final RealmContext context;
  private final CatchUp catchUp;
  private final BooleanSupplier yields;
  private final Dispatcher dispatcher;
  private final Replies replies;
  private final Repairs repairs;
  private final Followers followers;
  private final Compactor compactor;
  private final RevocationCleanup revocations;
  private long lastCreated;
  private long nextSweep;
  private long nextCensus;
  private long fullUntil;
  private boolean isClosed;
  private volatile Census census = Census.NONE;
  private volatile @Nullable String reachedLimit;

  /** {@code yields} is true while this node is about to leave the role to a node with room. */
  Runner(RealmContext context, CatchUp catchUp, BooleanSupplier yields) {
    this.yields = yields;
    this.context = context;
    this.catchUp = catchUp;
    this.dispatcher = new Dispatcher(context, this::isServing);
    this.replies = new Replies(context, this::isServing);
    this.repairs = new Repairs(context, dispatcher, replies);
    this.followers = new Followers(context, new TaskViews(context, dispatcher, false)::isCurrent);
    this.compactor = new Compactor(context, () -> !isClosed && catchUp.isComplete());
    this.revocations = new RevocationCleanup(context, catchUp);
    this.nextSweep = context.machine().uptime();
    this.nextCensus = nextSweep;
    context.table().setListener(this);
    context.table().unfinished().forEach(dispatcher::afterChange);
  }

  private boolean isServing() {
    return !isClosed && !catchUp.isBehind() && !catchUp.needsPoll();
  }

  /** Returns the latest counts. Any thread can call it. */
  Census census() {
    return census;
  }

  /**
   * Returns the setting that has refused a task within a minute, or null. Any thread can call it.
   */
  @Nullable String reachedLimit() {
    return reachedLimit;
  }

  @Override
  public void beforeChange(Task task) {
    dispatcher.beforeChange(task);
  }

  @Override
  public void afterChange(Task task) {
    dispatcher.afterChange(task);
    followers.changed(task);
  }

  // -------------------------------------------------------------------------------- requests

  /** Answers a request once everything that the answer shows is replicated. */
  void handle(Request request, boolean mayBeLarge, Consumer<Reply> then) {
    if (!isServing()) {
      then.accept(Reply.NO_RUNNER);
      return;
    }
    TaskViews views = new TaskViews(context, dispatcher, mayBeLarge);
    try {
      if (request instanceof Request.Repair repair && mayBeLarge) {
        new BulkRepair(repairs, repair, then).advance();
      } else if (!(request instanceof Request.Follow follow && waits(follow, then))) {
        Reply reply = Reply.of(execute(request, views));
        replies.show(views.unseen(), reply, then);
      }
    } catch (TaskRefusal refusal) {
      replies.send(refusal.reply, then);
    } catch (IOException unreadable) {
      replies.send(
          new Reply(WampUris.UNAVAILABLE, "a part of the task cannot be read at the moment"), then);
    }
  }

  private boolean waits(Request.Follow follow, Consumer<Reply> then) {
    return followers.await(
        findOutput(follow.id(), follow.caller()),
        follow,
        () -> handle(follow.withoutWait(), false, then));
  }

  private Object execute(Request request, TaskViews views) throws IOException {
    return switch (request) {
      case Request.Start start -> start(start);
      case Request.Get get -> views.details(find(get), get);
      case Request.Follow follow ->
          views.page(findOutput(follow.id(), follow.caller()), follow.after());
      case Request.Cancel cancel ->
          views.summary(cancel(find(cancel.id(), cancel.caller()), cancel.caller()));
      case Request.Retry retry ->
          views.summary(repairs.apply(Remedy.RETRY, find(retry.id(), Caller.OPERATOR)));
      case Request.Delete delete -> {
        repairs.apply(Remedy.DELETE, find(delete.id(), Caller.OPERATOR));
        yield Map.of(Remedy.DELETE.participle(), 1L);
      }
      case Request.Repair _ -> throw new TaskRefusal(Reply.TOO_LARGE); // A scan takes a turn.
      case Request.MarkRead read -> markRead(read);
      case Request.Search search -> views.list(search);
      case Request.Summary _ ->
          Census.take(context, dispatcher).procedures().entrySet().stream()
              .limit(STATUS_ROWS_MAX)
              .map(row -> row.getValue().view(row.getKey(), context.machine().name()))
              .toList();
    };
  }

  private Task find(Request.Get get) {
    Task task = find(get.id(), get.caller());
    Phase phase = task.state().phase();
    boolean showsAnswer =
        get.detail() != Request.Detail.ERROR_URI
            && (phase == Phase.COMPLETED || phase == Phase.FAILED);
    return showsAnswer ? findOutput(get.id(), get.caller()) : task;
  }

  private Task findOutput(UUID id, Caller caller) {
    Task task = find(id, caller);
    if (!context.application().mayReadOutput(caller, task.state().mandate())) {
      throw new TaskRefusal(
          WampUris.NOT_AUTHORIZED,
          "reading a task's output or outcome needs all roles that started it");
    }
    return task;
  }

  private Task find(UUID id, Caller caller) {
    Task task = context.table().find(id);
    if (task != null
        && task.isKept(context.slowestNow())
        && context.application().mayRead(caller, task.state().mandate())) {
      return task;
    }
    if ((task == null || !task.hasInput())
        && (context.machine().missingMembers() > 0 || !catchUp.isComplete())) {
      throw new TaskRefusal(
          WampUris.UNAVAILABLE,
          "the task is unknown here, but an unreachable node may have it; try again");
    }
    throw new TaskRefusal(Reply.NO_SUCH_TASK);
  }

  private static Map<String, ?> started(UUID id, boolean isNew) {
    return Map.of("id", TaskIds.text(id), "created", isNew);
  }

  private boolean repeats(Request.Start start, Task known) throws IOException {
    Mandate mandate = start.mandate();
    Input first = Input.from(new Fields(context.log().read(known.part(Slot.INPUT))));
    return first.digest().equals(start.input().digest())
        && (mandate.equals(known.state().mandate())
            || context.application().owns(mandate.caller(), known.state().mandate()));
  }

  private Map<String, ?> start(Request.Start start) throws IOException {
    Mandate mandate = start.mandate();
    if (context.application().standing(mandate) == Application.Standing.REVOKED) {
      throw new TaskRefusal(WampUris.NOT_AUTHORIZED, "the session's credential was revoked");
    }
    Task known = context.table().find(start.id());
    if (known != null && known.isCurrent(context.slowestNow())) {
      if (!repeats(start, known)) {
        throw new TaskRefusal(
            TaskUris.KEY_CONFLICT,
            "a task with this key has other arguments, or was started with wider permissions");
      }
      return started(start.id(), false);
    }
    Task earlier = context.table().find(start.plainId());
    if (earlier != null && earlier.isCurrent(context.slowestNow()) && repeats(start, earlier)) {
      return started(start.plainId(), false);
    }
    if (compactor.hasUnreplicatedFloor()) {
      throw new TaskRefusal(Reply.NO_RUNNER); // The next runner would use a lower round.
    }
    requireRoom(start);
    long now = context.now();
    long delay = start.delayMillis();
    int round =
        Math.max(context.table().floor().round(), known == null ? 0 : known.state().round() + 1);
    lastCreated = Math.max(lastCreated + 1, now * 1000);
    TaskState state =
        new TaskState(
            start.id(),
            mandate,
            round,
            lastCreated,
            Phase.WAITING,
            0,
            0,
            delay == 0 ? 0 : now + delay,
            context.after(start.deadline()) + delay,
            now,
            Lineage.EMPTY);
    context.log().put(state, Slot.INPUT, start.input().toValues());
    context.counters().started().increment();
    return started(start.id(), true);
  }

  private void requireRoom(Request.Start start) {
    if (yields.getAsBoolean()) {
      throw new TaskRefusal(Reply.NO_RUNNER); // The next runner gets the request.
    }
    String limit = context.room().limitFor(start.mandate().caller().user(), start.input().size());
    if (limit != null) {
      reachedLimit = limit;
      fullUntil = context.machine().uptime() + FULL_MILLIS;
      context.application().countLoss(TaskLosses.FULL, 1, start.mandate().procedure());
      throw new TaskRefusal(
          WampUris.LIMIT_EXCEEDED,
          "there is no room for another task until older tasks expire; see " + limit);
    }
  }

  private Task cancel(Task task, Caller caller) {
    if (!context.application().owns(caller, task.state().mandate())) {
      throw new TaskRefusal(WampUris.NOT_AUTHORIZED, "only its owner can cancel a task");
    }
    if (task.isUnfinished()) {
      dispatcher.cancel(task);
    }
    return task;
  }

  private boolean markRead(Request.MarkRead read) {
    TaskState state = find(read.id(), Caller.OPERATOR).state();
    boolean isFirst =
        state.isUnreadFailure() && state.isSeen() && state.updated() == read.failedAt();
    if (isFirst) {
      context.log().put(state.read(context.slowestNow()));
    }
    return isFirst;
  }

  // ------------------------------------------------------------------------------------ time

  void tick() {
    dispatcher.tick();
  }

  void everySecond() {
    long uptime = context.machine().uptime();
    followers.answerDue(uptime);
    if (uptime >= fullUntil) {
      reachedLimit = null;
    }
    revocations.everySecond();
    if (isServing()) {
      dispatcher.review();
      if (uptime >= nextSweep) {
        nextSweep =
            uptime + (sweep() ? context.table().usage().unfinished() / SWEPT_PER_MILLISECOND : 0);
      }
      if (uptime >= nextCensus) {
        nextCensus = uptime + context.table().all().size() / SWEPT_PER_MILLISECOND;
        census = Census.take(context, dispatcher);
        compactor.consider(census, reachedLimit != null || census.lacksRoom());
      }
    }
  }

  /** Fails the tasks that can never run. Returns false if more of them may be left. */
  private boolean sweep() {
    IdentityHashMap<Mandate, Application.Standing> standings = new IdentityHashMap<>();
    Function<Mandate, Application.Standing> decide = context.application()::standing;
    long slowestNow = context.slowestNow();
    int failed = 0;
    for (Task task : context.table().unfinished()) {
      if (dispatcher.failIfOver(
              task, standings.computeIfAbsent(task.state().mandate(), decide), slowestNow)
          && ++failed == FAILED_PER_SWEEP) {
        return false;
      }
    }
    return true;
  }

  /** Stops or resumes new attempts. */
  void setDraining(boolean drains) {
    dispatcher.setDraining(drains);
  }

  boolean isIdle() {
    return dispatcher.isIdle();
  }

  void close() {
    isClosed = true;
    dispatcher.close();
    followers.answerDue(Long.MAX_VALUE);
    context.table().setListener(TaskTable.Listener.NONE);
  }
}
