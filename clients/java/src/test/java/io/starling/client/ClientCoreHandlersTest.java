package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions and registrations, and the events and invocations that their handlers get. */
class ClientCoreHandlersTest extends ClientCoreFixture {

  @Test
  void subscribersOfOneTopicShareAMembership() {
    ClientCore core = joined();
    List<Object> first = new ArrayList<>();
    List<Object> second = new ArrayList<>();
    Subscription one = subscribe(core, "com.t", 5, event -> first.add(event.value()));
    Subscription two = subscribe(core, "com.t", 5, event -> second.add(event.value()));

    connector.last().receive(event(5, "a"));
    CompletableFuture<@Nullable Void> oneEnded = one.unsubscribe();
    loop.run();
    assertThat(oneEnded).isCompleted();
    assertThat(connector.last().takeSent()).isEmpty();
    connector.last().receive(event(5, "b"));
    CompletableFuture<@Nullable Void> twoEnded = two.unsubscribe();
    loop.run();
    assertThat(connector.last().takeSent()).containsExactly(new Unsubscribe(3, 5));
    connector.last().receive(event(5, "c"));
    assertThat(twoEnded).isNotDone();
    connector.last().receive(new Unsubscribed(3));

    assertThat(twoEnded).isCompleted();
    assertThat(first).containsExactly("a");
    assertThat(second).containsExactly("a", "b");
  }

  @Test
  void anUnsubscribeWaitsForASubscribeOfTheSameTopicUnderWay() {
    ClientCore core = joined();
    Subscription one = subscribe(core, "com.t", 5, event -> {});
    CompletableFuture<Subscription> two =
        core.verbs().subscribe(SubscribeRequest.to("com.t"), event -> {});
    loop.run();
    connector.last().takeSent();

    one.unsubscribe();
    loop.run();
    assertThat(connector.last().takeSent()).isEmpty();
    connector.last().receive(refusal(MessageType.SUBSCRIBE, 2, WampUris.NOT_AUTHORIZED));

    assertThat(two).isCompletedExceptionally();
    assertThat(connector.last().takeSent()).containsExactly(new Unsubscribe(3, 5));
  }

  @Test
  void unsubscribingTwiceIsFine() {
    ClientCore core = joined();
    Subscription subscription = subscribe(core, "com.t", 5, event -> {});
    subscription.unsubscribe();
    CompletableFuture<@Nullable Void> again = subscription.unsubscribe();
    loop.run();

    assertThat(connector.last().takeSent()).containsExactly(new Unsubscribe(2, 5));
    assertThat(again).isCompleted();
  }

  @Test
  void eventsBeyondTheBoundAreDroppedAndCounted() {
    config = config.limits(new ClientLimits(512, 1, 100, 2, 2));
    ClientCore core = joined();
    List<Object> handled = new ArrayList<>();
    subscribe(core, "com.t", 5, event -> handled.add(event.value()));
    handlersWait = true;

    for (int i = 0; i < 5; i++) {
      connector.last().receive(event(5, i));
    }
    handlersWait = false;
    handlers.forEach(Runnable::run);

    assertThat(handled).containsExactly(0, 1);
    assertThat(news).contains("dropped 1", "dropped 2");
  }

  @Test
  void eventsBeyondTheBoundOfBytesAreDroppedUntilThereIsRoomAgain() {
    config = config.limits(ClientLimits.DEFAULT.withEventBytesWaiting(512));
    List<Object> handled = new ArrayList<>();
    ClientCore core = joined();
    Subscription subscription = subscribe(core, "com.t", 5, event -> handled.add(event.value()));
    handlersWait = true;

    connector.last().receive(event(5, 0), event(5, 1), event(5, 2));
    assertThat(subscription.waitingBytes()).isEqualTo(512);
    handlersWait = false;
    handlers.forEach(Runnable::run);
    connector.last().receive(event(5, 3));

    assertThat(handled).containsExactly(0, 1, 3);
    assertThat(news).contains("dropped 1");
    assertThat(subscription.waitingBytes()).isZero();
  }

  @Test
  void anInlinePublicationIsAnsweredWithoutTheExecutor() {
    ClientCore core = joined();
    handlersWait = true;
    CompletableFuture<OptionalLong> answer =
        core.verbs().publish(PublishRequest.to("com.t").withAcknowledge(), Dispatcher.INLINE);
    loop.run();

    connector.last().receive(new Published(1, 7));

    assertThat(answer).isCompletedWithValue(OptionalLong.of(7));
  }

  private static io.starling.wamp.message.Event placed(long subscription, int number) {
    return new io.starling.wamp.message.Event(
        subscription,
        number,
        new EventDetails(null, null, false, null, Map.of("x_place", "@" + number)),
        Payload.of(number));
  }

