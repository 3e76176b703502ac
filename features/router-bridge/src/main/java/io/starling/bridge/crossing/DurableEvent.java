package io.starling.bridge.crossing;

import io.starling.client.Event;
import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.report.LossCause;
import io.starling.router.port.EventReceivers;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.Receivers;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An event from a durable history. It is retried until accepted, dead-lettered or given up. */
final class DurableEvent extends OutgoingEvent {

  private final @Nullable DeadLetters deadLetters;

  /** Why the event goes to the dead-letter topic; null while it goes to the other side. */
  private @Nullable Refusal poison;

  /** Creates an event. {@code deadLetters} is null if the entry has no dead-letter topic. */
  DurableEvent(Way way, Event event, ChainedOptions options, @Nullable DeadLetters deadLetters) {
    super(way, event, options);
    this.deadLetters = deadLetters;
  }

  @Override
  public CompletableFuture<?> publish(long chain) {
    if (poison == null || deadLetters == null) {
      return super.publish(chain);
    }
    Map<String, Object> why = Map.of("x_topic", event.topic(), "x_error", poison.text());
    // The event's time is unknown here, so any authid may have passed to another user.
    Receivers lists = EventReceivers.ofDeadLetter(EventReceivers.of(event.details()), _ -> false);
    return publish(
        deadLetters.end(),
        deadLetters.topic(),
        options.with(deadLetters.end(), why).withReceivers(lists));
  }

  @Override
  public boolean isDeadLetter() {
    return poison != null;
  }

  @Override
  boolean awaitsStorage() {
    return true;
  }

  @Override
  public void accepted() {
    if (poison == null) {
      way.traffic().event();
    } else {
      way.traffic().deadLetter();
    }
  }

  @Override
  public boolean retries(Refusal refusal) {
    if (refusal.isPoison() && deadLetters != null && deadLetters.isDurable().getAsBoolean()) {
      poison = poison == null ? refusal : poison;
      return true;
    }
    return refusal.cause() != Refusal.Cause.UNREPRESENTABLE; // No setting can fix that.
  }

  @Override
  public void lost(Refusal refusal) {
    if (refusal.kind() == RefusalKind.FORBIDDEN) {
      lose(ForbiddenTopics.CAUSE, "was passed over", refusal.text());
    } else {
      lose(BridgeLosses.UNDELIVERABLE, "cannot be encoded", refusal.text());
    }
  }

  @Override
  public void skipped(String refusal) {
    lose(BridgeLosses.SKIPPED, "was skipped", refusal);
  }

  private void lose(LossCause cause, String what, String refusal) {
    String reason = "event " + event.publication() + " " + what + ": " + refusal;
    way.traffic().lost(cause, event.topic(), 1, reason);
  }

  /** The position has not moved, so the next connection reads the event again. */
  @Override
  public void abandoned() {}
}
