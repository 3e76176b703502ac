package io.starling.openid;

import io.starling.wamp.auth.RandomBytes;
import java.util.Base64;

/** Unguessable strings for cookies and URLs. */
final class RandomText {
  private static final int BYTES = 32;

  private RandomText() {}

  /** Returns 256 random bits as 43 characters. */
  static String next() {
    return RandomBytes.base64Url(BYTES);
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
