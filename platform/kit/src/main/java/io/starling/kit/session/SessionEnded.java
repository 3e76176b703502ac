package io.starling.kit.session;

import io.starling.kit.endpoint.ApiError;

/** A session has ended before it answered; the router may have carried the request out. */
public final class SessionEnded extends ApiError {

  private static final long serialVersionUID = 1;

  SessionEnded(String reason) {
    super(502, "canceled", reason + "; the request may have been executed");
  }
}
