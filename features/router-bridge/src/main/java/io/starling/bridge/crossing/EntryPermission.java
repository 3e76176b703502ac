package io.starling.bridge.crossing;

import io.starling.kit.report.Contact;
import io.starling.wamp.uri.MatchPolicy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a router's refusals block a whole entry, or concern single calls or live events.
 * Grants can cover only a part of a pattern, and an authorizer can decide each message by itself.
 *
 * <p>Threads: safe for all.
 */
final class EntryPermission {

  private static final int REFUSALS_IN_A_ROW = 3;

  private final Contact router;
  private final AtomicInteger tolerated;

  /** One refusal is enough for an entry with a single URI, until that URI has been accepted. */
  EntryPermission(MatchPolicy match, LongSupplier clock) {
    this.router = Contact.onDemand(clock);
    this.tolerated = new AtomicInteger(match == MatchPolicy.EXACT ? 0 : REFUSALS_IN_A_ROW - 1);
  }

  void accepted() {
    tolerated.setRelease(REFUSALS_IN_A_ROW - 1);
    router.succeeded();
  }

  void refused(String reason) {
    if (tolerated.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
      router.requestFailed(reason);
    }
  }

  /** Returns why the entry is blocked; null if it is not. */
  @Nullable String problem() {
    return router.problem();
  }
}
