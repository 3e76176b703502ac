package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.message.Call;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How a client closes, and what happens to its open requests. */
class ClientCoreCloseTest extends ClientCoreFixture {

  @Test
  void closingSendsWhatWasAskedForBefore() {
    ClientCore core = joined();
    core.verbs().publish(PublishRequest.to("com.t").withAcknowledge(false));
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");
    loop.run();

    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.PUBLISH, MessageType.GOODBYE);
    connector.last().receive(new Goodbye(Map.of(), WampUris.GOODBYE_AND_OUT));
    assertThat(closed).isCompleted();
    assertThat(connector.last().closing).isTrue();
    assertThat(news).containsExactly("closed the client left the realm");
  }

  @Test
  void goodbyeWaitsForTheAnswersToPublications() {
    ClientCore core = joined();
    CompletableFuture<OptionalLong> accepted = core.verbs().publish(PublishRequest.to("com.t"));
    CompletableFuture<OptionalLong> refused = core.verbs().publish(PublishRequest.to("com.u"));
    core.close("wamp.close.close_realm");
    core.close("wamp.close.close_realm"); // As with leave() inside try-with-resources.
    loop.run();

    connector.last().receive(new Published(1, 77));
    assertThat(connector.last().takeSent()).noneMatch(Goodbye.class::isInstance);
    connector.last().receive(refusal(MessageType.PUBLISH, 2, WampUris.NOT_AUTHORIZED));
    assertThat(connector.last().takeSent()).singleElement().isInstanceOf(Goodbye.class);
    connector.last().receive(new Goodbye(Map.of(), WampUris.GOODBYE_AND_OUT));

    assertThat(accepted).isCompletedWithValue(OptionalLong.of(77));
    assertThat(refused.exceptionNow()).isInstanceOf(WampException.class);
  }

  @Test
  void newInvocationsAreDeclinedWhileGoodbyeWaits() {
    ClientCore core = joined();
    register(core, 8, invocation -> new CompletableFuture<>());
    Invocation running = new Invocation(1, 8, InvocationDetails.DEFAULT, Payload.EMPTY);
    connector.last().receive(running);
    core.verbs().publish(PublishRequest.to("com.t"));
    core.close("wamp.close.close_realm");
    loop.run();
    connector.last().takeSent();

    connector.last().receive(running); // Like a further chunk, it must not be rerouted.
    connector.last().receive(new Invocation(2, 8, InvocationDetails.DEFAULT, Payload.EMPTY));
    connector.last().receive(new Published(2, 77));
    connector.last().receive(new Invocation(3, 8, InvocationDetails.DEFAULT, Payload.EMPTY));

    assertThat(connector.last().takeSent())
        .satisfiesExactly(
            first ->
                assertThat(first)
                    .extracting("request", "error")
                    .containsExactly(2L, WampUris.UNAVAILABLE),
            second -> assertThat(second).isInstanceOf(Goodbye.class));
  }

  @Test
  void anUnansweredPublicationDelaysGoodbyeByTheCloseTimeout() {
    ClientCore core = joined();
    CompletableFuture<OptionalLong> unanswered = core.verbs().publish(PublishRequest.to("com.t"));
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");

    loop.advance(Duration.ofSeconds(5));

    assertThat(closed).isCompleted();
    assertThat(unanswered).isCompletedExceptionally();
    assertThat(connector.last().lastSent()).isInstanceOf(Goodbye.class);
  }

  @Test
  void aLostConnectionEndsTheWaitForPublications() {
    reconnecting();
    ClientCore core = joined();
    CompletableFuture<OptionalLong> unanswered = core.verbs().publish(PublishRequest.to("com.t"));
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");
    loop.run();

    connector.last().lose();

    assertThat(closed).isCompleted();
    assertThat(unanswered).isCompletedExceptionally();
  }

  @Test
  void publicationsThatOutlastTheDrainTimeoutAreSentBeforeGoodbye() {
    config = config.drainTimeout(SECOND);
    ClientCore core = joined();
    connector.last().writable = false;
    core.verbs().publish(PublishRequest.to("com.t"));
    core.close("wamp.close.close_realm");
    loop.advance(SECOND.multipliedBy(2));

    connector.last().writable = true;
    connector.last().listener.writable();
    loop.run();
    connector.last().receive(new Published(1, 77));

    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.PUBLISH, MessageType.GOODBYE);
  }

  @Test
  void aDrainingClientLeavesARouterThatReadsNothing() {
    config = config.drainTimeout(SECOND);
    ClientCore core = joined();
    connector.last().writable = false;
    CompletableFuture<OptionalLong> unsent = core.verbs().publish(PublishRequest.to("com.t"));
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");

    loop.advance(Duration.ofSeconds(6));

    assertThat(closed).isCompleted();
    assertThat(unsent).isCompletedExceptionally();
  }

  @Test
  void aRouterThatDoesNotAnswerGoodbyeIsLeftAnyway() {
    reconnecting();
    ClientCore core = joined();
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");
    loop.run();

    loop.advance(Duration.ofSeconds(5));

    assertThat(closed).isCompleted();
    loop.advance(Duration.ofMinutes(1));
    assertThat(connector.connections).hasSize(1);
  }

  @Test
  void aRouterThatReadsNothingIsLeftAnyway() {
    reconnecting();
    ClientCore core = joined();
    connector.last().writable = false;
    CompletableFuture<CallResult> call = core.verbs().call(CallRequest.to("com.p")).result();
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");

    loop.advance(Duration.ofSeconds(5));

    assertThat(closed).isCompleted();
    assertThat(call).isCompletedExceptionally();
    assertThat(connector.connections).hasSize(1);
  }

  @Test
  void closingWhileWaitingForTheNextAttemptMakesNone() {
    reconnecting();
    ClientCore core = joined();
    connector.last().lose();

    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");
    loop.advance(Duration.ofMinutes(1));

    assertThat(closed).isCompleted();
    assertThat(connector.connections).hasSize(1);
  }

  @Test
  void closingWhileJoiningEndsTheAttempt() {
    ClientCore core = core();
    CompletableFuture<@Nullable Void> joining = core.start();
    loop.run();
    CompletableFuture<@Nullable Void> closed = core.close("wamp.close.close_realm");
    loop.run();

    assertThat(closed).isCompleted();
    assertThat(joining).isCompletedExceptionally();
    connector.last().listener.opened(connector.last());
    assertThat(connector.last().closing).isTrue();
  }

  @Test
  void afterTheEndNothingWaitsForEver() {
    ClientCore core = joined();
    Subscription subscription = subscribe(core, "com.t", 5, event -> {});
    Registration registration = register(core, 8, invocation -> null);
    connector.last().lose();
    loop.ended = true;

    assertThat(core.verbs().call(CallRequest.to("com.p")).result()).isCompletedExceptionally();
    assertThat(core.verbs().publish(PublishRequest.to("com.t"))).isCompletedExceptionally();
    assertThat(subscription.unsubscribe()).isCompleted();
    assertThat(registration.unregister()).isCompleted();
    assertThat(core.close("wamp.close.close_realm")).isCompleted();
  }

  @Test
  void loopsEndedEarlyFailTheRequests() {
    ClientCore core = joined();
    loop.ended = true;

    CompletableFuture<CallResult> call = core.verbs().call(CallRequest.to("com.p")).result();

    assertThat(call).isCompletedExceptionally();
    assertThat(core.close("wamp.close.close_realm")).isCompleted();
  }

  @Test
  void aCallThatIsLostBeforeItWasSentIsNotSentInTheNextSession() {
    reconnecting();
    ClientCore core = joined();
    connector.last().writable = false;
    CompletableFuture<CallResult> call = core.verbs().call(CallRequest.to("com.p")).result();
    loop.run();
    connector.last().lose();
    loop.advance(SECOND);
    connector.last().join();
    loop.run();

    assertThat(call).isCompletedExceptionally();
    assertThat(connector.last().takeSent()).noneMatch(Call.class::isInstance);
  }
}
