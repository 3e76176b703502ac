package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Acknowledgements;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.progress.Reader;
import io.starling.events.consumer.progress.Report.State;
import io.starling.events.consumer.progress.Traffic;
import io.starling.events.consumer.window.EventMemory;
import io.starling.events.consumer.window.EventRef;
import io.starling.events.consumer.window.EventRef.Origin;
import io.starling.events.consumer.window.Intake;
import io.starling.events.consumer.window.WaitingIndex;
import io.starling.events.consumer.window.Window;
import io.starling.kit.report.LossCause;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Start;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Passage;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a consumer on this node, with fixed settings. It ends when the settings change or no
 * worker can be called. The next run continues from its progress.
 *
 * <pre>
 *   history --> Feed --> Intake --> Window --> Attempts --> worker
 *      |                             ^  |          |
 *      +------> Reload --------------+  v          +--> dead-letter topic
 *                                 WaitingIndex
 * </pre>
 *
 * <p>Threads: safe for all. One lock guards the dispatch and all its parts.
 */
final class Dispatch implements Feed.Host, Attempts.Host {

  /** Delays follow the wall clock, which can jump, so long waits are checked this often. */
  private static final long WAIT_MILLIS_MAX = 60_000;

  private static final Duration IDLE_SAVE_PERIOD = Duration.ofHours(1);

  private static final long CLOCK_STEP_MILLIS = 5_000;

  /** The open events' bitmap has several copies: live, in a snapshot, and in the store. */
  private static final long BITMAP_COPIES = 6;

  private static final String TOO_MANY_WAITING =
      "too many events are delayed or waiting for a retry; no further events are read until some"
          + " are processed";

  private static final String OVERDUE_CALL =
      "a call has timed out, but the worker is still running it; later events with the same key"
          + " wait for that call";

  /** Receives a dispatch's news on any thread, and must not block. */
  interface Listener {

    /** There is progress to save. */
    void progressed();

    /** The dispatch has begun or is over. */
    void turned();
  }

  /**
   * The starting or current position of a dispatch.
   *
   * @param done the progress in the topic; null if it is not known where the consumer starts
   * @param replay the progress in the dead letters that are replayed; null if there are none
   */
  record Checkpoint(@Nullable Acknowledged done, @Nullable Acknowledged replay, State state) {}

  private final Definition definition;
  private final AtomicLong countedAhead;
  private final Surroundings surroundings;
  private final Listener listener;
  private final CreatorRights rights;
  private final Traffic traffic;
  private final long startMillis = System.currentTimeMillis();
  private final long startNanos = System.nanoTime();

  private final Object lock = new Object();
  private final WaitingIndex index;
  private final EventMemory memory;
  private final Window window;
  private final Intake intake;
  private final Map<Origin, Feed> feeds = new EnumMap<>(Origin.class);
  private final Attempts attempts;

  private State state;
  private boolean hasEnded;
  private boolean isClosed;
  private boolean lacksMemory;
  private long wakeTime = Long.MAX_VALUE;
  private long idleSavedAt = startMillis;

  /** How far the wall clock has been ahead of {@link #now}. */
  private long clockLead;

  /** Creates a dispatch that does nothing yet. */
  Dispatch(
      Definition definition,
      Checkpoint before,
      LocalConsumer.Shared shared,
      Surroundings surroundings,
      Listener listener) {
    ConsumerDocument document = definition.document();
    this.definition = definition;
    this.surroundings = surroundings;
    this.listener = listener;
    this.state = before.state.waiting(null);
    this.countedAhead = shared.countedAhead();
    this.rights = surroundings.rightsOf(definition);
    this.traffic = surroundings.trafficIn(definition.realm());
    this.index = new WaitingIndex(surroundings.scratchFolder());
    this.memory = new EventMemory(surroundings.memoryIn(definition.realm()));
    this.window =
        new Window(document.window(), index, ref -> progressOf(ref).retryOf(ref.number()));
    this.intake = new Intake(document, window, memory);
    this.attempts = new Attempts(definition, window, shared, surroundings, this);
    addFeed(Origin.TOPIC, before.done);
    if (before.replay != null) {
      addFeed(Origin.DEAD_LETTER, before.replay);
    }
  }

  private void addFeed(Origin origin, @Nullable Acknowledged before) {
    Acknowledged limited =
        before == null ? null : before.limitedBy(definition.document().schedule(), now());
    feeds.put(origin, new Feed(origin, limited, intake, this));
  }

