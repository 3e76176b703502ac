package io.starling.router.meta;

import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.function.Supplier;

/** What became of the wish to end a session, or something that belongs to it. */
public enum Ending {
  /** It was ended. */
  DONE,
  /** It is that of an administrator, and whoever wished it is none. */
  REFUSED,
  /** It was not there. */
  NOT_FOUND;

  /**
   * Answers a call that wanted one thing to end.
   *
   * @param parts what became of it on each loop that was asked
   * @param notFound the refusal when it is nowhere
   */
  public static void answer(MetaCall call, List<Ending> parts, Supplier<Refusal> notFound) {
    if (parts.contains(DONE)) {
      call.result();
    } else if (parts.contains(REFUSED)) {
      throw new Refusal(
          WampUris.NOT_AUTHORIZED,
          "the session belongs to an administrator; only administrators may close it");
    } else {
      throw notFound.get();
    }
  }
}
