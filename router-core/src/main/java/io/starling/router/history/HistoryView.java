package io.starling.router.history;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.Signature;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;

/**
 * What somebody sees of a history: the events of one subscription that are for them.
 *
 * @param subscription the id that the events are told with
 * @param match of the subscription
 * @param uri of the subscription
 * @param session whose view it is
 * @param createdMillis when the session's user was created; 0 if unknown
 */
public record HistoryView(
    long subscription,
    MatchPolicy match,
    Uri uri,
    long session,
    String authid,
    String authrole,
    long createdMillis) {

  /** The arguments that tell a view to another node. */
  public static final Signature SIGNATURE =
      Signature.of(
          Argument.ID,
          Argument.TEXT,
          Argument.TEXT,
          Argument.ID,
          Argument.TEXT,
          Argument.TEXT,
          Argument.LIST);

  /** The place of what follows these arguments: a list. */
  public static final int MORE = 6;

  public static HistoryView of(long subscription, MatchPolicy match, Uri uri, Peer viewer) {
    return new HistoryView(
        subscription,
        match,
        uri,
        viewer.id(),
        viewer.principal().authid(),
        viewer.principal().authrole(),
        viewer.principal().createdMillis());
  }

  /** Returns the view that another node has told. */
  public static HistoryView of(MetaCall call) {
    return new HistoryView(
        call.id(0),
        Objects.requireNonNull(MatchPolicy.of(call.text(1))),
        Uri.of(call.text(2)),
        call.id(3),
        call.text(4),
        call.text(5),
        0);
  }

  /** Returns the same view for a user who was created at a time. */
  public HistoryView createdAt(long unixMillis) {
    return new HistoryView(subscription, match, uri, session, authid, authrole, unixMillis);
  }

  /** Returns the arguments for another node, with a list of more. */
  public List<Object> arguments(List<Long> more) {
    return List.of(subscription, match.wireName(), uri, session, authid, authrole, more);
  }

  /** Returns whether an event is one of the subscription, and for who looks. */
  public boolean shows(KeptEvent event) {
    return TopicMatch.matches(match, uri, event.topic())
        && event.receivers().include(session, authid, authrole)
        && !event.predates(createdMillis);
  }
}