  private Feed feed(Origin origin) {
    return Objects.requireNonNull(feeds.get(origin));
  }

  /** Starts to read. */
  void begin() {
    synchronized (lock) {
      attempts.begin();
      feeds.values().forEach(feed -> feed.begin(definition.start()));
    }
  }

  Definition definition() {
    return definition;
  }

  // ---------------------------------------------------------------------------- running

  @Override
  public void update(BooleanSupplier change) {
    boolean hasProgressed;
    boolean isOver;
    synchronized (lock) {
      if (isClosed) {
        return;
      }
      hasProgressed = change.getAsBoolean();
      String refusal = hasEnded ? null : rights.refusal();
      if (refusal != null) {
        stop(refusal);
      } else if (!hasEnded && !surroundings.exists(definition)) {
        end(); // A new realm of the same name must not receive the events in memory.
      }
      hasProgressed |= !hasEnded && proceed();
      isOver = isOver();
    }
    if (hasProgressed) {
      listener.progressed();
    }
    if (isOver) {
      listener.turned();
    }
  }

  /** Starts every event that can start, fetches more, and returns whether it started any. */
  private boolean proceed() {
    boolean hasStarted = attempts.startReady();
    if (feeds.values().stream().anyMatch(Feed::isRenumbered)) {
      if (window.slots().open() == 0 && !window.hasReady()) {
        end(); // The events in memory are processed first, because the history may lack them.
      }
      return hasStarted;
    }
    long wallMillis = System.currentTimeMillis();
    boolean hasClockGoneBack = wallMillis - now() < clockLead - CLOCK_STEP_MILLIS;
    clockLead = hasClockGoneBack ? wallMillis - now() : Math.max(clockLead, wallMillis - now());
    if (window.delayed() > 0 && hasClockGoneBack) {
      end(); // The clock was set back, so the next dispatch computes the due times again.
      return hasStarted;
    }
    recall(wallMillis);
    boolean wantsMore = !lacksMemory && intake.wantsMore(wallMillis);
    feeds.values().forEach(feed -> feed.proceed(wantsMore));
    return hasStarted;
  }

  private void recall(long wallMillis) {
    long now = now();
    lacksMemory = !memory.keepTrack(window.hasWaiting() ? bookkeepingBytes() : 0);
    if (window.hasWaiting()) {
      boolean hasMore =
          window.recall(now, wallMillis, bytes -> memory.tryAdd(window.bytes(), bytes));
      window.takeRecalled().forEach(delivery -> feed(delivery.ref().origin()).reload(delivery));
      long wait = window.millisToRecall(now, wallMillis);
      lacksMemory |= wait <= 0 && window.bytes() == 0 && !hasMore;
      if (hasMore) {
        wakeAt(now);
      } else if (wait != Long.MAX_VALUE) { // Due events that found no room get it when a call ends.
        wakeAt(now + (wait > 0 ? Math.min(wait, WAIT_MILLIS_MAX) : Feed.MEMORY_RETRY_MILLIS));
      }
    }
    if (lacksMemory) {
      wakeAt(now + Feed.MEMORY_RETRY_MILLIS);
    }
  }

  private long bookkeepingBytes() {
    long bitmaps = feeds.values().stream().mapToLong(Feed::openBytes).sum();
    return window.bookkeepingBytes() + BITMAP_COPIES * bitmaps;
  }

