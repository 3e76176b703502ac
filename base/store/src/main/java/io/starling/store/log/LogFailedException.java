package io.starling.store.log;

import java.io.IOException;

/** The log's state on disk is unknown. It refuses writes until it is reopened. */
public final class LogFailedException extends IOException {

  private static final long serialVersionUID = 1;

  LogFailedException(IOException cause) {
    super("the log failed and must be opened again: " + cause, cause);
  }
}
