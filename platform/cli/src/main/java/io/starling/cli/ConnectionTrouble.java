package io.starling.cli;

import io.starling.client.ConnectionException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;

/** Explains why a command has no session, with the remedy if one is known. */
final class ConnectionTrouble {

  private ConnectionTrouble() {}

  /** Only a refused connection shows that no node runs. A silent node may just be busy. */
  static String explain(ConnectionException failure, boolean isDefaultAddress) {
    if (isDefaultAddress && isRefused(failure)) {
      return "no local node is running: "
          + failure.getMessage()
          + "; start one with 'starling start', or give another node's address with --url";
    }
    return failure.getMessage()
        + (failure.getCause() instanceof TimeoutException
            ? "; the node has accepted the connection, so it may be busy. If it was still checking"
                + " the login, allow more time with --timeout"
            : "");
  }

  private static boolean isRefused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause.getClass() == ConnectException.class) { // A connect timeout is a subclass.
        return true;
      }
    }
    return false;
  }
}
