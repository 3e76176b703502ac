package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.SessionIds;
import io.starling.router.port.Counter;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.message.WampUris;
import org.jspecify.annotations.Nullable;

/**
 * Resumes a session on a new connection ({@code docs/internals/session-resumption.md}). The token
 * is the only credential.
 *
 * <p>Threads: belongs to the new connection's loop.
 */
final class Resuming {

  private final Connection connection;
  private final Sessions sessions;
  private final Loop loop;
  private final Link link;

  Resuming(Connection connection) {
    this.connection = connection;
    this.sessions = connection.sessions;
    this.loop = connection.loop;
    this.link = connection.link;
  }

  /** Finds the session on any loop or node, and resumes it or refuses the client. */
  void begin(Hello hello, LocalRealm realm, ResumeRequest request, String text) {
    ResumeToken token = ResumeToken.parse(text);
    if (token == null || link.format() == null) {
      refuse(
          token == null
              ? "there is no such session"
              : "this connection does not support session resumption");
      return;
    }
    int tag = SessionIds.tagOf(token.session());
    if (loop.nodes().tag() >= 0 && loop.nodes().tag() != tag) {
      goThere(hello, realm, tag);
      return;
    }
    Sessions home = sessions.homeOf(token.session());
    if (home != null && home != sessions) {
      connection.relayTo(home, realm, hello);
      return;
    }
    Session found = realm.session(token.session());
    Resumption resumption = found == null ? null : found.resumption();
    String obstacle = obstacle(resumption, token, request);
    if (found == null || resumption == null || obstacle != null) {
      refuse(obstacle == null ? "there is no such session" : obstacle);
    } else if (escapesRevocation(found.origin(), connection.origin())) {
      refuse(
          "this session can be resumed only with its client certificate, on the same"
              + " node and listener");
    } else if (found.leftAt(loop.now()) <= 0) {
      refuse("the credentials of the session have expired"); // Its timer is about to close it.
    } else if (resumption.isLost(request)) {
      found.connection().abandon();
      refuse("some messages for this session were lost");
    } else if (found.participant().hasLostCalls()
        && resumption.link().sent().hasAfter(request.received(), MessageType.INVOCATION)) {
      // The callee would start a call that another callee has finished, and undo later calls.
      found.connection().abandon();
      refuse("calls for this session have moved to another callee");
    } else {
      connection.resumed(found, resumption, request);
    }
  }

  /** A resume token must not let the session of a revoked certificate continue elsewhere. */
  private static boolean escapesRevocation(Origin before, Origin now) {
    String subject = before.certificate();
    return subject != null
        && before.bindings().checksRevocation()
        && !(subject.equals(now.certificate()) && before.listener().equals(now.listener()));
  }

  /** Relays the connection to the session's node. A connection is never relayed twice. */
  private void goThere(Hello hello, LocalRealm realm, int tag) {
    RemoteNode there =
        loop.nodes().nodes().stream()
            .filter(node -> node.tag() == tag && node.isReachable())
            .findFirst()
            .orElse(null);
    if (there == null || link instanceof RelayedLink) {
      refuse("the node of the session cannot be reached");
    } else {
      connection.relayTo(there, realm, hello);
    }
  }

  private @Nullable String obstacle(
      @Nullable Resumption resumption, ResumeToken token, ResumeRequest request) {
    if (resumption == null || !resumption.isOf(token)) {
      return "there is no such session";
    }
    if (!resumption.link().fits(link)) {
      return "the session uses a different serializer or a larger maximum message size than"
          + " this connection";
    }
    return resumption.isImpossible(request)
        ? "the client reports "
            + request.received()
            + " received messages, which does not match the number sent"
        : null;
  }

  private void refuse(String text) {
    loop.count(Counter.RESUMES_REFUSED);
    connection.refuse(WampUris.NOT_RESUMABLE, text);
  }
}
