package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the retained events that another node has and this one has missed.
 *
 * <pre>
 *   which realms have any?         ---------->
 *                                  <----------  realms, with the sum of each one's digest
 *   my digest of a realm, a topic  ---------->
 *                                  <----------  events behind the topic that are not in the digest
 *                                  <----------  what was forgotten, and the topic to go on with
 * </pre>
 *
 * <p>One node is asked after the other, so what several have comes once.
 *
 * <p>A node that was offline while a realm was deleted and created again holds the old realm's
 * events until its store catches up. So the question names the realm's incarnation, and a node with
 * another incarnation answers with nothing.
 *
 * <p>Threads: belongs to one loop.
 */
final class MemoryExchange {

  private static final Uri REALMS = Uri.of("starling.nodes.realms");
  private static final Uri MISSING = Uri.of("starling.nodes.missing");
  private static final Uri NO_REALM = Uri.of("");

  /** How many nodes of a large cluster are asked about a newly opened realm. */
  private static final int SOURCES = 4;

  /** Something to be asked of a node: about one realm, or with null about all. */
  private record Task(RemoteNode node, @Nullable Uri realm, Consumer<Boolean> then) {}

  /**
   * The end of an answer, behind the events.
   *
   * @param forgotten the topics whose events were forgotten
   * @param next the topic to go on with, null behind the last part
   */
  private record Rest(List<Change> forgotten, @Nullable String next) {}

  private final Loop loop;
  private final NodeQuestions questions;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final OtherNodes nodes;
  private final Deque<Task> tasks = new ArrayDeque<>();

  MemoryExchange(
      Loop loop,
      NodeQuestions questions,
      Function<Uri, @Nullable LocalRealm> realms,
      OtherNodes nodes) {
    this.loop = loop;
    this.questions = questions;
    this.realms = realms;
    this.nodes = nodes;
  }

  // -------------------------------------------------------------------------------- asking

  /**
   * Takes over what a node has in all realms.
   *
   * @param then is told whether the node has answered
   */
  void meet(RemoteNode node, Consumer<Boolean> then) {
    add(new Task(node, null, then));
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
        .forEach(node -> add(new Task(node, realm, done -> {})));
  }

  private void add(Task task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      begin(task);
    }
  }

  private void begin(Task task) {
    if (task.realm != null) {
      takeOver(task, List.of(task.realm).iterator());
      return;
    }
    questions.ask(
        List.of(task.node),
        NO_REALM,
        REALMS,
        Payload.EMPTY,
        MemoryExchange::sums,
        replies -> {
          Reply<Map<Uri, Long>> reply = replies.getFirst();
          if (reply.isSilent()) {
            end(task, false);
          } else {
            takeOver(task, others(reply.result()).iterator());
          }
        });
  }

  /** Reads the sum of each realm's digest. */
  private static Map<Uri, Long> sums(List<@Nullable Object> result) {
    Map<Uri, Long> sums = new LinkedHashMap<>();
    for (Object each : result) {
      List<?> summary = (List<?>) Objects.requireNonNull(each);
      sums.put(Uri.of((String) summary.get(0)), (Long) summary.get(1));
    }
    return sums;
  }

  /** Returns the realms in which this node lacks something; an older node has nothing to tell. */
  private List<Uri> others(@Nullable Map<Uri, Long> sums) {
    List<Uri> others = new ArrayList<>();
    if (sums != null) {
      sums.forEach(
          (name, sum) -> {
            LocalRealm realm = realms.apply(name);
            if (realm != null && sum(realm.retained()) != sum) {
              others.add(name);
            }
          });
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
        ask(task, names, realm, null, false);
        return;
      }
    }
    end(task, true);
  }

  private void ask(
      Task task, Iterator<Uri> more, LocalRealm realm, @Nullable String after, boolean isRepeated) {
    List<Long> digest = Arrays.stream(realm.retained().digest(loop.now())).boxed().toList();
    questions.ask(
        List.of(task.node),
        realm.settings().uri(),
        MISSING,
        Payload.of(digest, after, realm.retained().incarnation()),
        MemoryExchange::rest,
        replies -> {
          Reply<Rest> reply = replies.getFirst();
          Rest rest = reply.result();
          if (reply.isSilent()) {
            end(task, false);
          } else if (rest == null) {
            takeOver(task, more);
          } else {
            rest.forgotten.forEach(mark -> realm.retained().put(mark, loop.now()));
            if (!isRepeated
                && rest.forgotten.stream().anyMatch(it -> it.revision() == Change.RESET)) {
              // The events came before the reset, so the old revision may have hidden them.
              ask(task, more, realm, after, true);
            } else if (rest.next == null) {
              takeOver(task, more);
            } else {
              ask(task, more, realm, rest.next, false);
            }
          }
        });
  }

  private static Rest rest(List<@Nullable Object> result) {
    List<Change> forgotten = new ArrayList<>();
    for (Object each : (List<?>) Objects.requireNonNull(result.get(0))) {
      List<?> mark = (List<?>) each;
      forgotten.add(
          new Change(
              Uri.of((String) mark.get(0)),
              (Long) mark.get(1),
              null,
              nanos((Long) mark.get(2)),
              mark.size() > 3 ? (Long) mark.get(3) : 0));
    }
    return new Rest(forgotten, (String) result.get(1));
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

  /** Answers a question of another node's exchange; false when it is none. */
  boolean answer(RemoteNode from, Asked asked) {
    if (asked.procedure().equals(REALMS)) {
      from.send(loop.index(), new Replied(asked.question(), null, summaries()));
      return true;
    }
    LocalRealm realm = asked.procedure().equals(MISSING) ? realms.apply(asked.realm()) : null;
    if (realm == null) {
      return false;
    }
    List<Object> arguments = loop.nodeArguments(asked.payload());
    if (isOfAnotherIncarnation(arguments, realm)) {
      tell(from, realm, new Part(List.of(), null), asked.question());
      return true;
    }
    long[] digest = ((List<?>) arguments.get(0)).stream().mapToLong(part -> (Long) part).toArray();
    String after = (String) arguments.get(1);
    Part part = realm.retained().missing(digest, after == null ? null : Uri.of(after), loop.now());
    tell(from, realm, part, asked.question());
    return true;
  }

  /** Nodes of release 018b53a5 do not send the incarnation. */
  private static boolean isOfAnotherIncarnation(List<Object> question, LocalRealm realm) {
    return question.size() > 2 && (Long) question.get(2) != realm.retained().incarnation();
  }

  private Payload summaries() {
    for (Uri kept : nodes.histories().retained().realms()) {
      LocalRealm _ = realms.apply(kept); // Nobody may have used it yet.
    }
    List<Object> summaries = new ArrayList<>();
    for (Realm realm : nodes.realms()) {
      long sum = sum(realm.retained());
      if (sum != 0) {
        summaries.add(List.of(realm.settings().uri(), sum));
      }
    }
    return Payload.of(summaries, Map.of());
  }

  private void tell(RemoteNode to, LocalRealm realm, Part part, long question) {
    List<List<Object>> marks = new ArrayList<>();
    for (Change change : part.changes()) {
      KeptEvent event = change.event();
      if (event == null) {
        marks.add(List.of(change.topic(), change.stamp(), change.millis(), change.revision()));
      } else {
        to.send(loop.index(), event.toNodes(realm.clusterName(), change.stamp(), change.millis()));
      }
    }
    to.send(loop.index(), new Replied(question, null, Payload.of(marks, part.next())));
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
