package io.starling.router.scenario;

import io.starling.router.Router;
import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The durable histories of a node as the core sees them, without disks. */
final class TestHistories implements HistoryStorage {

  private final long node;
  private final List<List<EventRun>> told;
  private final List<Numbered> all = new ArrayList<>();
  private int pageSize = 3;
  private long sequences;
  private long clockAhead;
  private boolean isRestarting;
  private boolean isLeaving;
  private int parts;
  private int pages;
  private int eventsRead;
  private int endLookups;

  /**
   * Makes the histories of a node.
   *
   * @param told what nodes tell each other, shared by all
   */
  TestHistories(long node, List<List<EventRun>> told) {
    this.node = node;
    this.told = told;
  }

  /** Keeps the events of each router of a scenario. */
  static List<TestHistories> of(Scenario scenario) {
    List<TestHistories> histories = new ArrayList<>();
    List<List<EventRun>> told = new ArrayList<>();
    for (int node = 0; node < scenario.cluster().nodes(); node++) {
      TestHistories made = new TestHistories(node + 1, told);
      scenario.cluster().router(node).router().keepHistories(made);
      histories.add(made);
    }
    return histories;
  }

  @Override
  public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
    if (isRestarting) {
      isRestarting = false;
      return all.getLast().reopenWith(stamps);
    }
    Numbered made = new Numbered(settings, stamps, nextSequence());
    all.add(made);
    return made;
  }

  @Override
  public CompletableFuture<Place> endOfRemoved(Uri realm, Place position) {
    endLookups++;
    return CompletableFuture.completedFuture(
        all.stream()
            .filter(history -> position.belongsTo(history.settings))
            .map(history -> Place.START.with(history.sequence, history.events.size(), null))
            .reduce(Place.START, Place::merged));
  }

  @Override
  public void handOver() {
    isLeaving = true;
  }

  @Override
  public boolean isLeaving() {
    return isLeaving;
  }

  /** Returns how often other nodes have asked this one for events. */
  int parts() {
    return parts;
  }

  /** Sets how many events are read at once. */
  void setPageSize(int events) {
    pageSize = events;
  }

  /** Returns how many pages this node has put together from the logs. */
  int pages() {
    return pages;
  }

  /** Returns the commits of the history that was opened last. */
  TestCommits commits() {
    return all.getLast().commits;
  }

  /** Keeps the history that was opened last for a node's new process. */
  void restartIn(Router router) {
    isRestarting = true;
    commits().restart();
    router.keepHistories(this);
  }

  /** Loses the latest events, like a disk that is restored from a snapshot. */
  void loseLatest(int events) {
    for (Numbered history : all) {
      history.events.subList(history.last() - events, history.last()).clear();
      history.commits.restart();
    }
  }

  int eventsRead() {
    return eventsRead;
  }

  /** Returns how often this node has looked up the end of a removed history. */
  int endLookups() {
    return endLookups;
  }

  boolean isEmpty() {
    return all.stream().allMatch(history -> history.events.isEmpty());
  }

  /** Forgets the oldest events. */
  void forget(int events) {
    all.forEach(history -> history.forgotten += events);
  }

  /** Acts as a new node with empty logs, whose clock is ahead by so many milliseconds. */
  void replaceNode(long ahead) {
    clockAhead = ahead;
    for (Numbered history : all) {
      history.sequence = nextSequence();
      history.events.clear();
      history.commits.restart();
    }
  }

  private long nextSequence() {
    return node + 100 * sequences++;
  }

  private record Run(
      long sequence,
      long from,
      long last,
      List<EventHistory.Entry> events,
      List<Integer> numbers,
      Place.@Nullable Mark previous,
      long lineage)
      implements EventRun {

    @Override
    public boolean isOwn() {
      return true;
    }

    @Override
    public long to() {
      return numbers.isEmpty() ? from - 1 : numbers.getLast();
    }

    @Override
    public long number(int index) {
      return numbers.get(index);
    }
  }

  private final class Numbered implements NumberedHistory, TestCommits.Log {

    private final HistorySettings settings;
    private final TestCommits commits = new TestCommits(this, told);
    private Stamps stamps;
    private final List<Entry> events = new ArrayList<>();
    private int forgotten;
    private long sequence;

    Numbered(HistorySettings settings, Stamps stamps, long sequence) {
      this.settings = settings;
      this.sequence = sequence;
      this.stamps = stamps;
    }

    Numbered reopenWith(Stamps next) {
      stamps = next;
      stamps.seen(position());
      return this;
    }

    @Override
    public CommitFeed commits() {
      return commits;
    }

    @Override
    public Stamps stamps() {
      return stamps;
    }

    @Override
    public int last() {
      return events.size();
    }

    @Override
    public EventRun run(int from, int to) {
      List<Entry> some = List.copyOf(events.subList(from - 1, to));
      List<Integer> numbers = IntStream.rangeClosed(from, to).boxed().toList();
      return new Run(sequence, from, to, some, numbers, null, TestCommits.LINEAGE);
    }

    private long firstAfter(Place place) {
      long next = 1;
      if (place.has(sequence)) {
        next = place.of(sequence) + 1;
      } else {
        while (next <= events.size()
            && events.get((int) next - 1).unixMillis() < place.newSequencesSince()) {
          next++;
        }
      }
      return next;
    }

    /** Leaves out other topics as an index does: all but the last event searched. */
    private List<EventRun> runs(PageRequest request) {
      TopicPattern topics = request.topics();
      int from = (int) Math.max(firstAfter(request.place()), forgotten + 1);
      int to = Math.min(events.size(), from - 1 + pageSize);
      List<Integer> numbers =
          IntStream.rangeClosed(from, to)
              .filter(
                  number ->
                      number == to
                          || topics == null
                          || TopicMatch.matches(
                              topics.match(), topics.uri(), events.get(number - 1).event().topic()))
              .boxed()
              .toList();
      eventsRead += numbers.size();
      return List.of(
          new Run(
              sequence,
              from,
              events.size(),
              numbers.stream().map(number -> events.get(number - 1)).toList(),
              numbers,
              mark(from - 1),
              0));
    }

    private Place.@Nullable Mark mark(int number) {
      if (number <= forgotten || number > events.size()) {
        return null;
      }
      Entry entry = events.get(number - 1);
      return new Place.Mark(entry.event().id(), entry.unixMillis());
    }

    @Override
    public EventPage next(PageRequest request, List<byte[]> others, int missing) {
      pages++;
      Place place = request.place();
      List<EventRun> runs = new ArrayList<>(runs(request));
      others.forEach(part -> runs.addAll(told.get(ByteBuffer.wrap(part).getInt())));
      return EventPage.of(place, runs, missing == 0);
    }

    @Override
    public List<LogExtent> extents() {
      return List.of(new LogExtent(sequence, forgotten + 1L, events.size()));
    }

    @Override
    public List<LogExtent> openExtents() {
      return extents();
    }

    @Override
    public List<LogExtent> extents(byte[] part) {
      return told.get(ByteBuffer.wrap(part).getInt()).stream()
          .map(run -> new LogExtent(run.sequence(), run.from(), run.last()))
          .toList();
    }

    @Override
    public byte[] part(PageRequest request) {
      parts++;
      told.add(runs(request));
      return ByteBuffer.allocate(Integer.BYTES).putInt(told.size() - 1).array();
    }

    @Override
    public byte[] partBefore(PageRequest request, int count) {
      int from = (int) Math.min(firstAfter(request.place()) - 1, events.size());
      List<Integer> numbers =
          IntStream.iterate(from, number -> number > forgotten, number -> number - 1)
              .limit(Math.min(count, pageSize))
              .boxed()
              .toList();
      List<Entry> found = numbers.stream().map(number -> events.get(number - 1)).toList();
      Run run = new Run(sequence, from, forgotten + 1L, found, numbers, null, 0);
      told.add(found.isEmpty() ? List.of() : List.of(run));
      return ByteBuffer.allocate(Integer.BYTES).putInt(told.size() - 1).array();
    }

    @Override
    public List<EventRun> runsIn(byte[] part) {
      return told.get(ByteBuffer.wrap(part).getInt());
    }

    @Override
    public @Nullable Place behind(long publication) {
      for (int i = forgotten; i < events.size(); i++) {
        if (events.get(i).event().id() == publication) {
          return Place.at(events.get(i).unixMillis() - 10_000).with(sequence, i + 1L, mark(i + 1));
        }
      }
      return null;
    }

    @Override
    public boolean hasRoom() {
      return !isLeaving;
    }

    @Override
    public Added add(KeptEvent event, long unixMillis, long now) {
      events.add(new Entry(stamps.next(unixMillis), unixMillis + clockAhead, event));
      commits.added();
      return new Added(true, 0, 0, 0);
    }

    @Override
    public void setBounds(HistorySettings bounds) {}

    @Override
    public int clear() {
      throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable Entry find(long publication, long now) {
      return events.stream()
          .skip(forgotten)
          .filter(entry -> entry.event().id() == publication)
          .findAny()
          .orElse(null);
    }

    @Override
    public List<Entry> after(long position, int wanted, long now) {
      return events.stream()
          .skip(forgotten)
          .filter(entry -> entry.position() > position)
          .limit(wanted)
          .toList();
    }

    @Override
    public List<Entry> before(long position, int wanted, long now) {
      return events.reversed().stream()
          .filter(entry -> entry.position() < position)
          .limit(wanted)
          .toList();
    }

    @Override
    public long position() {
      return events.isEmpty() ? 0 : events.getLast().position();
    }

    @Override
    public List<Long> times(long now) {
      return List.of();
    }

    @Override
    public int size() {
      return events.size() - forgotten;
    }

    @Override
    public long bytes() {
      return 0;
    }
  }
}
