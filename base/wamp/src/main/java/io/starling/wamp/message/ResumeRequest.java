package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * A client's session resumption request ({@code docs/internals/session-resumption.md}).
 *
 * @param token the secret of the session to resume; null to open a new resumable session
 * @param received the number of that session's messages that the client has received
 */
public record ResumeRequest(@Nullable String token, long received) {

  /** Asks for a new session that can be resumed. */
  public static final ResumeRequest NEW = new ResumeRequest(null, 0);

  /** Omits the secret token. */
  @Override
  public String toString() {
    return token == null ? "new" : "resume, received " + received;
  }
}
