package io.starling.router.node;

import io.starling.router.history.History;
import io.starling.router.history.PushedEvents;
import io.starling.router.history.api.CommitFeed.Commit;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeRequests;
import io.starling.router.protocol.NodeRequest.EndPushes;
import io.starling.router.protocol.NodeRequest.PushEvents;
import io.starling.router.protocol.NodeRequest.RequestPushes;
import io.starling.router.session.LocalRealm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes other nodes' messages about {@link PushedEvents} to their history. It ignores those for an
 * unknown history, because a node without an answer reads the logs.
 *
 * <p>Threads: belongs to one loop.
 */
record HistoryPushes(Loop loop, NodeRequests requests, Function<Uri, @Nullable LocalRealm> realms) {

  void serve(RequestPushes request, Sender from) {
    find(from, request.match(), request.uri())
        .ifPresent(it -> it.serve(loop, requests.in(from.realm()), from.node(), request));
  }

  void receive(PushEvents push, Sender from) {
    find(from, push.match(), push.uri())
        .ifPresent(it -> it.receive(loop, from.node(), new Commit(push.runs(), push.horizon())));
  }

  void ended(EndPushes end, Sender from) {
    find(from, end.match(), end.uri()).ifPresent(it -> it.receive(loop, from.node(), null));
  }

  private Optional<PushedEvents> find(Sender from, MatchPolicy match, Uri uri) {
    LocalRealm realm = realms.apply(from.realm());
    History history = realm == null ? null : realm.histories().find(match, uri);
    return Optional.ofNullable(history).map(History::pushed);
  }
}
