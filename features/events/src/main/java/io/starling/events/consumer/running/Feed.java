package io.starling.events.consumer.running;

import io.starling.events.consumer.deadletter.DeadLetter;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Acknowledgements;
import io.starling.events.consumer.progress.Acknowledgements.Gaps;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.progress.RestoredLogs;
import io.starling.events.consumer.window.Delivery;
import io.starling.events.consumer.window.EventMemory;
import io.starling.events.consumer.window.EventRef.Origin;
import io.starling.events.consumer.window.Intake;
import io.starling.events.consumer.window.Window;
import io.starling.kit.report.LossCause;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Scope;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Passage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads one history into a consumer's {@link Window}, and records the progress in that history. It
 * reads the consumer's topic, or the dead letters that are being replayed.
 *
 * <p>If the memory budget is in use, the feed stalls. It drops the rest of the page, and reads the
 * page again when there is memory for it.
 *
 * <p>Threads: guarded by its dispatch's lock.
 */
final class Feed {

  /** The limit for the open events' bitmap, so that the progress fits in a store entry. */
  private static final long OPEN_BYTES_MAX = 400 << 10;

  /** How often a feed that holds events asks again for memory. */
  static final long MEMORY_RETRY_MILLIS = 1_000;

  /** The dispatch that a feed belongs to. */
  interface Host {

    /**
     * Runs a change under the dispatch's lock, and then continues the dispatch.
     *
     * @param change returns whether there is progress to save
     */
    void update(BooleanSupplier change);

    /** Returns milliseconds on a clock that does not jump. */
    long now();

    void wakeAt(long time);

    /** Continues the dispatch soon. It may be called from any thread. */
    void wake();

    Following follow(Origin origin, Start start, EventReader reader);

    /** Reports that the feed knows where it starts, or can read again. */
    void began();

    /** Returns whether progress is worth saving even if no event was read. */
    boolean savesIdleProgress();

    /** See {@link EventReader#passage}. */
    @Nullable Passage passage(KeptEvent event);

    /** Returns whether an event's receiver lists exclude the consumer, and counts it if so. */
    boolean skips(KeptEvent event);

    void lost(Origin origin, LossCause cause, long events);
  }

  /**
   * The memory that a stalled feed lacks.
   *
   * @param next for the next event
   * @param rest for the rest of the page
   */
  private record Shortage(long next, long rest) {}

  private final Origin origin;
  private final Host host;
  private final Window window;
  private final Intake intake;
  private final EventMemory memory;
  private final Map<Long, Reload> reloads = new HashMap<>();
  private final OpenEventCheck check;
  private final long openBytesMax;
  private final RestoredLogs restored = new RestoredLogs();

  private @Nullable Acknowledgements progress;
  private @Nullable Reading reading;
  private @Nullable Shortage shortage;
  private long memoryRetry;
  private @Nullable String obstacle;
  private boolean isCaughtUp;
  private boolean hasFed;
  private boolean isRenumbered;

  /** Expired events before the current page. They count once the position has passed them. */
  private long expired;

  /**
   * Creates a feed that does not read yet.
   *
   * @param before the saved progress; null if there is none
   */
  Feed(Origin origin, @Nullable Acknowledged before, Intake intake, Host host) {
    this.origin = origin;
    this.host = host;
    this.check = new OpenEventCheck(this, host);
    this.intake = intake;
    this.window = intake.window();
    this.memory = intake.memory();
    this.progress = before == null ? null : new Acknowledgements(before);
    this.openBytesMax = Math.max(OPEN_BYTES_MAX, before == null ? 0 : before.open().bytes());
  }

  /** Returns the progress, which must be known. */
  Acknowledgements progress() {
    return Objects.requireNonNull(progress);
  }

  /** Returns the progress to save; null until the feed's start is known. */
  @Nullable Acknowledged acknowledged() {
    return progress == null ? null : progress.now();
  }

  // ---------------------------------------------------------------------------- reading

  /** Starts to read after the saved progress, or at a start if there is none. */
  void begin(Start start) {
    Reading next = new Reading();
    reading = next;
    next.following =
        host.follow(origin, progress == null ? start : new Start.After(progress.received()), next);
  }

