package io.starling.router.meta;

import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.function.Supplier;

/** The outcome of a request to end a session, or something that belongs to one. */
public enum Ending {
  /** It was ended. */
  DONE,
  /** It belongs to an administrator, and the requester is not one. */
  REFUSED,
  /** It does not exist. */
  NOT_FOUND;

  /**
   * Answers a call that asked to end one thing.
   *
   * @param parts the outcome on each loop that was asked
   * @param notFound the error if no loop has it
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
