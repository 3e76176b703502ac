package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.RouterPeer;
import io.starling.router.session.Session;
import io.starling.wamp.message.Payload;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Does for the sessions of a node that has died what it cannot do any more: publishes their
 * testaments and tells that they have left. Several nodes may have been their guardian; the last
 * one is who does it.
 *
 * <p>Threads: belongs to one loop.
 */
final class OrphanedSessions {

  static final Uri NO_REALM = Uri.of("");

  /** Tells sessions to their guardian. */
  static final Uri GUARD = Uri.of("starling.nodes.guard");

  /** Asks which sessions of the asking node were taken for dead. */
  static final Uri REVIVE = Uri.of("starling.nodes.revive");

  /** Asks for the epochs in which a node has told its sessions. */
  private static final Uri EPOCHS = Uri.of("starling.nodes.epochs");

  private static final int WARDS_AT_ONCE = 100;

  private final Loop loop;
  private final OtherNodes nodes;
  private final Guardian guardian;
  private final NodeQuestions questions;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Serializers serializers = new Serializers(Serializers.NESTING_LIMIT);

  OrphanedSessions(
      Loop loop,
      OtherNodes nodes,
      NodeQuestions questions,
      Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.nodes = nodes;
    this.guardian = nodes.guardian();
    this.questions = questions;
    this.realms = realms;
  }

  /** A process of another node is known to be dead. */
  void mourn(UUID process) {
    if (guardian.epochs(process).isEmpty()) {
      return;
    }
    List<RemoteNode> others = loop.nodes().nodes();
    if (others.isEmpty()) {
      bury(guardian.mourn(process, Map.of()).iterator());
    } else {
      questions.ask(
          others,
          NO_REALM,
          EPOCHS,
          Payload.of(process.toString()),
          OrphanedSessions::epochs,
          replies -> bury(guardian.mourn(process, latest(Reply.results(replies))).iterator()));
    }
  }

  private static Map<Long, Long> latest(List<Map<Long, Long>> told) {
    Map<Long, Long> latest = new HashMap<>();
    told.forEach(epochs -> epochs.forEach((loop, epoch) -> latest.merge(loop, epoch, Math::max)));
    return latest;
  }

  /** Reads the epochs of the loops of a node. */
  private static Map<Long, Long> epochs(List<@Nullable Object> result) {
    Map<Long, Long> epochs = new HashMap<>();
    for (Object each : (List<?>) Objects.requireNonNull(result.getFirst())) {
      List<?> epoch = (List<?>) each;
      epochs.put((Long) epoch.get(0), (Long) epoch.get(1));
    }
    return epochs;
  }

  /** Tells of some ends and lets the loop go on to other work before it tells of more. */
  private void bury(Iterator<GuardedSession> left) {
    for (int i = 0; i < WARDS_AT_ONCE && left.hasNext(); i++) {
      bury(left.next());
    }
    if (left.hasNext()) {
      Mail more = () -> bury(left);
      loop.post(loop, more, 0);
    }
  }

  private void bury(GuardedSession guardedSession) {
    LocalRealm realm = realms.apply(guardedSession.realm());
    if (realm != null && guardedSession.wasIn(realm)) {
      RouterPeer ghost =
          new RouterPeer(guardedSession.session(), realm, guardedSession.principal());
      if (!nodes.sessionPeers().isReplaced(guardedSession.realm(), ghost.id(), ghost.principal())) {
        guardedSession
            .testaments(serializers)
            .forEach(testament -> realm.execute(ghost, testament));
      }
      Session.tellEnd(realm.broker(), ghost);
    }
  }

  /** Answers a question of another node about sessions; false when it is none. */
  boolean answer(RemoteNode from, Asked asked) {
    Payload answer;
    if (asked.procedure().equals(GUARD)) {
      take(from, loop.nodeArguments(asked.payload()));
      answer = Payload.EMPTY;
    } else if (asked.procedure().equals(REVIVE)) {
      Long number = (Long) loop.nodeArguments(asked.payload()).getFirst();
      answer = Payload.of(guardian.revive(from.process(), number));
    } else if (asked.procedure().equals(EPOCHS)) {
      String process = (String) loop.nodeArguments(asked.payload()).getFirst();
      answer =
          Payload.of(
              guardian.epochs(UUID.fromString(process)).entrySet().stream()
                  .map(epoch -> List.of(epoch.getKey(), epoch.getValue()))
                  .toList());
    } else {
      return false;
    }
    from.send(loop.index(), new Replied(asked.question(), null, answer));
    return true;
  }

  private void take(RemoteNode from, List<Object> told) {
    guardian.take(
        from.process(),
        (Long) told.get(0),
        (Long) told.get(1),
        (Boolean) told.get(2),
        ((List<?>) told.get(3)).stream().map(Long.class::cast).toList(),
        ((List<?>) told.get(4)).stream().map(GuardedSession::of).toList());
  }
}
