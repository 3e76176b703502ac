package io.starling.bridge;

import java.util.function.ObjLongConsumer;

/**
 * What a node remembers about one realm of a bridge across reconnects, pauses and edits.
 *
 * @param out counts what goes to the remote side
 * @param in counts what comes from the remote side
 */
record Ledger(Traffic out, Traffic in) {

  /** Creates an empty ledger that reports lost durable events to {@code durableLosses}. */
  static Ledger reportingTo(ObjLongConsumer<String> durableLosses) {
    return new Ledger(new Traffic(durableLosses), new Traffic(durableLosses));
  }
}