  /**
   * Continues to load waiting events, and reads the next page if it is wanted.
   *
   * @param wantsMore whether the window has room
   */
  void proceed(boolean wantsMore) {
    reloads.values().forEach(Reload::proceed);
    if (isCaughtUp()) {
      check.proceed();
    }
    if (!wantsMore || isFull()) {
      return;
    }
    if (shortage != null) {
      resume(shortage);
    } else if (reading != null && reading.nextPage != null) {
      Runnable nextPage = reading.nextPage;
      reading.nextPage = null;
      nextPage.run();
    }
  }

  /** With an empty window, the feed queues for the memory of one event. */
  private void resume(Shortage lacking) {
    boolean isDue = memoryRetry <= host.now();
    boolean hasMemory;
    if (window.bytes() == 0) {
      memory.request(lacking.next(), host::wake);
      hasMemory = memory.collect();
    } else {
      hasMemory = isDue && memory.tryAdd(window.bytes(), lacking.rest());
    }
    if (hasMemory) {
      shortage = null;
      begin(new Start.Earliest());
      return;
    }
    if (isDue) {
      obstacle = window.bytes() == 0 ? EventMemory.EXHAUSTED : null;
      memoryRetry = host.now() + MEMORY_RETRY_MILLIS;
    }
    host.wakeAt(memoryRetry);
  }

  private void stopReading() {
    if (reading != null) {
      reading.following.close();
      reading = null;
    }
  }

  /** Closes all reads, and ignores their late callbacks. */
  void stop() {
    stopReading();
    shortage = null;
    check.stop();
    reloads.values().forEach(Reload::stop);
    reloads.clear();
  }

  private void take(List<PlacedEvent> page) {
    long wallMillis = System.currentTimeMillis();
    int taken = 0;
    while (taken < page.size() && tryTake(page.get(taken), wallMillis)) {
      taken++;
    }
    memory.settle(window.bytes());
    if (taken > 0) {
      countMissed();
    }
    expired = 0;
    if (taken < page.size() && !isRenumbered) {
      long next = intake.memoryFor(page.get(taken).event());
      long rest = page.stream().skip(taken).mapToLong(each -> intake.footprint(each.event())).sum();
      shortage = new Shortage(next, Math.max(next, rest));
      memoryRetry = host.now() + MEMORY_RETRY_MILLIS;
      stopReading();
    }
    endReplayIfRead();
  }

  private boolean tryTake(PlacedEvent stored, long wallMillis) {
    if (origin == Origin.DEAD_LETTER && !progress().isOpen(EventNumber.of(stored))) {
      return true;
    }
    if (progress().reusesNumber(stored)) {
      restored.reused(stored);
      renumbered();
      return false;
    }
    PlacedEvent event = decode(stored);
    if (!intake.tryReserve(event.event())) {
      return false;
    }
    if (!progress().isNew(stored)) {
      return true;
    }
    if (host.skips(event.event())) {
      progress().done(EventNumber.of(stored));
    } else {
      hasFed = true;
      intake.take(origin, event, wallMillis);
    }
    return true;
  }

  private PlacedEvent decode(PlacedEvent stored) {
    DeadLetter letter = origin == Origin.DEAD_LETTER ? DeadLetter.read(stored) : null;
    return letter == null ? stored : letter.original();
  }

  private void endReplayIfRead() {
    if (origin == Origin.DEAD_LETTER && !progress().awaitsOpenEvents()) {
      stopReading();
    }
  }

  /** Counts the events that the position has just passed without receiving them. */
  private boolean countMissed() {
    Gaps gaps = progress().takeGaps();
    LossCause cause = expired > 0 ? Missed.EXPIRED : Missed.UNREADABLE;
    long events = gaps.lost(origin == Origin.TOPIC ? expired : 0);
    expired = 0;
    if (events > 0) {
      host.lost(origin, cause, events);
    }
    return events > 0;
  }

  /** One uninterrupted read of the history. */
  private final class Reading implements EventReader {

    private Following following = () -> {};

    /** Asks for the next page; null while a page is being read. */
    private @Nullable Runnable nextPage;

    private void ifCurrent(BooleanSupplier change) {
      host.update(() -> equals(reading) && change.getAsBoolean());
    }

    @Override
    public void begins(Place place) {
      ifCurrent(
          () -> {
            progress = progress == null ? startingAt(place) : progress;
            obstacle = null;
            host.began();
            return true;
          });
    }

