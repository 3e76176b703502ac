package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.RemoteNode;
import io.starling.router.session.Session;
import io.starling.router.session.Sessions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.serializer.Serializers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the sessions of this loop to one other node, their guardian, which publishes their
 * testaments and tells that they have left if this node dies. While the guardian has not answered,
 * changes gather, so many sessions are few messages.
 *
 * <p>Threads: belongs to one loop.
 */
final class GuardedSessions {

  private static final int SESSIONS_AT_ONCE = 500;
  private static final int BYTES_AT_ONCE = 256 << 10;

  private final Loop loop;
  private final Sessions sessions;
  private final NodeQuestions questions;
  private final Serializers serializers = new Serializers();
  private final Set<Long> untold = new LinkedHashSet<>();
  private @Nullable RemoteNode guardian;
  private long epoch;
  private boolean isFirst;
  private boolean isTelling;
  private boolean hasHadSessions;

  GuardedSessions(Loop loop, Sessions sessions, NodeQuestions questions) {
    this.loop = loop;
    this.sessions = sessions;
    this.questions = questions;
  }

  /** Called when a session has begun or ended, or has other testaments. */
  void changed(long session) {
    if (!hasHadSessions && candidates().anyMatch(this::isCloserThanGuardian)) {
      // Every node's first link is to a seed, which would otherwise guard the whole cluster.
      choose();
    }
    hasHadSessions = true;
    if (guardian != null) {
      untold.add(session);
      tell();
    }
  }

  /** Called when there is another node. */
  void linked(RemoteNode node) {
    if (guardian == null) {
      choose();
    }
    if (node.keepsEvents()) {
      questions.ask(
          List.of(node),
          OrphanedSessions.NO_REALM,
          OrphanedSessions.REVIVE,
          Payload.of(loop.index()),
          GuardedSessions::ids,
          replies -> Reply.results(replies).forEach(this::revive));
    }
  }

  private static List<Long> ids(List<@Nullable Object> result) {
    List<?> told = (List<?>) Objects.requireNonNull(result.getFirst());
    return told.stream().map(Long.class::cast).toList();
  }

  /** This node was taken for dead: who is still here has to be told so. */
  private void revive(List<Long> ids) {
    for (long id : ids) {
      Session session = sessions.find(id);
      if (session != null) {
        session.revived();
      }
    }
  }

  /** A node cannot be reached any more. */
  void forget(RemoteNode node) {
    if (node.equals(guardian)) {
      choose();
    }
  }

  /** Chooses another guardian, which has to be told everything. */
  private void choose() {
    guardian = candidates().min(Comparator.comparingInt(this::distance)).orElse(null);
    untold.clear();
    if (guardian != null) {
      epoch++;
      isFirst = true;
      sessions.forEachId(untold::add);
      tell();
    }
  }

  private Stream<RemoteNode> candidates() {
    return loop.nodes().nodes().stream()
        .filter(node -> node.isReachable() && node.keepsEvents() && !node.equals(guardian));
  }

  private boolean isCloserThanGuardian(RemoteNode node) {
    return guardian != null && distance(node) < distance(guardian);
  }

  /** Spreads the sessions of all nodes and loops over all others. */
  private int distance(RemoteNode node) {
    return Math.floorMod(node.tag() - loop.nodes().tag() - 1 - loop.index(), 1 << 12);
  }

  private void tell() {
    RemoteNode to = guardian;
    if (isTelling || to == null || (untold.isEmpty() && !isFirst)) {
      return;
    }
    List<Long> gone = new ArrayList<>();
    List<List<Object>> wards = new ArrayList<>();
    long bytes = 0;
    Iterator<Long> next = untold.iterator();
    while (next.hasNext()
        && bytes < BYTES_AT_ONCE
        && gone.size() + wards.size() < SESSIONS_AT_ONCE) {
      long id = next.next();
      next.remove();
      Session session = sessions.find(id);
      if (session == null) {
        gone.add(id);
      } else {
        GuardedSession guardedSession =
            GuardedSession.of(session, serializers, to.readsTestamentsInAnyFormat());
        bytes += guardedSession.bytes();
        wards.add(guardedSession.values());
      }
    }
    boolean begins = isFirst;
    isFirst = false;
    isTelling = true;
    questions.ask(
        List.of(to),
        OrphanedSessions.NO_REALM,
        OrphanedSessions.GUARD,
        Payload.of(loop.index(), epoch, begins, gone, wards),
        result -> true,
        replies -> told(to, !Reply.results(replies).isEmpty()));
  }

  private void told(RemoteNode by, boolean hasTaken) {
    isTelling = false;
    if (!hasTaken && by.equals(guardian)) {
      choose();
    } else {
      tell();
    }
  }
}
