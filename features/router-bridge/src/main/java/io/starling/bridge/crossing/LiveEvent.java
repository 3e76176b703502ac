package io.starling.bridge.crossing;

import io.starling.client.Event;
import io.starling.kit.report.LossCause;
import io.starling.router.port.RefusalKind;

/** An event that crosses at most once. It waits for a rate limit; any other failure loses it. */
final class LiveEvent extends OutgoingEvent {

  private final EntryPermission receiver;

  LiveEvent(Way way, Event event, ChainedOptions options, EntryPermission receiver) {
    super(way, event, options);
    this.receiver = receiver;
  }

  @Override
  boolean awaitsStorage() {
    return false;
  }

  @Override
  public void accepted() {
    receiver.accepted();
    way.traffic().event();
  }

  @Override
  public boolean retries(Refusal refusal) {
    return refusal.isBackpressure();
  }

  @Override
  public void lost(Refusal refusal) {
    if (refusal.kind() == RefusalKind.FORBIDDEN) {
      receiver.refused(refusal.text());
    }
    LossCause cause =
        switch (refusal.cause()) {
          case UNREPRESENTABLE -> BridgeLosses.UNREPRESENTABLE;
          case DISCONNECTED -> BridgeLosses.DISCONNECTED;
          case ERROR ->
              refusal.kind() == RefusalKind.TOO_LARGE
                  ? BridgeLosses.TOO_LARGE
                  : BridgeLosses.REFUSED;
        };
    way.traffic().lost(cause, event.topic(), 1, refusal.text());
  }

  @Override
  public void skipped(String refusal) {
    way.traffic().lost(BridgeLosses.SKIPPED, event.topic(), 1, refusal);
  }

  @Override
  public void abandoned() {
    way.traffic()
        .lost(BridgeLosses.DISCONNECTED, event.topic(), 1, "not acknowledged before a disconnect");
  }
}
