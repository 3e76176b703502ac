package io.starling.router.loop;

import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.Map;

/**
 * The chains of one session in which a publication was refused, and may be retried.
 *
 * <p>A publisher that sends publications without waiting for each acknowledgement can give them the
 * same {@code x_chain} id. After one is refused, the rest of the chain is refused too, so none
 * overtakes it. The publisher then retries them in order, with a new id.
 *
 * <p>Threads: belongs to the session's loop.
 */
public final class BrokenChains {

  /** A chain matters only while its publications are in flight, so old ids are overwritten. */
  private final long[] ids = new long[256];

  private int next;

  BrokenChains() {}

  /**
   * Returns whether refusing a publication with this error breaks a chain. If the error may need a
   * correction, only a publication with a deduplication id does. Others are dropped.
   */
  static boolean isBrokenBy(Publish publish, Error refusal) {
    return id(publish) > 0
        && switch (RefusalKind.of(refusal).retry()) {
          case HELPS -> true;
          case MAY_HELP, AFTER_CORRECTION -> publish.options().attributes().containsKey("x_id");
          case NEEDLESS -> false;
        };
  }

  /** Returns the error for a publication whose chain is broken. */
  public static Error refusal(Publish publish) {
    return new Error(
        MessageType.PUBLISH,
        publish.request(),
        ErrorDetails.DEFAULT,
        WampUris.UNAVAILABLE,
        Payload.of(
            List.of(
                "an earlier publication with the same "
                    + RefusalKind.CHAIN
                    + " was refused, so this one is refused too"),
            Map.of(RefusalKind.CHAIN, id(publish))));
  }

  /** Returns the chain id of a publication, or 0. */
  private static long id(Publish publish) {
    return publish.options().attributes().get(RefusalKind.CHAIN) instanceof Long id && id > 0
        ? id
        : 0;
  }

  void add(Publish refused) {
    if (!contain(refused)) {
      ids[next] = id(refused);
      next = (next + 1) % ids.length;
    }
  }

  boolean contain(Publish publish) {
    long id = id(publish);
    for (int i = 0; id > 0 && i < ids.length; i++) {
      if (ids[i] == id) {
        return true;
      }
    }
    return false;
  }
}
