package io.starling.router.history;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.router.protocol.NodeRequest.Viewer;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * A session's view of a history: the events of one subscription that it may receive.
 *
 * @param subscription the subscription id in the returned events
 * @param match the subscription's match policy
 * @param uri the subscription's topic or pattern
 * @param session the reader's session id
 * @param createdMillis when the session's user was created; 0 if unknown
 */
public record HistoryView(
    long subscription,
    MatchPolicy match,
    Uri uri,
    long session,
    String authid,
    String authrole,
    List<String> bindingGroups,
    long createdMillis) {

  public static HistoryView of(long subscription, MatchPolicy match, Uri uri, Peer viewer) {
    return new HistoryView(
        subscription,
        match,
        uri,
        viewer.id(),
        viewer.principal().authid(),
        viewer.principal().authrole(),
        List.copyOf(viewer.principal().bindingGroups()),
        viewer.principal().createdMillis());
  }

  /** Converts a view that another node has sent. */
  static HistoryView of(Viewer viewer, List<String> bindingGroups, long createdMillis) {
    return new HistoryView(
        viewer.subscription(),
        viewer.match(),
        viewer.uri(),
        viewer.session(),
        viewer.authid(),
        viewer.authrole(),
        bindingGroups,
        createdMillis);
  }

  Viewer viewer() {
    return new Viewer(subscription, match, uri, session, authid, authrole);
  }

  /** Returns whether an event matches the subscription, and the reader may receive it. */
  public boolean shows(KeptEvent event) {
    return TopicMatch.matches(match, uri, event.topic())
        && event.receivers().include(session, authid, authrole, bindingGroups)
        && !event.predates(createdMillis);
  }
}
