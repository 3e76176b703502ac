package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.memory.KeptEvent;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.meta.Refusal;
import io.starling.router.protocol.NodeRequest.FindPlace;
import io.starling.router.protocol.NodeRequest.HistoryPart;
import io.starling.router.protocol.NodeRequest.ReadAfter;
import io.starling.router.protocol.NodeRequest.ReadBefore;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a durable history in pages. Each node returns its events after a position, and {@link
 * NumberedHistory#next} merges them.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryPages {

  /** The position after all events. */
  private static final Place END = Place.at(Long.MAX_VALUE);

  private final Loop loop;
  private final MetaProcedures procedures;
  private final History history;
  private final NumberedHistory events;
  private final ReadMemory memory;
  private final Function<Place, @Nullable HistoryPages> owners;
  private final InvolvedNodes involved;
  private final HistoryWatch watch;
  private final PageReads reads;

  /**
   * Creates a reader of a history on a loop.
   *
   * @param procedures sends requests to other nodes
   * @param history must be durable
   * @param owners finds the history that a position belongs to
   */
  public HistoryPages(
      Loop loop,
      MetaProcedures procedures,
      History history,
      ReadMemory memory,
      Function<Place, @Nullable HistoryPages> owners) {
    this.loop = loop;
    this.procedures = procedures;
    this.history = history;
    this.events = Objects.requireNonNull(history.numbered());
    this.memory = memory;
    this.owners = owners;
    this.involved = new InvolvedNodes(loop, events);
    this.watch = new HistoryWatch(loop, procedures, history, involved);
    this.reads = new PageReads(loop, procedures, history, memory, involved, watch::doubt);
  }

  public History history() {
    return history;
  }

  InvolvedNodes involved() {
    return involved;
  }

  PageReads reads() {
    return reads;
  }

  NodeRequests requests() {
    return procedures.requests();
  }

  HistoryWatch watch() {
    return watch;
  }

  /** Returns the budget in which callers reserve memory before they read pages. */
  public ReadMemory memory() {
    return memory;
  }

  /**
   * Reads the next events after a position, always asynchronously. At the end, the page is empty
   * and starts at the same position.
   *
   * @param otherwise called if the read fails
   */
  public void next(Place place, Consumer<EventPage> then, Consumer<Refusal> otherwise) {
    next(place, null, then, otherwise);
  }

  /** Like the other method, but may leave out events of other topics. */
  void next(
      Place place,
      @Nullable TopicFilter topics,
      Consumer<EventPage> then,
      Consumer<Refusal> otherwise) {
    if (place.hasHistory() && !place.belongsTo(history)) {
      new Handover(this, then, otherwise).read(place, owners.apply(place));
    } else {
      reads.read(place.hasHistory() ? place : place.in(history), topics, then, otherwise);
    }
  }

  /** Finds the time of the first event after a position; {@link Long#MAX_VALUE} at the end. */
  public void nextTime(Place place, Consumer<Long> then, Consumer<Refusal> otherwise) {
    Consumer<EventPage> first =
        page ->
            then.accept(
                page.events().isEmpty() ? Long.MAX_VALUE : page.events().getFirst().unixMillis());
    memory.forPage(
        held -> next(place, ReadMemory.closing(held, first), ReadMemory.closing(held, otherwise)),
        otherwise);
  }

  /** Delivers a page after the loop's current task. */
  void later(EventPage page, Consumer<EventPage> then, Consumer<Refusal> otherwise) {
    later(loop, page, then, otherwise);
  }

  /** Delivers a result after the loop's current task. An exception is reported as a refusal. */
  static <T> void later(Loop loop, T result, Consumer<T> then, Consumer<Refusal> otherwise) {
    loop.post(loop, new Outcome<>(result, null, then, otherwise), 0);
  }

  /** Finds out whether any log of this history has one of a position's sequences. */
  public void recognizes(Place place, Consumer<Boolean> then, Consumer<Refusal> otherwise) {
    next(
        END,
        page ->
            then.accept(
                !Collections.disjoint(page.start().numbers().keySet(), place.numbers().keySet())),
        otherwise);
  }

  /** See {@link RemovedEnd#find}. */
  void findRemovedEnd(
      Histories histories, Place position, Consumer<RemovedEnd> then, Consumer<Refusal> otherwise) {
    RemovedEnd.find(loop, procedures, histories, position, then, otherwise);
  }

  /** Runs a search on a thread that may block, and continues on the loop. */
  static <T extends @Nullable Object> void search(
      Loop loop,
      NumberedHistory events,
      Supplier<T> search,
      Consumer<T> then,
      Consumer<Refusal> otherwise) {
    onLoop(loop, events.search(search), then, otherwise);
  }

  /** Continues on a loop with the outcome of a search. */
  static <T extends @Nullable Object> void onLoop(
      Loop loop, CompletableFuture<T> search, Consumer<T> then, Consumer<Refusal> otherwise) {
    CompletableFuture<?> _ =
        search.handle(
            (found, failure) -> {
              Loop.postFromOutside(loop, new Outcome<>(found, failure, then, otherwise), 0);
              return null;
            });
  }

  /** The result of a search. Every failure is reported, so the caller can release its memory. */
  private record Outcome<T extends @Nullable Object>(
      T found, @Nullable Throwable failure, Consumer<T> then, Consumer<Refusal> otherwise)
      implements Mail {

    @Override
    public void deliver() {
      if (failure == null) {
        then.accept(found);
      } else {
        otherwise.accept(new Refusal(WampUris.UNAVAILABLE, FailureText.of(failure)));
      }
    }

    @Override
    public void failed() {
      otherwise.accept(new Refusal(WampUris.INTERNAL_ERROR, "reading the history failed"));
    }
  }

  // -------------------------------------------------------------------------------- beginning

  /**
   * Resolves a start to a position.
   *
   * @param shows selects the events that the reader may see
   * @param otherwise called if there is no position, for example because the event was evicted
   */
  public void begin(
      Start start, Predicate<KeptEvent> shows, Consumer<Place> then, Consumer<Refusal> otherwise) {
    switch (start) {
      case Start.Earliest _ -> then.accept(Place.START);
      case Start.Since(Instant time) -> then.accept(Place.at(time.toEpochMilli()).in(history));
      case Start.After(Place place) -> then.accept(place);
      case Start.AfterPublication(long publication) ->
          find(
              publication,
              place -> then.accept(place.in(history)),
              () -> forgotten(publication, shows, otherwise),
              otherwise);
      case Start.Now _ -> {
        long now = loop.unixMillis();
        next(END, page -> then.accept(page.start().withSince(now)), otherwise);
      }
    }
  }

  /** Finds the position after a publication, on this node or on others. */
  void find(long publication, Consumer<Place> then, Runnable unknown, Consumer<Refusal> otherwise) {
    search(
        loop,
        events,
        () -> events.behind(publication),
        here -> {
          if (here == null) {
            findElsewhere(publication, then, unknown);
          } else {
            then.accept(here);
          }
        },
        otherwise);
  }

  private void findElsewhere(long publication, Consumer<Place> then, Runnable unknown) {
    NodeRequests requests = procedures.requests();
    requests.ask(
        loop.nodes().nodes(),
        new FindPlace(history.match(), history.uri(), publication),
        replies ->
            Reply.results(replies).stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparingInt(place -> place.marks().size()))
                .ifPresentOrElse(then, unknown));
  }

  /**
   * Reports that a publication is unknown or evicted, and where the reader can continue.
   *
   * @param shows selects the events that the reader may see
   */
  public void forgotten(long publication, Predicate<KeptEvent> shows, Consumer<Refusal> then) {
    next(
        Place.START,
        page -> {
          Map<String, Object> left = new LinkedHashMap<>();
          page.events().stream()
              .map(PlacedEvent::event)
              .filter(shows)
              .findFirst()
              .ifPresent(oldest -> left.put("oldest", oldest.id()));
          left.put("after", page.start().text());
          then.accept(
              new Refusal(
                  WampUris.EVENTS_FORGOTTEN,
                  "the publication " + publication + " is not in this history, or has expired",
                  left));
        },
        then);
  }

  // ------------------------------------------------------------------------------- other nodes

  /** Registers the handlers for other nodes' requests. */
  public static void addTo(MetaProcedures procedures, Histories histories) {
    procedures.serve(
        ReadAfter.class,
        (read, call, reply) -> {
          PageRequest page = PageReads.request(read.range(), read.options());
          NumberedHistory events = durable(histories, read.range().match(), read.range().uri());
          Supplier<HistoryPart> part =
              () -> new HistoryPart(events.part(page), events.writers() != null);
          search(call.loop(), events, part, reply, call::refuse);
        });
    procedures.serve(
        ReadBefore.class,
        (read, call, reply) -> {
          PageRequest page = PageReads.request(read.range(), read.options());
          int count = Objects.requireNonNullElse(read.options().count(), 1L).intValue();
          NumberedHistory events = durable(histories, read.range().match(), read.range().uri());
          Supplier<HistoryPart> part = () -> new HistoryPart(events.partBefore(page, count), null);
          search(call.loop(), events, part, reply, call::refuse);
        });
    procedures.serve(
        FindPlace.class,
        (find, call, reply) -> {
          NumberedHistory events = durable(histories, find.match(), find.uri());
          Supplier<Optional<Place>> place =
              () -> Optional.ofNullable(events.behind(find.publication()));
          search(call.loop(), events, place, reply, call::refuse);
        });
  }

  private static NumberedHistory durable(Histories histories, MatchPolicy match, Uri uri) {
    History history = histories.find(match, uri);
    NumberedHistory events = history == null ? null : history.numbered();
    if (events == null) {
      throw noHistory(uri.text());
    }
    return events;
  }

  /** Returns the error for a topic without a durable history. */
  public static Refusal noHistory(String topic) {
    return new Refusal(WampUris.NO_SUCH_HISTORY, topic + " has no durable history");
  }
}
