package io.starling.agents.remote;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.rpc.Versions;
import org.jspecify.annotations.Nullable;

/**
 * What was agreed with a server.
 *
 * @param version empty as long as there is none
 * @param session null when there is none
 * @param tellsOfTools whether the server says when it has other tools
 */
record Terms(String version, @Nullable String session, boolean tellsOfTools) {

  /** The header that names the session of a request. */
  static final String SESSION = "Mcp-Session-Id";

  /** Those that are tried first. */
  static final Terms FIRST = new Terms(Versions.STATELESS, null, false);

  /** Those of the request that begins a session. */
  static final Terms NONE = new Terms("", null, false);

  boolean isStateless() {
    return version.equals(Versions.STATELESS);
  }

  /** Returns the headers of a request in these terms. */
  HttpHeaders headers() {
    HttpHeaders headers = new DefaultHttpHeaders();
    if (!version.isEmpty()) {
      headers.set(Versions.HEADER, version);
    }
    if (session != null) {
      headers.set(SESSION, session);
    }
    return headers;
  }
}
