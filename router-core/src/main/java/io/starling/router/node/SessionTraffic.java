package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.Principal;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.SessionPeers;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.RouterPeer;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@link SessionPeers} on one loop.
 *
 * <p>Threads: the public methods are safe for all, and the others belong to the loop.
 */
final class SessionTraffic implements SessionPeers.Services {

  private static final Uri MESSAGE = Uri.of("starling.nodes.sessions");
  private static final Uri FLUSH = Uri.of("starling.nodes.flush");

  private final Loop loop;
  private final NodeQuestions questions;
  private final OtherNodes nodes;
  private final Function<Uri, @Nullable LocalRealm> realms;

  SessionTraffic(
      Loop loop,
      NodeQuestions questions,
      OtherNodes nodes,
      Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.questions = questions;
    this.nodes = nodes;
    this.realms = realms;
  }

  @Override
  public void send(String node, byte[] message) {
    post(
        () ->
            questions.tell(
                peers().stream().filter(peer -> peer.name().equals(node)).toList(),
                OrphanedSessions.NO_REALM,
                MESSAGE,
                Payload.of((Object) message)));
  }

  @Override
  public boolean isClusterComplete() {
    return loop.nodes().isWhole();
  }

  @Override
  public void publishTestament(Uri realm, Principal client, Publish testament, Runnable then) {
    post(
        () -> {
          LocalRealm local = realms.apply(ClusterNames.realm(realm));
          if (local != null && local.clusterName().equals(realm)) {
            local.execute(new RouterPeer(Ids.MAX, local, client), testament);
          }
          afterDelivery(then);
        });
  }

  /** Runs an action on any loop, once this loop's events so far have reached all nodes' loops. */
  public void afterDelivery(Runnable then) {
    post(
        () -> {
          List<RemoteNode> peers = peers();
          if (peers.isEmpty()) {
            nodes.afterMail(then);
          } else {
            flush(peers, () -> nodes.afterMail(then));
          }
        });
  }

  /**
   * Runs an action once some nodes have received this loop's messages so far. A node with an older
   * protocol replies with an error, which proves the same.
   */
  void flush(List<RemoteNode> peers, Runnable then) {
    questions.ask(
        peers, OrphanedSessions.NO_REALM, FLUSH, Payload.EMPTY, _ -> true, _ -> then.run());
  }

  /** Handles a question of another node. Returns false if it is not about client sessions. */
  boolean answer(RemoteNode from, Asked asked) {
    if (asked.procedure().equals(MESSAGE)) {
      byte[] message = (byte[]) loop.nodeArguments(asked.payload()).getFirst();
      nodes.sessionPeers().received(from.name(), message);
      return true;
    }
    if (asked.procedure().equals(FLUSH)) {
      Replied reply = new Replied(asked.question(), null, Payload.EMPTY);
      nodes.afterMail(() -> post(() -> from.send(loop.index(), reply)));
      return true;
    }
    return false;
  }

  private List<RemoteNode> peers() {
    return loop.nodes().nodes().stream().filter(RemoteNode::holdsClientSessions).toList();
  }

  private void post(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }
}
