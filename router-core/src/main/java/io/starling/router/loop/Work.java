package io.starling.router.loop;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** Something that a loop works on. If the loop gets stuck in it, the alarm names its owner. */
public interface Work {

  /**
   * The realm and session that work is done for.
   *
   * @param session the session that caused it, or 0 if that is unknown
   */
  record Owner(Uri realm, long session) {}

  /**
   * Returns the owner, or null if there is none. Another thread calls this while the loop is stuck,
   * so it must only read fields.
   */
  default @Nullable Owner owner() {
    return null;
  }
}
