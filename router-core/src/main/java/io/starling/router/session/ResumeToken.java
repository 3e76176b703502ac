package io.starling.router.session;

import io.starling.router.loop.Loop;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which a client resumes its session: the session id and 192 random bits. It is
 * immutable, and only {@code text()} reveals it.
 */
final class ResumeToken {

  private static final int SECRET_BYTES = 24;
  private static final int BYTES = Long.BYTES + SECRET_BYTES;

  private final byte[] bytes;

  private ResumeToken(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Generates a session's token; on its home loop. */
  static ResumeToken draw(Loop loop, long session) {
    return new ResumeToken(
        ByteBuffer.allocate(BYTES).putLong(session).put(loop.drawSecret(SECRET_BYTES)).array());
  }

  /** Returns null if the string is not a well-formed token. */
  static @Nullable ResumeToken parse(String text) {
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException _) {
      return null;
    }
    ResumeToken token = new ResumeToken(bytes);
    return bytes.length == BYTES && token.session() > 0 ? token : null;
  }

  long session() {
    return ByteBuffer.wrap(bytes).getLong();
  }

  /** Returns the form that is sent to the client. */
  String text() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Compares in constant time. */
  boolean isSame(ResumeToken other) {
    return MessageDigest.isEqual(bytes, other.bytes);
  }
}
