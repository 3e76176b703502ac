package io.starling.router.history;

import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.CommitFeed.Commit;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.EndPushes;
import io.starling.router.protocol.NodeRequest.PushEvents;
import io.starling.router.protocol.NodeRequest.RequestPushes;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pushes this node's committed events of one history to the nodes that have requested them. Each
 * commit uses one unit of a node's credit, so the pushes end by themselves when a node stops
 * asking. A node that cannot get a commit is told, and reads the log.
 *
 * <p>Threads: safe for all. The loop of the first request does all work, which keeps the pushes in
 * order.
 */
final class EventPusher {

  /** Receives this node's own pushes, or null when they end. */
  @FunctionalInterface
  interface LocalReceiver {
    void receive(Loop loop, @Nullable Commit commit);
  }

  private final MatchPolicy match;
  private final Uri uri;
  private final CommitFeed feed;
  private final LocalReceiver local;
  private @Nullable Sender sender;

  EventPusher(MatchPolicy match, Uri uri, CommitFeed feed, LocalReceiver local) {
    this.match = match;
    this.uri = uri;
    this.feed = feed;
    this.local = local;
  }

  /** Handles a request for pushes. A null node means this one. */
  synchronized void request(
      Loop loop, NodeRequests requests, @Nullable RemoteNode from, RequestPushes request) {
    Sender home = sender == null ? new Sender(loop, requests) : sender;
    sender = home;
    loop.post(home.loop, () -> home.grant(from, request), 0);
  }

  synchronized void forgetUnreachable() {
    if (sender != null) {
      Loop.postFromOutside(sender.loop, sender::forgetUnreachable, 0);
    }
  }

  /** Belongs to its loop. */
  private final class Sender {

    private final Loop loop;
    private final NodeRequests requests;

    /** The key null stands for this node. */
    private final Map<@Nullable RemoteNode, Long> credits = new LinkedHashMap<>();

    Sender(Loop loop, NodeRequests requests) {
      this.loop = loop;
      this.requests = requests;
    }

    void grant(@Nullable RemoteNode node, RequestPushes request) {
      if (node != null && !node.isReachable()) {
        return;
      }
      credits.put(node, request.credit());
      feed.setListener(this::committed);
      if (request.horizon() > 0) {
        feed.advanceHorizon(
            request.horizon(), end -> Loop.postFromOutside(loop, () -> answer(node, end), 0));
      }
    }

    void forgetUnreachable() {
      credits.keySet().removeIf(node -> node != null && !node.isReachable());
    }

    private void answer(@Nullable RemoteNode node, @Nullable Commit end) {
      if (credits.containsKey(node) && !send(node, end)) {
        credits.remove(node);
      }
    }

    /** Runs on any thread. */
    private void committed(@Nullable Commit commit) {
      if (commit != null && loop.mailbox().hasRoom(commit.runs().length)) {
        Loop.postFromOutside(loop, () -> push(commit), commit.runs().length);
      } else {
        Loop.postFromOutside(loop, () -> push(null), 0);
      }
    }

    private void push(@Nullable Commit commit) {
      credits.replaceAll((_, credit) -> credit - 1);
      credits.entrySet().removeIf(it -> !send(it.getKey(), it.getValue() < 0 ? null : commit));
      if (credits.isEmpty()) {
        feed.setListener(null);
      }
    }

    /** Returns false if it has ended the node's pushes instead. */
    private boolean send(@Nullable RemoteNode node, @Nullable Commit commit) {
      if (node == null) {
        local.receive(loop, commit);
        return commit != null;
      }
      if (commit == null || !node.hasRoom(loop.index(), requests.realm(), commit.runs().length)) {
        requests.tell(List.of(node), new EndPushes(match, uri));
        return false;
      }
      requests.tell(List.of(node), new PushEvents(match, uri, commit.runs(), commit.horizon()));
      return true;
    }
  }
}
