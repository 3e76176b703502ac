package io.starling.router.realm;

import io.starling.router.port.PresenceUris;
import io.starling.router.port.TaskUris;
import io.starling.wamp.uri.Uri;
import java.util.Set;

/**
 * The namespaces that belong to the router: nobody else registers or publishes there, and a call
 * into them never reaches a client's registration, patterns included.
 */
public final class ReservedUris {

  /** The heartbeat of clients that cannot send WebSocket pings. */
  public static final Uri PING = Uri.of("starling.session.ping");

  /** Replaces the ticket or token of the caller's session. */
  public static final Uri RENEW = Uri.of("starling.session.renew");

  /** Stops new calls to the caller's session, and returns when it has answered the open ones. */
  public static final Uri DRAIN_SELF = Uri.of("starling.session.drain_self");

  /** They tell only of what the caller may use, and change only what the caller could replace. */
  private static final Set<Uri> FREE =
      Set.of(
          PING,
          RENEW,
          DRAIN_SELF,
          PresenceUris.JOIN,
          PresenceUris.LEAVE,
          PresenceUris.GET,
          TaskUris.START,
          TaskUris.GET,
          TaskUris.FOLLOW,
          TaskUris.CANCEL,
          TaskUris.LIST,
          Uri.of("starling.procedure.list"),
          Uri.of("starling.procedure.describe"),
          Uri.of("starling.procedure.set_description"),
          Uri.of("starling.retained.topics"),
          Uri.of("starling.retained.withdraw"),
          Uri.of("starling.topic.history"),
          Uri.of("starling.topic.list"),
          Uri.of("starling.topic.get"));

  private ReservedUris() {}

  /** Returns whether a procedure may be called by everybody, without a right. */
  public static boolean isFree(Uri procedure) {
    return procedure.isReserved() && FREE.contains(procedure);
  }

  /** Returns whether a URI or pattern lies in a reserved namespace; whole components count. */
  public static boolean contain(Uri uri) {
    return uri.isReserved();
  }
}
