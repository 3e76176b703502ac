package io.starling.kit.session;

import io.starling.kit.endpoint.ApiError;

/** The session ended before the reply. The router may have executed the request. */
public final class SessionEnded extends ApiError {

  private static final long serialVersionUID = 1;

  SessionEnded(String reason) {
    super(502, "canceled", reason + "; the request may have been executed");
  }
}
