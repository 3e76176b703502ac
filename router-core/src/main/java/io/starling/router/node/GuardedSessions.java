package io.starling.router.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.Principal;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.GuardedSession;
import io.starling.router.protocol.NodeRequest.Guard;
import io.starling.router.protocol.NodeRequest.Revive;
import io.starling.router.session.Session;
import io.starling.router.session.Sessions;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports this loop's sessions to one other node, their guardian. If this node dies, the guardian
 * publishes their testaments and leave events. Changes are batched while a report is in flight.
 *
 * <p>Threads: belongs to one loop.
 */
final class GuardedSessions {

  private static final int SESSIONS_AT_ONCE = 500;
  private static final int BYTES_AT_ONCE = 256 << 10;
  private static final long PATIENCE_MILLIS_PER_SESSION = 5;
  private static final long PATIENCE_MILLIS_MAX = 30_000;

  private final Loop loop;
  private final Sessions sessions;
  private final NodeRequests requests;
  private final EventFences fences;
  private final Serializers serializers = new Serializers();
  private final Set<Long> untold = new LinkedHashSet<>();
  private @Nullable RemoteNode guardian;
  private long epoch;
  private boolean isFirst;
  private boolean isTelling;
  private boolean hasHadSessions;

  GuardedSessions(Loop loop, Sessions sessions, NodeRequests requests, EventFences fences) {
    this.loop = loop;
    this.sessions = sessions;
    this.requests = requests;
    this.fences = fences;
  }

  /**
   * The guardian keeps published testaments until all nodes have them, so a crash loses none. No
   * client waits for this fence.
   */
  void changed(Session session, boolean publishesTestaments) {
    long id = session.id();
    if (publishesTestaments && guardian != null) {
      fences.afterDelivery(
          session.realm().clusterName(), () -> Loop.postFromOutside(loop, () -> report(id), 0));
    } else {
      report(id);
    }
  }

  private void report(long session) {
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

  /** Called for each linked node. */
  void linked(RemoteNode node) {
    if (guardian == null) {
      choose();
    }
    requests.ask(
        List.of(node),
        new Revive(loop.index()),
        replies -> Reply.results(replies).forEach(this::revive));
  }

  /** Announces the remaining sessions again, after this node was wrongly declared dead. */
  private void revive(List<Long> ids) {
    for (long id : ids) {
      Session session = sessions.find(id);
      if (session != null) {
        session.revived();
      }
    }
  }

  /** Replaces the guardian if it is this unreachable node. */
  void forget(RemoteNode node) {
    if (node.equals(guardian)) {
      choose();
    }
  }

  /** Chooses another guardian, and reports all sessions to it. */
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
        .filter(node -> node.isReachable() && !node.equals(guardian));
  }

  private boolean isCloserThanGuardian(RemoteNode node) {
    return guardian != null && distance(node) < distance(guardian);
  }

  /** A distance on the ring of node tags, which spreads the guardians over the cluster. */
  private int distance(RemoteNode node) {
    return Math.floorMod(node.tag() - loop.nodes().tag() - 1 - loop.index(), 1 << 12);
  }

  private void tell() {
    RemoteNode to = guardian;
    if (isTelling || to == null || (untold.isEmpty() && !isFirst)) {
      return;
    }
    List<Long> gone = new ArrayList<>();
    List<GuardedSession> wards = new ArrayList<>();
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
        GuardedSession guardedSession = describe(session);
        bytes += guardedSession.bytes();
        wards.add(guardedSession);
      }
    }
    boolean begins = isFirst;
    isFirst = false;
    isTelling = true;
    requests.askWithin(
        NodeRequests.REPLY_TIME.plus(patience()),
        List.of(to),
        new Guard(loop.index(), epoch, begins, gone, wards),
        replies -> told(to, !Reply.results(replies).isEmpty()));
  }

  /** A new guardian needs all sessions again, which would add to the load that delays this one. */
  private Duration patience() {
    return Duration.ofMillis(
        Math.min(sessions.count() * PATIENCE_MILLIS_PER_SESSION, PATIENCE_MILLIS_MAX));
  }

  private GuardedSession describe(Session session) {
    Principal principal = session.principal();
    List<byte[]> testaments = new ArrayList<>();
    session.forEachTestament(
        testament -> {
          ByteBuf bytes = Unpooled.buffer();
          SerializerFormat format =
              testament.payload() instanceof EncodedPayload encoded
                  ? encoded.format()
                  : SerializerFormat.CBOR;
          serializers.of(format).write(testament, bytes);
          testaments.add(ByteBufUtil.getBytes(bytes));
        });
    return new GuardedSession(
        session.id(),
        session.realm().settings().uri(),
        principal.authid(),
        principal.authrole(),
        principal.rights().subject(),
        List.copyOf(principal.rights().roles()),
        principal.rights().isVouched(),
        testaments,
        session.realm().clusterName(),
        principal.rights().clientId());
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
