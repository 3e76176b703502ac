package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/** The phase that waits for HELLO, on a new connection or after GOODBYE. */
final class Greeting extends Unjoined {

  private final boolean hadSession;

  Greeting(Connection connection, boolean hadSession) {
    super(connection);
    this.hadSession = hadSession;
  }

  @Override
  void receive(Message message) {
    switch (message) {
      case Hello hello -> hello(hello);
      case Abort _ -> connection.close(CloseCause.PEER_ABORT);
      default -> connection.violate("expected HELLO, found " + message.type());
    }
  }

  private void hello(Hello hello) {
    boolean isNamed = !hello.realm().equals(Hello.NO_REALM);
    Uri uri =
        isNamed
            ? hello.realm()
            : connection.sessions.authenticator().defaultRealm(connection.origin());
    if (uri == null) {
      refuse(WampUris.INVALID_URI, "HELLO names no realm, and the listener has no default-realm");
      return;
    }
    if (uri.length() > connection.loop.limits().uriLength()
        || !uri.isValid(MatchPolicy.EXACT.rule(false))) {
      refuse(WampUris.INVALID_URI, "not a valid realm: " + uri);
      return;
    }
    if (connection.sessions.authenticator().postpones(uri, connection.origin())) {
      connection.postpone();
      return;
    }
    LocalRealm realm = connection.sessions.realm(uri);

    if (realm == null || !connection.origin().admits(uri)) {
      refuse(WampUris.NO_SUCH_REALM, "no such realm: " + uri);
      return;
    }
    if (!hello.details().roles().hasClientRole()) {
      refuse(
          WampUris.PROTOCOL_VIOLATION,
          "HELLO.Details.roles: expected at least one of publisher, subscriber, caller, callee");
      return;
    }
    ResumeRequest resume = hello.details().resume();
    if (resume != null && resume.token() != null) {
      new Resuming(connection).begin(hello, realm, resume, resume.token());
    } else if (connection.loop.shortage().refuses(uri)) {
      connection.loop.count(Counter.MEMORY_SESSIONS_REFUSED);
      connection.postpone();
    } else {
      Joining joining = new Joining(connection, hello, realm);
      connection.enter(joining);
      joining.begin();
    }
  }

  @Override
  void expired() {
    connection.close(hadSession ? CloseCause.GOODBYE : CloseCause.HELLO_TIMEOUT);
  }
}
