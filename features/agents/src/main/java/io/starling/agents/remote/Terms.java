package io.starling.agents.remote;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.rpc.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The result of negotiating with a server.
 *
 * @param version empty before negotiation
 * @param session the session id, or null
 * @param tellsOfTools whether the server sends notifications when its tool list changes
 */
record Terms(String version, @Nullable String session, boolean tellsOfTools) {

  static final String SESSION = "Mcp-Session-Id";

  /** The stateless terms, which are tried first. */
  static final Terms FIRST = new Terms(Versions.STATELESS, null, false);

  /** The terms of the {@code initialize} request. */
  static final Terms NONE = new Terms("", null, false);

  boolean isStateless() {
    return version.equals(Versions.STATELESS);
  }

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
