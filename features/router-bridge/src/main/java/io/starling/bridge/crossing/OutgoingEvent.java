package io.starling.bridge.crossing;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.PublishOptions;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An event on its way across a bridge. The subclasses decide what happens if it is refused. */
abstract sealed class OutgoingEvent implements EventSender.Item permits LiveEvent, DurableEvent {

  /** Another serializer can triple a payload: a CBOR half float becomes a double. */
  private static final int GROWTH_MAX = 3;

  /** Room for the topic and the options of a message. */
  private static final int ENVELOPE_BYTES = 4096;

  /** The next step after a publication's answer. After FAIL, the outbox decides about a retry. */
  private enum Step {
    DONE,
    REPEAT,
    FAIL
  }

  final Way way;
  final Event event;
  final ChainedOptions options;

  OutgoingEvent(Way way, Event event, ChainedOptions options) {
    this.way = way;
    this.event = event;
    this.options = options;
  }

  @Override
  public CompletableFuture<?> publish(long chain) {
    return publish(way.to(), way.names().rename(event.topic()), options.inChain(way.to(), chain));
  }

  /** Returns whether the event is repeated until the receiver has stored it. */
  abstract boolean awaitsStorage();

  /** Publishes the event at an end. */
  final CompletableFuture<?> publish(End end, String topic, PublishOptions all) {
    PublishRequest request = new PublishRequest(topic, all, event.args(), event.kwargs());
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    send(end, request, false, answer);
    return answer;
  }

  private void send(
      End end, PublishRequest request, boolean isRepetition, CompletableFuture<Boolean> answer) {
    CompletableFuture<?> _ =
        end.client()
            .publishInline(request)
            .whenComplete(
                (_, failure) -> {
                  switch (stepAfter(failure, end, isRepetition)) {
                    case DONE -> answer.complete(true);
                    case REPEAT -> send(end, request, true, answer);
                    case FAIL -> {
                      leaveIfBroken(end, failure);
                      answer.completeExceptionally(failure);
                    }
                  }
                });
  }

  /**
   * A deferral without {@code stored: false} is about Kafka, or comes from a router that omits it.
   * One repetition shows which, because a router acknowledges a bridge's duplicate as soon as its
   * history has the event. The outbox's pauses would slow the bridge for a whole Kafka outage.
   */
  private Step stepAfter(@Nullable Throwable failure, End end, boolean isRepetition) {
    if (failure == null) {
      return Step.DONE;
    }
    RefusalKind kind = Refusal.of(failure).kind();
    if (kind != RefusalKind.KAFKA_DEFERRED && kind != RefusalKind.UNSTORED) {
      return Step.FAIL;
    }
    if (!awaitsStorage()) {
      return Step.DONE;
    }
    if (isRepetition || kind.isTransient()) {
      return Step.FAIL;
    }
    return end.deduplicates() ? Step.REPEAT : Step.DONE;
  }

  /** The outbox closes after such a failure, so the span must reconnect. */
  private static void leaveIfBroken(End end, Throwable failure) {
    if (Refusal.of(failure).cause() == Refusal.Cause.DISCONNECTED) {
      CompletableFuture<?> _ = end.client().leave();
    }
  }

  @Override
  public final String topic() {
    return event.topic();
  }

  @Override
  public final int size() {
    return event.size();
  }

  @Override
  public final boolean travelsAlone() {
    return (long) GROWTH_MAX * size() + ENVELOPE_BYTES > way.to().messageSize();
  }

  @Override
  public final String describe() {
    return "event " + event.publication() + " of " + event.topic();
  }
}