  @Override
  public long now() {
    return startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  @Override
  public void wakeAt(long time) {
    if (time < wakeTime) {
      wakeTime = time;
      surroundings.later(
          () -> update(() -> woke(time)), TimeUnit.MILLISECONDS.toNanos(time - now()));
    }
  }

  /** Time alone can change the status, for example when an event becomes due. */
  private boolean woke(long time) {
    wakeTime = wakeTime == time ? Long.MAX_VALUE : wakeTime;
    return true;
  }

  @Override
  public void wake() {
    surroundings.later(() -> update(() -> false), 0);
  }

  // ---------------------------------------------------------------------------- for the parts

  @Override
  public Following follow(Origin origin, Start start, EventReader reader) {
    ConsumerDocument document = definition.document();
    MatchPolicy match = origin == Origin.TOPIC ? document.match() : MatchPolicy.EXACT;
    Uri topic = origin == Origin.TOPIC ? document.topic() : document.deadLetter();
    return surroundings
        .source()
        .follow(definition.realm(), match, Objects.requireNonNull(topic), start, reader);
  }

  @Override
  public void began() {
    listener.turned();
  }

  /**
   * A history that refuses publications needs to know at once that the consumer has passed events
   * of other topics. Any other history only needs it to let them expire.
   */
  @Override
  public boolean savesIdleProgress() {
    if (now() - idleSavedAt < IDLE_SAVE_PERIOD.toMillis()) {
      return surroundings.keepsUnread(definition);
    }
    idleSavedAt = now();
    return true;
  }

  @Override
  public @Nullable Passage passage(KeptEvent event) {
    return rights.passage(event);
  }

  @Override
  public boolean skips(KeptEvent event) {
    boolean isExcluded = rights.isExcludedFrom(event);
    if (isExcluded) {
      traffic.skipped();
      surroundings.skipped(definition.subject(), event.topic());
    }
    return isExcluded;
  }

  @Override
  public void lost(Origin origin, LossCause cause, long events) {
    if (origin == Origin.DEAD_LETTER) {
      surroundings.lost(definition.subject(), Missed.DEAD_LETTER_EXPIRED, events);
    } else {
      long counted = countedAhead.getAndUpdate(ahead -> Math.max(0, ahead - events));
      surroundings.lost(definition.subject(), cause, Math.max(0, events - counted));
    }
  }

  @Override
  public Acknowledgements progressOf(EventRef event) {
    return feed(event.origin()).progress();
  }

  @Override
  public void released() {
    memory.settle(window.bytes());
  }

  // ---------------------------------------------------------------------------- ending

  @Override
  public void stop(String reason) {
    state = state.waiting(reason);
    end();
  }

  /** Reads and starts no more events. Calls in flight may still finish. */
  void end() {
    synchronized (lock) {
      hasEnded = true;
      feeds.values().forEach(Feed::stop);
    }
  }

  /** Returns whether the dispatch has ended and has no call in flight. */
  boolean isOver() {
    synchronized (lock) {
      return hasEnded && window.slots().open() == 0;
    }
  }

  /** Releases the memory and files of a dispatch that is over. Its progress stays readable. */
  void close() {
    synchronized (lock) {
      state = state();
      isClosed = true;
      feed(Origin.TOPIC).countRestored();
      memory.close();
      index.close();
    }
  }

  // ---------------------------------------------------------------------------- status

  /** Returns the progress in the topic; null before it is known where the consumer starts. */
  @Nullable Acknowledged acknowledged() {
    synchronized (lock) {
      Feed feed = feed(Origin.TOPIC);
      Acknowledged done = feed.acknowledged();
      return done != null && isClosed && feed.isRenumbered() ? done.rewound() : done;
    }
  }

  Checkpoint checkpoint() {
    synchronized (lock) {
      Feed replay = feeds.get(Origin.DEAD_LETTER);
      return new Checkpoint(acknowledged(), replay == null ? null : replay.acknowledged(), state());
    }
  }

  boolean isCaughtUp() {
    synchronized (lock) {
      return feed(Origin.TOPIC).isCaughtUp();
    }
  }

  Reader reader() {
    synchronized (lock) {
      Acknowledged done = acknowledged();
      return done == null
          ? Reader.idle(null)
          : new Reader(
              this,
              done.without(window.loaded(Origin.TOPIC)),
              feed(Origin.TOPIC).progress().taken(),
              isCaughtUp());
    }
  }

  private State state() {
    if (isClosed) {
      return state;
    }
    String error = attempts.lastError();
    return new State(
        window.oldestDueMillis(System.currentTimeMillis()),
        state.carriedExpired(),
        state.waits() == null ? obstacle() : state.waits(),
        error == null ? state.lastError() : error,
        error == null ? state.lastErrorMillis() : attempts.lastErrorMillis(),
        attempts.activity());
  }

  /** Returns why some or all events cannot start; null if nothing holds them up. */
  private @Nullable String obstacle() {
    for (Feed feed : feeds.values()) {
      if (feed.obstacle() != null) {
        return feed.obstacle();
      }
    }
    if (attempts.obstacle() != null) {
      return attempts.obstacle();
    }
    if (lacksMemory) {
      return EventMemory.EXHAUSTED;
    }
    if (window.isSaturated() || feed(Origin.TOPIC).isFull()) {
      return TOO_MANY_WAITING;
    }
    return window.awaitsOverdueCall() ? OVERDUE_CALL : null;
  }
}
