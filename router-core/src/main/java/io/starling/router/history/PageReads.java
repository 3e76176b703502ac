package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.meta.Refusal;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.TopicPattern;
import io.starling.router.protocol.NodeRequest.HistoryPart;
import io.starling.router.protocol.NodeRequest.PartOptions;
import io.starling.router.protocol.NodeRequest.PartRange;
import io.starling.router.protocol.NodeRequest.ReadAfter;
import io.starling.router.protocol.NodeRequest.ReadBefore;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the pages of one durable history from the nodes that have them; see {@link ReplicaMap}
 * for a backlog, and {@link InvolvedNodes} for new events.
 *
 * <p>Threads: belongs to one loop.
 */
final class PageReads {

  private static final int PART_BYTES_MIN = 16 << 10;

  private final Loop loop;
  private final NodeRequests requests;
  private final History history;
  private final NumberedHistory events;
  private final ReadMemory memory;
  private final InvolvedNodes involved;
  private final Runnable onIncomplete;
  private ReplicaMap replicas = ReplicaMap.UNKNOWN;

  /** {@code onIncomplete} runs when a page lacks the answer of a node that was asked. */
  PageReads(
      Loop loop,
      MetaProcedures procedures,
      History history,
      ReadMemory memory,
      InvolvedNodes involved,
      Runnable onIncomplete) {
    this.loop = loop;
    this.requests = procedures.requests();
    this.history = history;
    this.events = Objects.requireNonNull(history.numbered());
    this.memory = memory;
    this.involved = involved;
    this.onIncomplete = onIncomplete;
  }

  /** Reads the page after a position of this history; a null filter reads all topics. */
  void read(
      Place place,
      @Nullable TopicFilter topics,
      Consumer<EventPage> then,
      Consumer<Refusal> otherwise) {
    new PageRead(place, topics, then, otherwise).begin();
  }

  /** Reads up to {@code count} events of each log before a position, from all nodes. */
  void readBefore(
      Place place,
      TopicFilter topics,
      int count,
      Consumer<BackwardMerge> then,
      Consumer<Refusal> otherwise) {
    List<RemoteNode> nodes = loop.nodes().nodes();
    boolean areAll = loop.nodes().isWhole();
    PageRequest request = new PageRequest(place, share(nodes), topics);
    Function<List<Reply<HistoryPart>>, BackwardMerge> merge =
        replies -> {
          List<EventRun> runs = new ArrayList<>(events.runsIn(events.partBefore(request, count)));
          runsOf(replies).forEach(part -> runs.addAll(events.runsIn(part)));
          boolean isWhole = areAll && replies.stream().allMatch(PageReads::hasToldAll);
          return BackwardMerge.of(place, runs, isWhole);
        };
    requests.ask(
        nodes,
        new ReadBefore(range(request), options(request, (long) count)),
        replies -> HistoryPages.search(loop, events, () -> merge.apply(replies), then, otherwise));
  }

  /** Returns how many bytes of a page each node supplies. */
  private int share(List<RemoteNode> others) {
    return (int) Math.max(memory.pageBytes() / (1 + others.size()), PART_BYTES_MIN);
  }

  private PartRange range(PageRequest request) {
    return new PartRange(history.match(), history.uri(), request.place(), request.bytes());
  }

  private static PartOptions options(PageRequest request, @Nullable Long count) {
    TopicPattern topics = request.topics();
    return topics == null
        ? new PartOptions(count, null, null, true)
        : new PartOptions(count, topics.match(), topics.uri(), true);
  }

  static List<byte[]> runsOf(List<Reply<HistoryPart>> replies) {
    return Reply.results(replies).stream().map(HistoryPart::runs).toList();
  }

  /** A page, and the replica map for the following pages if one is useful. */
  private record Answer(EventPage page, @Nullable ReplicaMap replicas) {}

