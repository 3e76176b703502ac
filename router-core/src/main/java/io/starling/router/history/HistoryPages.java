package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.memory.KeptEvent;
import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a durable history from a place on: each node tells what its disk has behind the place, and
 * {@link NumberedHistory#next} puts it together.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryPages {

  private static final String PART = "starling.nodes.history_part";
  private static final String PLACE = "starling.nodes.history_place";

  /** A keyword of {@link #PART}: the asking node handles marks, and runs that rewind. */
  private static final String WITH_MARKS = "with_marks";

  /** Keywords of {@link #PART}: events of other topics may be left out. */
  private static final String MATCH = "match";

  private static final String TOPIC = "topic";

  private static final int PART_BYTES_MIN = 16 << 10;

  /** Behind all that is there. */
  private static final Place END = Place.at(Long.MAX_VALUE);

  private final Loop loop;
  private final MetaProcedures procedures;
  private final History history;
  private final NumberedHistory events;
  private final ReadMemory memory;
  private final Function<Place, @Nullable HistoryPages> owners;
  private ReplicaMap replicas = ReplicaMap.UNKNOWN;

  /**
   * Makes a reader of a history on a loop.
   *
   * @param procedures ask other nodes
   * @param history a durable one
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
  }

  public History history() {
    return history;
  }

  /** Returns the budget in which callers reserve memory before they read pages. */
  public ReadMemory memory() {
    return memory;
  }

  /**
   * Reads the next events after a position; soon, and never at once. At the end, the page is empty
   * and starts at the same position.
   *
   * @param otherwise is told why they cannot be read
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
      new PageRead(place.hasHistory() ? place : place.in(history), topics, then, otherwise).begin();
    }
  }

  /** A page, and where the following events are if that is worth knowing. */
  private record Answer(EventPage page, @Nullable ReplicaMap replicas) {}

  /** Reads one page from as few nodes as possible. */
  private final class PageRead {

    private final Place place;
    private final @Nullable TopicFilter topics;
    private final Consumer<EventPage> then;
    private final Consumer<Refusal> otherwise;

    PageRead(
        Place place,
        @Nullable TopicFilter topics,
        Consumer<EventPage> then,
        Consumer<Refusal> otherwise) {
      this.place = place;
      this.topics = topics;
      this.then = then;
      this.otherwise = otherwise;
    }

    void begin() {
      ReplicaMap known = replicas;
      Set<String> holders = known.holders(place);
      List<RemoteNode> nodes =
          holders == null
              ? List.of()
              : loop.nodes().nodes().stream()
                  .filter(node -> holders.contains(node.name()))
                  .toList();
      if (holders == null || nodes.size() < holders.size()) {
        fromAll();
        return;
      }
      PageRequest request = request(nodes);
      ask(
          nodes,
          request,
          replies ->
              search(
                  loop,
                  events,
                  () -> events.next(request, Reply.results(replies), false),
                  page -> {
                    EventPage confirmed =
                        Reply.results(replies).size() < nodes.size()
                            ? null
                            : known.confirmed(place, page);
                    if (confirmed == null) {
                      replicas = ReplicaMap.UNKNOWN;
                      fromAll();
                    } else {
                      deliver(confirmed, false);
                    }
                  },
                  otherwise));
    }

    private void fromAll() {
      List<RemoteNode> nodes = loop.nodes().nodes();
      PageRequest request = request(nodes);
      ask(
          nodes,
          request,
          replies -> {
            boolean isWhole =
                loop.nodes().isWhole() && replies.stream().allMatch(HistoryPages::hasToldAll);
            search(
                loop,
                events,
                () -> answer(request, replies, isWhole),
                answer -> {
                  replicas = Objects.requireNonNullElse(answer.replicas, replicas);
                  deliver(answer.page, isWhole);
                },
                otherwise);
          });
    }

    /** Runs where it may wait. A short page is probably the last one, and needs no map. */
    private Answer answer(PageRequest request, List<Reply<byte[]>> replies, boolean isWhole) {
      EventPage page = events.next(request, Reply.results(replies), isWhole);
      if (!isWhole || replies.isEmpty() || page.bytes() < request.bytes()) {
        return new Answer(page, null);
      }
      Map<String, List<LogExtent>> remote = new TreeMap<>();
      for (Reply<byte[]> reply : replies) {
        byte[] part = reply.result();
        remote.put(reply.node(), part == null ? List.of() : events.extents(part));
      }
      return new Answer(page, new ReplicaMap(events.extents(), remote));
    }

    private PageRequest request(List<RemoteNode> others) {
      int bytes = (int) Math.max(memory.pageBytes() / (1 + others.size()), PART_BYTES_MIN);
      return new PageRequest(place.withSince(place.newSequencesSince()), bytes, topics);
    }

    private void ask(
        List<RemoteNode> nodes, PageRequest request, Consumer<List<Reply<byte[]>>> answered) {
      if (nodes.isEmpty()) {
        answered.accept(List.of());
        return;
      }
      procedures.ask(
          nodes,
          PART,
          Payload.of(
              List.of(
                  history.match().wireName(),
                  history.uri().text(),
                  request.place().text(),
                  request.bytes()),
              topics == null
                  ? Map.of(WITH_MARKS, true)
                  : Map.of(
                      WITH_MARKS,
                      true,
                      MATCH,
                      topics.match().wireName(),
                      TOPIC,
                      topics.uri().text())),
          result -> (byte[]) Objects.requireNonNull(result.getFirst()),
          answered);
    }

    private void deliver(EventPage page, boolean isWhole) {
      Place start = page.start().withSince(place.since());
      then.accept(new EventPage(isWhole ? start.completed() : start, page.events(), page.missed()));
    }
  }

  /** Delivers a page after the loop's current task. */
  void later(EventPage page, Consumer<EventPage> then, Consumer<Refusal> otherwise) {
    loop.post(loop, new Outcome<>(page, null, then, otherwise), 0);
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

  /** A node that cannot read its disk now may have what others lack. */
  private static boolean hasToldAll(Reply<?> reply) {
    Refusal refusal = reply.refusal();
    return refusal == null ? !reply.isSilent() : refusal.error().equals(WampUris.NO_SUCH_HISTORY);
  }

  /** Searches where it may wait, and goes on with what is found on the loop. */
  private static <T extends @Nullable Object> void search(
      Loop loop,
      NumberedHistory events,
      Supplier<T> search,
      Consumer<T> then,
      Consumer<Refusal> otherwise) {
    CompletableFuture<?> _ =
        events
            .search(search)
            .handle(
                (found, failure) -> {
                  Loop.postFromOutside(loop, new Outcome<>(found, failure, then, otherwise), 0);
                  return null;
                });
  }

  /** The result of a search. The caller hears of every failure, so it can release its memory. */
  private record Outcome<T extends @Nullable Object>(
      T found, @Nullable Throwable failure, Consumer<T> then, Consumer<Refusal> otherwise)
      implements Mail {

    @Override
    public void deliver() {
      if (failure == null) {
        then.accept(found);
      } else {
        otherwise.accept(new Refusal(WampUris.UNAVAILABLE, String.valueOf(failure.getMessage())));
      }
    }

    @Override
    public void failed() {
      otherwise.accept(new Refusal(WampUris.INTERNAL_ERROR, "reading the history failed"));
    }
  }

  // -------------------------------------------------------------------------------- beginning

  /**
   * Finds the place where somebody begins to read.
   *
   * @param shows tells which events are for them
   * @param otherwise is told why there is none: the event may be forgotten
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
    procedures.askOthers(
        loop,
        PLACE,
        Payload.of(history.match().wireName(), history.uri().text(), publication),
        result -> Optional.ofNullable((String) result.getFirst()).map(Place::of),
        replies ->
            Reply.results(replies).stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparingInt(place -> place.marks().size()))
                .ifPresentOrElse(then, unknown));
  }

  /**
   * Tells that an event is not there, and with which one somebody can go on.
   *
   * @param shows tells which events are for them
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
                  "the publication " + publication + " is not or no longer in this history",
                  left));
        },
        then);
  }

  // ------------------------------------------------------------------------------- other nodes

  /** Adds what other nodes ask for. */
  public static void addTo(MetaProcedures procedures, Histories histories) {
    procedures.addPart(
        PART,
        Signature.of(Argument.TEXT, Argument.TEXT, Argument.TEXT, Argument.ID),
        call -> {
          Place asked = Objects.requireNonNull(Place.of(call.text(2)));
          Place place =
              call.flagKeyword(WITH_MARKS) ? asked : new Place(asked.since(), asked.numbers());
          PageRequest request = new PageRequest(place, (int) call.id(3), topics(call));
          answer(call, histories, events -> events.part(request));
        });
    procedures.addPart(
        PLACE,
        Signature.of(Argument.TEXT, Argument.TEXT, Argument.ID),
        call ->
            answer(
                call,
                histories,
                events -> {
                  Place place = events.behind(call.id(2));
                  return place == null ? null : place.text();
                }));
  }

  private static @Nullable TopicFilter topics(MetaCall call) {
    String match = call.textKeyword(MATCH);
    String topic = call.textKeyword(TOPIC);
    return match == null || topic == null
        ? null
        : new TopicFilter(Objects.requireNonNull(MatchPolicy.of(match)), Uri.of(topic));
  }

  private static void answer(
      MetaCall call, Histories histories, Function<NumberedHistory, @Nullable Object> search) {
    MatchPolicy match = Objects.requireNonNull(MatchPolicy.of(call.text(0)));
    History history = histories.find(match, Uri.of(call.text(1)));
    NumberedHistory events = history == null ? null : history.numbered();
    if (events == null) {
      throw noHistory(call.text(1));
    }
    search(call.loop(), events, () -> search.apply(events), call::result, call::refuse);
  }

  /** Returns what somebody is told whose topic has no durable history. */
  public static Refusal noHistory(String topic) {
    return new Refusal(WampUris.NO_SUCH_HISTORY, topic + " has no durable history");
  }
}
