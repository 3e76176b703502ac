package io.starling.security.oauth;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** Fetches issuers' metadata and keys: the port to the node's HTTP client. It may block. */
@FunctionalInterface
public interface Fetcher {

  /** For a router without an HTTP client, which can use only inline keys. */
  Fetcher NONE =
      _ -> {
        throw new IOException("this router cannot fetch keys");
      };

  /** The issuer has asked for a delay before the next request. */
  final class Busy extends IOException {

    private static final long serialVersionUID = 1;

    private final Duration pause;

    /** Creates the error for a status of 429 or 503. The delay is zero if none was given. */
    public Busy(int status, Duration pause) {
      super("the response has the status " + status);
      this.pause = pause;
    }

    Duration pause() {
      return pause;
    }
  }

  /**
   * Returns a document, without following redirects.
   *
   * @throws IOException unless the response has the status 200
   */
  String fetch(URI address) throws IOException;
}