  /** The answer of all nodes, and the names of those that later reads can skip. */
  private record Survey(Answer answer, Set<String> emptyNodes) {}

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
        fromInvolved();
        return;
      }
      PageRequest request = request(nodes);
      ask(
          nodes,
          request,
          replies ->
              HistoryPages.search(
                  loop,
                  events,
                  () -> events.next(request, runsOf(replies), 1),
                  page -> {
                    EventPage confirmed =
                        Reply.results(replies).size() < nodes.size()
                            ? null
                            : known.confirmed(place, page);
                    if (confirmed == null) {
                      replicas = ReplicaMap.UNKNOWN;
                      fromInvolved();
                    } else {
                      deliver(confirmed, false);
                    }
                  },
                  otherwise));
    }

    private void fromInvolved() {
      List<RemoteNode> nodes = involved.select(place);
      if (nodes == null) {
        fromAll();
        return;
      }
      PageRequest request = request(nodes);
      ask(
          nodes,
          request,
          replies -> {
            if (!replies.stream().allMatch(PageReads::hasToldAll)) {
              involved.invalidate();
              fromAll();
              return;
            }
            // Assumes that no node is missing, so that a gap shows instead of ending the page.
            HistoryPages.search(
                loop, events, () -> answer(request, replies, 0), this::confirm, otherwise);
          });
    }

    private void confirm(Answer ofInvolved) {
      EventPage confirmed = InvolvedNodes.confirmed(place, ofInvolved.page);
      if (confirmed == null) {
        fromAll();
      } else {
        replicas = Objects.requireNonNullElse(ofInvolved.replicas, replicas);
        deliver(confirmed, false);
      }
    }

    private void fromAll() {
      int unlinked = loop.nodes().missingMembers();
      List<RemoteNode> nodes = loop.nodes().nodes();
      PageRequest request = request(nodes);
      long changes = involved.changes();
      ask(
          nodes,
          request,
          replies -> {
            int unanswered = (int) replies.stream().filter(reply -> !hasToldAll(reply)).count();
            // A member that has linked since was not asked.
            int missing = Math.max(unlinked + unanswered, loop.nodes().missingMembers());
            boolean isWhole = missing == 0;
            // A replaced disk keeps no reader waiting, but it may have had the other replica.
            int absent = isWhole ? 0 : missing + loop.nodes().unrepairedMembers();
            boolean isSurvey = isWhole && InvolvedNodes.isWorthSurveying(nodes);
            HistoryPages.search(
                loop,
                events,
                () ->
                    new Survey(
                        answer(request, replies, absent),
                        isSurvey ? emptyNodes(replies) : Set.of()),
                survey -> {
                  involved.surveyed(nodes, survey.emptyNodes, changes);
                  replicas = Objects.requireNonNullElse(survey.answer.replicas, replicas);
                  if (missing > loop.nodes().missingMembers() || unanswered > 0) {
                    onIncomplete.run();
                  }
                  deliver(survey.answer.page, isWhole);
                },
                otherwise);
          });
    }

    /** A node without any log has another generation of the history, so it may have events. */
    private Set<String> emptyNodes(List<Reply<HistoryPart>> replies) {
      Set<String> empty = new HashSet<>();
      for (Reply<HistoryPart> reply : replies) {
        HistoryPart part = reply.result();
        List<LogExtent> logs =
            part != null && Boolean.TRUE.equals(part.announcesEvents())
                ? events.extents(part.runs())
                : List.of();
        if (!logs.isEmpty() && logs.stream().allMatch(log -> log.last() == 0)) {
          empty.add(reply.node());
        }
      }
      return empty;
    }

    /** May block. A short page is probably the last one, and needs no map. */
    private Answer answer(PageRequest request, List<Reply<HistoryPart>> replies, int missing) {
      EventPage page = events.next(request, runsOf(replies), missing);
      if (missing > 0 || replies.isEmpty() || page.bytes() < request.bytes()) {
        return new Answer(page, null);
      }
      Map<String, List<LogExtent>> remote = new TreeMap<>();
      for (Reply<HistoryPart> reply : replies) {
        HistoryPart part = reply.result();
        remote.put(reply.node(), part == null ? List.of() : events.extents(part.runs()));
      }
      return new Answer(page, new ReplicaMap(events.extents(), remote));
    }

    private PageRequest request(List<RemoteNode> others) {
      return new PageRequest(place.withSince(place.newSequencesSince()), share(others), topics);
    }

    private void ask(
        List<RemoteNode> nodes, PageRequest request, Consumer<List<Reply<HistoryPart>>> answered) {
      requests.ask(nodes, new ReadAfter(range(request), options(request, null)), answered);
    }

    private void deliver(EventPage page, boolean isWhole) {
      Place start = page.start().withSince(place.since());
      then.accept(page.withStart(isWhole ? start.completed() : start));
    }
  }

  /** False if the node is silent or cannot read its disk, because it may have unique events. */
  static boolean hasToldAll(Reply<?> reply) {
    Refusal refusal = reply.refusal();
    return refusal == null ? !reply.isSilent() : refusal.error().equals(WampUris.NO_SUCH_HISTORY);
  }

  /** Returns the page that another node asks for. */
  static PageRequest request(PartRange range, PartOptions options) {
    Place asked = range.position();
    boolean withMarks = Boolean.TRUE.equals(options.withMarks());
    return new PageRequest(
        withMarks ? asked : new Place(asked.since(), asked.numbers()),
        (int) range.bytes(),
        options.match() == null || options.topic() == null
            ? null
            : new TopicFilter(options.match(), options.topic()));
  }
}
