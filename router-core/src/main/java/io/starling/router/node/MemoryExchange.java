package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.protocol.NodeRequest.MissingRetained;
import io.starling.router.protocol.NodeRequest.MissingRetained.Rest;
import io.starling.router.protocol.NodeRequest.MissingRetained.Tombstone;
import io.starling.router.protocol.NodeRequest.RetainedSums;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the retained events that this node has missed from another node.
 *
 * <pre>
 *   which realms have any?         ---------->
 *                                  <----------  realms, with the sum of each one's digest
 *   my digest of a realm, a topic  ---------->
 *                                  <----------  events after the topic that are not in the digest
 *                                  <----------  tombstones, and the topic to continue after
 * </pre>
 *
 * <p>All nodes get the first question at once. Events are fetched from one node at a time, so an
 * event that several nodes have is sent once.
 *
 * <p>A node that was offline while a realm was deleted and created again holds the old realm's
 * events until its store catches up. So the question names the realm's incarnation, and a node with
 * another incarnation answers with nothing.
 *
 * <p>Threads: belongs to one loop.
 */
final class MemoryExchange {

  /** How many nodes of a large cluster are asked about a newly opened realm. */
  private static final int SOURCES = 4;

  /** The realms to fetch from a node. They are selected when the task has its turn. */
  private record Task(RemoteNode node, Supplier<List<Uri>> realms, Consumer<Boolean> then) {}

  private final Loop loop;
  private final NodeRequests requests;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final OtherNodes nodes;
  private final Deque<Task> tasks = new ArrayDeque<>();

  MemoryExchange(
      Loop loop,
      NodeRequests requests,
      Function<Uri, @Nullable LocalRealm> realms,
      OtherNodes nodes) {
    this.loop = loop;
    this.requests = requests;
    this.realms = realms;
    this.nodes = nodes;
  }

  // -------------------------------------------------------------------------------- asking

  /**
   * Fetches a node's retained events in all realms.
   *
   * @param then takes whether the node has answered
   */
  void meet(RemoteNode node, Consumer<Boolean> then) {
    requests.askWithin(
        NodeRequests.REPLY_TIME,
        List.of(node),
        new RetainedSums(),
        replies -> {
          Reply<RetainedSums.All> reply = replies.getFirst();
          RetainedSums.All sums = reply.result();
          if (reply.isSilent()) {
            then.accept(false);
          } else {
            add(new Task(node, () -> others(sums), then));
          }
        });
  }

  /**
   * Fetches the events of a realm that this node has just begun to use. Every node keeps all
   * events, so a few nodes are enough in a large cluster. The periodic comparison fetches any that
   * those nodes lack.
   */
  void opened(Uri realm) {
    List<RemoteNode> others = loop.nodes().nodes();
    int own = loop.nodes().tag();
    others.stream()
        .sorted(Comparator.comparingInt(node -> Math.floorMod(node.tag() - own, RemoteRoutes.TAGS)))
        .limit(RemoteRoutes.isSmallCluster(others.size()) ? others.size() : SOURCES)
        .forEach(node -> add(new Task(node, () -> List.of(realm), done -> {})));
  }

  private void add(Task task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      begin(task);
    }
  }

  private void begin(Task task) {
    takeOver(task, task.realms.get().iterator());
  }

  /** Returns the realms whose checksums differ from this node's; none without a reply. */
  private List<Uri> others(RetainedSums.@Nullable All sums) {
    List<Uri> others = new ArrayList<>();
    if (sums != null) {
      for (RetainedSums.OfRealm theirs : sums.realms()) {
        LocalRealm realm = realms.apply(theirs.realm());
        if (realm != null && sum(realm.retained()) != theirs.sum()) {
          others.add(theirs.realm());
        }
      }
    }
    return others;
  }

  private long sum(RetainedEvents retained) {
    long sum = 0;
    for (long part : retained.digest(loop.now())) {
      sum = 31 * sum + part;
    }
    return sum;
  }

  private void takeOver(Task task, Iterator<Uri> names) {
    while (names.hasNext()) {
      LocalRealm realm = realms.apply(names.next());
      if (realm != null) {
        ask(task, names, realm, Optional.empty(), false);
        return;
      }
    }
    end(task, true);
  }

  private void ask(
      Task task, Iterator<Uri> more, LocalRealm realm, Optional<Uri> after, boolean isRepeated) {
    List<Long> digest = Arrays.stream(realm.retained().digest(loop.now())).boxed().toList();
    NodeRequests inRealm = requests.in(realm.settings().uri());
    inRealm.askWithin(
        NodeRequests.REPLY_TIME,
        List.of(task.node),
        new MissingRetained(digest, after, (long) realm.retained().incarnation()),
        replies -> {
          Reply<Rest> reply = replies.getFirst();
          Rest rest = reply.result();
          if (reply.isSilent()) {
            end(task, false);
          } else if (rest == null) {
            takeOver(task, more);
          } else {
            List<Change> removed = rest.removed().stream().map(MemoryExchange::change).toList();
            removed.forEach(mark -> realm.retained().put(mark, loop.now()));
            if (!isRepeated && removed.stream().anyMatch(it -> it.revision() == Change.RESET)) {
              // The events came before the reset, so the old revision may have hidden them.
              ask(task, more, realm, after, true);
            } else if (rest.next().isEmpty()) {
              takeOver(task, more);
            } else {
              ask(task, more, realm, rest.next(), false);
            }
          }
        });
  }

  private static Change change(Tombstone mark) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(mark.millis());
    long revision = Objects.requireNonNullElse(mark.revision(), 0L);
    return new Change(mark.topic(), mark.stamp(), null, nanos, revision);
  }

  private void end(Task task, boolean answered) {
    tasks.remove();
    task.then.accept(answered);
    Task next = tasks.peek();
    if (next != null) {
      begin(next);
    }
  }

  // ------------------------------------------------------------------------------ answering

  /** Sends the events that another node lacks, and returns the rest of the answer. */
  Rest sendMissing(MissingRetained request, Sender from) {
    LocalRealm realm = realms.apply(from.realm());
    if (realm == null) {
      throw from.noSuchRealm();
    }
    if (request.incarnation() != null && request.incarnation() != realm.retained().incarnation()) {
      return new Rest(List.of(), Optional.empty());
    }
    long[] digest = request.digest().stream().mapToLong(Long::longValue).toArray();
    Part part = realm.retained().missing(digest, request.after().orElse(null), loop.now());
    return send(from.node(), realm, part);
  }

  RetainedSums.All summaries() {
    for (Uri kept : nodes.histories().retained().realms()) {
      LocalRealm _ = realms.apply(kept); // Opens the realm, which may still be unused.
    }
    List<RetainedSums.OfRealm> summaries = new ArrayList<>();
    for (Realm realm : nodes.realms()) {
      long sum = sum(realm.retained());
      if (sum != 0) {
        summaries.add(new RetainedSums.OfRealm(realm.settings().uri(), sum));
      }
    }
    return new RetainedSums.All(summaries);
  }

  private Rest send(RemoteNode to, LocalRealm realm, Part part) {
    List<Tombstone> marks = new ArrayList<>();
    for (Change change : part.changes()) {
      KeptEvent event = change.event();
      if (event == null) {
        marks.add(
            new Tombstone(change.topic(), change.stamp(), change.millis(), change.revision()));
      } else {
        var message = event.toNodes(realm.clusterName(), change.stamp(), change.millis());
        to.sendPaced(loop.index(), message); // The other node asks for one part at a time.
      }
    }
    return new Rest(marks, Optional.ofNullable(part.next()));
  }
}
