package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.DisconnectMode;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The client has not logged in yet, or has said GOODBYE. */
abstract class Unjoined extends Phase {

  Unjoined(Connection connection) {
    super(connection);
  }

  @Override
  void sayGoodbye(Uri reason, @Nullable String message) {
    connection.abort(reason, message == null ? "" : message, CloseCause.SHUTDOWN);
  }

  @Override
  void part(DisconnectMode disconnectMode) {
    if (disconnectMode == DisconnectMode.GOODBYE) {
      super.part(disconnectMode);
    } else {
      connection.close(CloseCause.HANG_UP);
    }
  }

  @Override
  final boolean isJoining() {
    return true;
  }
}