  private Subscribe asksAfter(String after) {
    loop.run();
    Subscribe subscribe = (Subscribe) connector.last().takeSent().getLast();
    assertThat(subscribe.options().attributes()).containsExactly(Map.entry("x_after", after));
    return subscribe;
  }

  @Test
  void afterALostConnectionASubscriptionGoesOnBehindTheLastEvent() {
    reconnecting();
    ClientCore core = joined();
    var _ = core.verbs().subscribe(SubscribeRequest.to("com.t").withAfter("earliest"), _ -> {});
    connector.last().receive(new Subscribed(asksAfter("earliest").request(), 5), placed(5, 1));

    connector.last().lose();
    loop.advance(SECOND);
    connector.last().join();

    asksAfter("@1");
  }

  @Test
  void whatASlowHandlerHadNoRoomForComesAgain() {
    config = config.limits(new ClientLimits(512, 1, 100, 2, 2));
    ClientCore core = joined();
    List<Object> handled = new ArrayList<>();
    var _ =
        core.verbs()
            .subscribe(
                SubscribeRequest.to("com.t").withAfter("now"), event -> handled.add(event.value()));
    connector.last().receive(new Subscribed(asksAfter("now").request(), 5));
    handlersWait = true;
    connector.last().receive(placed(5, 1), placed(5, 2), placed(5, 3), placed(5, 4));
    handlersWait = false;
    handlers.forEach(Runnable::run);

    connector.last().receive(placed(5, 5));
    connector.last().receive(new Subscribed(asksAfter("@2").request(), 5));
    connector.last().receive(placed(5, 3));

    assertThat(handled).containsExactly(1, 2, 3);
    assertThat(news).isEmpty();
  }

  @Test
  void whoCannotCatchUpIsToldThatTheSubscriptionHasEnded() {
    config = config.limits(new ClientLimits(512, 1, 100, 2, 2));
    ClientCore core = joined();
    var _ = core.verbs().subscribe(SubscribeRequest.to("com.t").withAfter("now"), _ -> {});
    connector.last().receive(new Subscribed(asksAfter("now").request(), 5));
    handlersWait = true;
    connector.last().receive(placed(5, 1), placed(5, 2), placed(5, 3));
    handlersWait = false;
    handlers.forEach(Runnable::run);

    long request = asksAfter("@2").request();
    connector.last().receive(refusal(MessageType.SUBSCRIBE, request, WampUris.RATE_LIMITED));
    loop.run();

    assertThat(news).containsExactly("subscription ended starling.error.rate_limited");
    assertThat(connector.last().lastSent()).isInstanceOf(Unsubscribe.class);
  }

  @Test
  void anEventHandlerThatFailsGetsTheNextEvent() {
    ClientCore core = joined();
    List<Object> handled = new ArrayList<>();
    subscribe(
        core,
        "com.t",
        5,
        event -> {
          handled.add(event.value());
          throw new java.io.IOException("meant to fail");
        });

    connector.last().receive(event(5, "a"), event(5, "b"));

    assertThat(handled).containsExactly("a", "b");
  }

