package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.protocol.GuardedSession;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.Epochs;
import io.starling.router.protocol.NodeRequest.Guard;
import io.starling.router.protocol.NodeRequest.Revive;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.RouterPeer;
import io.starling.router.session.Session;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the testaments and leave events of a dead node's sessions. If the sessions have had
 * several guardians, only the latest one does this.
 *
 * <p>Threads: belongs to one loop.
 */
final class OrphanedSessions {

  private static final int WARDS_AT_ONCE = 100;

  private final Loop loop;
  private final OtherNodes nodes;
  private final Guardian guardian;
  private final NodeRequests requests;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Serializers serializers = new Serializers(Serializers.NESTING_LIMIT);

  OrphanedSessions(
      Loop loop,
      OtherNodes nodes,
      NodeRequests requests,
      Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.nodes = nodes;
    this.guardian = nodes.guardian();
    this.requests = requests;
    this.realms = realms;
  }

  /** Handles the confirmed death of another node's process. */
  void mourn(UUID process) {
    if (guardian.epochs(process).isEmpty()) {
      return;
    }
    requests.ask(
        loop.nodes().nodes(),
        new Epochs(process),
        replies -> bury(guardian.mourn(process, latest(Reply.results(replies))).iterator()));
  }

  private static Map<Long, Long> latest(List<List<Epochs.OfLoop>> told) {
    Map<Long, Long> latest = new HashMap<>();
    told.forEach(epochs -> epochs.forEach(it -> latest.merge(it.loop(), it.epoch(), Math::max)));
    return latest;
  }

  /** Ends the sessions in batches, and lets the loop do other work in between. */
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
    if (realm != null && guardedSession.wasIn(realm.clusterName())) {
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

  void guard(Guard report, Sender from, Consumer<Done> reply) {
    guardian.take(from.node().process(), report);
    reply.accept(new Done());
  }

  void revive(Revive request, Sender from, Consumer<List<Long>> reply) {
    reply.accept(guardian.revive(from.node().process(), request.loop()));
  }

  void epochs(Epochs request, Sender from, Consumer<List<Epochs.OfLoop>> reply) {
    reply.accept(
        guardian.epochs(request.process()).entrySet().stream()
            .map(epoch -> new Epochs.OfLoop(epoch.getKey(), epoch.getValue()))
            .toList());
  }
}