    @Override
    public @Nullable Passage passage(KeptEvent event) {
      return origin == Origin.TOPIC ? host.passage(event) : null;
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {
      ifCurrent(
          () -> {
            nextPage = proceed;
            obstacle = null;
            isCaughtUp = false;
            Feed.this.take(events);
            return true;
          });
    }

    @Override
    public void passed(Place place) {
      ifCurrent(
          () -> {
            boolean hasMoved = progress().passed(place);
            boolean hasLost = countMissed();
            endReplayIfRead();
            return hasLost || (hasMoved && host.savesIdleProgress());
          });
    }

    @Override
    public void caughtUp() {
      ifCurrent(
          () -> {
            boolean isNews = !isCaughtUp;
            isCaughtUp = true;
            return isNews;
          });
    }

    /** The numbers of the new position can equal those of events in the window. */
    @Override
    public void moved(Place place) {
      ifCurrent(
          () -> {
            restored.moved(progress().received(), place);
            if (hasFed && !window.isEmpty()) {
              renumbered();
            } else if (origin == Origin.TOPIC) {
              countRestored();
              progress = startingAt(place);
            } else {
              host.lost(origin, Missed.UNREADABLE, progress().now().open().size());
              progress = startingAt(place);
              stopReading();
            }
            return true;
          });
    }

    @Override
    public void missed(long events, Place end) {
      ifCurrent(
          () -> {
            progress().missedUpTo(end);
            return false;
          });
      missed(events);
    }

    @Override
    public void missed(long events) {
      ifCurrent(
          () -> {
            expired += events;
            return false;
          });
    }

    @Override
    public void waits(String reason) {
      ifCurrent(
          () -> {
            obstacle = reason;
            isCaughtUp = false;
            return true;
          });
    }
  }

  private static Acknowledgements startingAt(Place place) {
    return new Acknowledgements(Acknowledged.upTo(place));
  }

  /** Stops the feed because its numbers have lost their meaning. The dispatch must restart. */
  void renumbered() {
    isRenumbered = true;
    stop();
  }

  RestoredLogs restoredLogs() {
    return restored;
  }

  /** Counts the open events that restored logs may lack, before the progress drops them. */
  void countRestored() {
    long events = restored.isEmpty() ? 0 : restored.takeLost(progress().now().open());
    if (events > 0) {
      host.lost(origin, Missed.HISTORY_RESTORED, events);
    }
  }

  boolean isRenumbered() {
    return isRenumbered;
  }

  // ---------------------------------------------------------------------------- reloading

  /** Schedules a held event for loading. {@link #proceed} must follow. */
  void reload(Delivery delivery) {
    reloads
        .computeIfAbsent(delivery.ref().number().sequence(), id -> new Reload(this, host, id))
        .add(delivery);
  }

  /** Reads one sequence after a number, and the others only after what has been read. */
  Following followFrom(long sequence, long number, EventReader reader) {
    return followAll(progress().received().with(sequence, number, null), reader);
  }

  /** Reads after a position, which becomes complete again when all members have answered. */
  Following followAll(Place place, EventReader reader) {
    Scope scope = new Scope(place.scope().history(), place.generation(), false);
    Place start = new Place(place.since(), place.numbers(), place.marks(), scope);
    return host.follow(origin, new Start.After(start), reader);
  }

  void load(Delivery delivery, PlacedEvent stored) {
    window.load(delivery, decode(stored));
  }

  void lose(Delivery delivery, LossCause cause) {
    if (window.lose(delivery)) {
      progress().done(delivery.ref().number());
      host.lost(origin, cause, 1);
    }
  }

  /** Closes a waiting event that an operator has erased. */
  void drop(Delivery delivery) {
    if (window.lose(delivery)) {
      progress().done(delivery.ref().number());
    }
  }

  /** Gives up the open events of a sequence that have not arrived since reading restarted. */
  void loseUnreceived(long sequence) {
    progress().closeUnreceived(sequence);
    countMissed();
    endReplayIfRead();
  }

  // ---------------------------------------------------------------------------- status

  /** Returns the size of the open events' bitmap. */
  long openBytes() {
    return progress == null ? 0 : progress.openBytes();
  }

  /** Returns whether the saved progress has no room for further waiting events. */
  boolean isFull() {
    return window.hasWaiting() && openBytes() > openBytesMax;
  }

  /** Returns whether the feed has read all stored events, and waits for new ones. */
  boolean isCaughtUp() {
    return isCaughtUp && reading != null;
  }

  /** Returns why the feed cannot read; null if it can. */
  @Nullable String obstacle() {
    return obstacle != null
        ? obstacle
        : reloads.values().stream()
            .map(Reload::obstacle)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }
}