  @Test
  void revokedOnesHaveEndedAndAreNotMadeAgain() {
    reconnecting();
    ClientCore core = joined();
    Subscription subscription = subscribe(core, "com.t", 5, event -> {});
    Registration registration = register(core, 8, invocation -> null);

    connector
        .last()
        .receive(
            new Unsubscribed(0, new Revocation(5, "moved")),
            new Unregistered(0, new Revocation(8, null)));

    assertThat(subscription.isActive()).isFalse();
    assertThat(registration.isActive()).isFalse();
    assertThat(news)
        .containsExactly("subscription ended moved", "registration ended revoked by the router");
    connector.last().lose();
    loop.advance(SECOND);
    connector.last().join();
    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.HELLO);
  }

  @Test
  void invocationsUnderWayAreAnsweredUntilUnregisteredHasCome() {
    ClientCore core = joined();
    Registration registration = register(core, 8, invocation -> "yes");

    CompletableFuture<@Nullable Void> ended = registration.unregister();
    loop.run();
    assertThat(connector.last().takeSent()).containsExactly(new Unregister(2, 8));
    connector.last().receive(invocation(1, 8));
    loop.run();
    assertThat(connector.last().takeSent().getLast()).isInstanceOf(Yield.class);
    connector.last().receive(new Unregistered(2));
    assertThat(ended).isCompleted();
    connector.last().receive(invocation(2, 8));
    loop.run();

    assertThat(connector.last().lastSent())
        .isInstanceOfSatisfying(
            Error.class,
            error -> assertThat(error.error()).isEqualTo(WampUris.NO_SUCH_REGISTRATION));
  }

  @Test
  void invocationsBeyondTheBoundAreRefused() {
    config = config.limits(new ClientLimits(512, 1, 100, 100, 2));
    ClientCore core = joined();
    register(core, 8, invocation -> new CompletableFuture<>());

    connector.last().receive(invocation(1, 8), invocation(2, 8), invocation(3, 8));
    loop.run();

    assertThat(connector.last().takeSent())
        .singleElement()
        .isInstanceOfSatisfying(
            Error.class,
            error -> {
              assertThat(error.request()).isEqualTo(3);
              assertThat(error.error()).isEqualTo(WampUris.UNAVAILABLE);
            });
  }

  @Test
  void payloadPassthruIsRefusedHereWhenTheRouterDoesNotDoIt() {
    ClientCore core = joined();
    Passthru passthru = new Passthru("x_custom", null, null, null);
    CallOptions options = CallOptions.DEFAULT.withPassthru(passthru);

    CompletableFuture<CallResult> call =
        core.verbs().call(CallRequest.to("com.p").with(options)).result();
    loop.run();

    assertThatThrownBy(call::join).hasMessageContaining("wamp.error.feature_not_supported");
    assertThat(connector.last().takeSent()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void progressReportsWhetherTheRouterTakesPassthru(boolean hasPassthru) {
    ClientCore core = core();
    var _ = core.start();
    loop.run();
    Map<String, ?> features =
        Map.of("progressive_call_results", true, "payload_passthru_mode", hasPassthru);
    connector.last().join(Map.of("dealer", Map.of("features", features)));
    loop.run();
    PassthruPayload packed =
        new PassthruPayload(new Passthru("x_custom", null, null, null), new byte[] {1});
    List<Boolean> reported = new ArrayList<>();
    register(core, 8, call -> reported.addAll(List.of(call.progress(packed), call.progress(1))));
    InvocationDetails details =
        InvocationDetails.of(null, null, -1, true, false, 0, null, Map.of());

    connector.last().receive(new io.starling.wamp.message.Invocation(1, 8, details, Payload.EMPTY));
    loop.run();

    assertThat(connector.last().takeSent()).hasSize(hasPassthru ? 3 : 2);
    assertThat(reported).containsExactly(hasPassthru, true);
  }

  private static io.starling.wamp.message.Invocation invocation(long request, long registration) {
    return new io.starling.wamp.message.Invocation(
        request, registration, InvocationDetails.DEFAULT, Payload.EMPTY);
  }

  @Test
  void payloadsAreParsedOnArrivalUntilTheClientMapsAnObject() {
    ClientCore core = joined();
    List<Event> events = new ArrayList<>();
    subscribe(core, "com.t", 5, events::add);

    connector.last().receive(event(5, "a"));
    assertThat(events.getFirst().as(String.class)).isEqualTo("a");
    connector.last().receive(event(5, "b"));

    assertThat(events).extracting(Event::value).containsExactly("a", "b");
    assertThat(connector.last().parsedPayloads).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnreadablePayloadReachesNoHandler(boolean mapsObjects) {
    ClientCore core = joined();
    core.mapper().encode(Payload.of(mapsObjects ? SECOND : "plain"));
    List<Object> handled = new ArrayList<>();
    subscribe(core, "com.t", 5, handled::add);
    register(core, 8, handled::add);
    CompletableFuture<CallResult> call = core.verbs().call(CallRequest.to("com.p")).result();
    loop.run();
    byte[] nullAsKey = {(byte) 0x91, (byte) 0x81, (byte) 0xC0, 1};
    Payload unreadable =
        new EncodedPayload(SerializerFormat.MSGPACK, Unpooled.wrappedBuffer(nullAsKey), 0, 4, 4, 0);

    connector
        .last()
        .receive(
            new io.starling.wamp.message.Event(5, 1, EventDetails.DEFAULT, unreadable),
            new io.starling.wamp.message.Invocation(1, 8, InvocationDetails.DEFAULT, unreadable),
            new Result(3, ResultDetails.DEFAULT, unreadable));
    loop.run();

    assertThat(handled).isEmpty();
    assertThat(news).containsExactly("dropped 1");
    assertThat(connector.last().lastSent())
        .isInstanceOfSatisfying(
            Error.class, error -> assertThat(error.error()).isEqualTo(WampUris.INVALID_ARGUMENT));
    assertThat(call.exceptionNow()).hasMessageContaining("a dict key cannot be of kind null");
  }
}
