package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.auth.Authentication;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A recovering client, against a router that the test plays in virtual time. */
class RecoveryTest extends ClientCoreFixture {

  private static final long ID = 40;
  private static final SubscribeRequest ORDERS = SubscribeRequest.to("com.orders");

  private final Map<String, Object> welcome =
      new HashMap<>(
          Map.of(
              "roles",
              FakeRouter.FEATURES,
              "authmethod",
              "oauth2",
              "x_realm_id",
              "r",
              "x_extensions",
              List.of("renew", "subscribe_details", "retained_end")));

  private static final class Seen implements EventHandler {
    final List<Object> all = new ArrayList<>();

    @Override
    public void handle(Event event) {
      all.add(event.value());
    }

    @Override
    public void gap(Gap gap) {
      OptionalLong missed = gap.missed();
      all.add(gap.cause() + (missed.isPresent() ? " " + missed.getAsLong() : ""));
    }

    @Override
    public void retainedEnded(long omitted) {
      all.add("complete");
    }
  }

  @BeforeEach
  void recover() {
    config = config.recovering();
  }

  private ClientCore connect() {
    ClientCore core = core();
    core.start();
    loop.run();
    admit();
    return core;
  }

  private void admit() {
    FakeConnector.Connection connection = connector.last();
    connection.listener.opened(connection);
    connection.takeSent();
    receive(new Welcome(7, welcome));
  }

  private void loseSession() {
    connector.last().lose();
    loop.advance(SECOND);
  }

  private void receive(Message... messages) {
    connector.last().receive(messages);
    loop.run();
  }

  private <M extends Message> M onlySent(Class<M> type) {
    loop.run();
    List<Message> sent = connector.last().takeSent();
    assertThat(sent).hasSize(1);
    return type.cast(sent.getFirst());
  }

  private Seen subscribeAt(ClientCore core, SubscribeRequest request, Map<String, Object> details) {
    Seen seen = new Seen();
    core.verbs().subscribe(request, seen);
    receive(new Subscribed(onlySent(Subscribe.class).request(), ID, details));
    return seen;
  }

  private static Map<String, Object> at(long position) {
    return Map.of("x_place", "@" + position);
  }

  private static Object after(Subscribe subscribe) {
    return subscribe.options().attributes().get("x_after");
  }

  private static Message event(long number, boolean retained, Map<String, Object> details) {
    return new io.starling.wamp.message.Event(
        ID, number, new EventDetails(null, null, retained, null, details), Payload.of(number));
  }

  private void runHandlers() {
    while (!handlers.isEmpty()) {
      handlers.remove().run();
    }
    loop.run();
  }

  private void holdHandlers(int eventsWaiting) {
    config = config.limits(new ClientLimits(1 << 20, 1 << 20, 100, eventsWaiting, 100));
  }

  @Test
  void aSubscriptionContinuesFromItsStartEvenIfNoEventHasArrived() {
    subscribeAt(connect(), ORDERS, at(0));

    loseSession();
    admit();

    assertThat(after(onlySent(Subscribe.class))).isEqualTo("@0");
  }

  @Test
  void aTopicWithoutAHistoryHasAGapInEachNewSession() {
    Seen seen = subscribeAt(connect(), ORDERS, Map.of());

    loseSession();
    admit();

    assertThat(seen.all).containsExactly("DISCONNECTED");
  }

  @Test
  void anotherRouterGetsNoExtensions() {
    welcome.remove("x_extensions");

    connect().verbs().subscribe(ORDERS.withRetained(), new Seen());

    assertThat(onlySent(Subscribe.class).options().attributes()).isEmpty();
  }

  @Test
  void theRoutersGapsComeBeforeTheirEvents() {
    Seen seen = subscribeAt(connect(), ORDERS, at(0));

    receive(
        event(1, false, Map.of("x_missed", 3L)),
        event(2, false, Map.of("x_missed", 1L, "x_deleted", 1L, "x_missed_unknown", true)));

    assertThat(seen.all).containsExactly("EVICTED 3", 1L, "DELETED", 2L);
  }

  @Test
  void aRefusedPositionIsAGapAndATemporaryErrorIsNot() {
    Seen seen = subscribeAt(connect(), ORDERS, at(5));
    loseSession();
    admit();

    long first = onlySent(Subscribe.class).request();
    receive(refusal(MessageType.SUBSCRIBE, first, WampUris.UNAVAILABLE));
    loop.advance(SECOND);
    Subscribe second = onlySent(Subscribe.class);
    assertThat(after(second)).isEqualTo("@5");
    assertThat(seen.all).isEmpty();

    receive(refusal(MessageType.SUBSCRIBE, second.request(), WampUris.NO_SUCH_HISTORY));
    loop.advance(SECOND);
    assertThat(after(onlySent(Subscribe.class))).isEqualTo("latest");
    assertThat(seen.all).containsExactly("DELETED");
  }

  @Test
  void retainedEventsEndWithANoticeAndReachOnlyTheSubscriptionThatAsked() {
    ClientCore core = connect();
    Seen live = subscribeAt(core, ORDERS, Map.of());
    Seen state = subscribeAt(core, ORDERS.withRetained(), Map.of());

    receive(
        event(1, true, Map.of()),
        event(2, false, Map.of("x_retained_end", true)),
        event(3, false, Map.of()));

    assertThat(state.all).containsExactly(1L, "complete", 3L);
    assertThat(live.all).containsExactly(3L);
  }

  @Test
  void eventsThatASlowHandlerMissesAreCountedWhereTheyWere() {
    holdHandlers(1);
    Seen seen = subscribeAt(connect(), ORDERS, Map.of());
    handlersWait = true;

    receive(event(1, false, Map.of()), event(2, false, Map.of()), event(3, false, Map.of()));
    runHandlers();
    receive(event(4, false, Map.of()));
    runHandlers();

    assertThat(seen.all).containsExactly(1L, "OVERFLOW 2", 4L);
  }

  @Test
  void aRouterWithoutSeparatePositionsRefusesASecondOne() {
    ClientCore core = connect();
    subscribeAt(core, ORDERS, at(0));

    CompletableFuture<?> second = core.verbs().subscribe(ORDERS.withAfter("earliest"), new Seen());
    loop.run();

    assertThat(second.exceptionNow()).hasMessageContaining("cannot read com.orders at a separate");
  }

  @Test
  void aSlowSeparateSubscriptionReleasesItsOldIdWhenItContinues() {
    welcome.put("x_extensions", List.of("subscribe_details", "separate"));
    holdHandlers(1);
    subscribeAt(connect(), ORDERS.withAttributes(Map.of("x_separate", true)), at(0));
    handlersWait = true;

    receive(event(1, false, at(1)), event(2, false, at(2)));
    runHandlers();
    Subscribe again = onlySent(Subscribe.class);
    receive(new Subscribed(again.request(), ID + 1, at(1)));

    assertThat(after(again)).isEqualTo("@1");
    assertThat(onlySent(Unsubscribe.class).subscription()).isEqualTo(ID);
  }

  @Test
  void aLoaderRunsOnlyOnceTheSubscriptionIsBack() {
    Seen seen = new Seen();
    connect().verbs().subscribe(ORDERS, () -> seen.all.add("load"), seen);
    receive(new Subscribed(onlySent(Subscribe.class).request(), ID, Map.of()));
    loseSession();
    admit();
    assertThat(seen.all).containsExactly("load");

    receive(
        new Subscribed(onlySent(Subscribe.class).request(), ID, Map.of()),
        event(1, false, Map.of()));

    assertThat(seen.all).containsExactly("load", "DISCONNECTED", "load", 1L);
  }

  static LongStream seeds() {
    return LongStream.range(0, 100);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @FullTier
  void slowHandlersOfOneTopicSeeEachEventOnceThroughLostSessions(long seed) {
    var random = new Random(seed);
    holdHandlers(3);
    ClientCore core = connect();
    List<Seen> readers =
        List.of(subscribeAt(core, ORDERS, at(0)), subscribeAt(core, ORDERS, at(0)));
    handlersWait = true;
    long last = 200;
    long cursor = 0;

    for (int step = 0;
        step < 20_000 && readers.stream().anyMatch(r -> r.all.size() < last);
        step++) {
      int choice = random.nextInt(100);
      if (choice < 2) {
        loseSession();
        admit();
      } else if (choice < 30 && !handlers.isEmpty()) {
        handlers.remove().run();
        loop.run();
      } else if (choice < 50) {
        for (Message message : connector.last().takeSent()) {
          Subscribe subscribe = (Subscribe) message;
          cursor = Long.parseLong(after(subscribe).toString().substring(1));
          receive(new Subscribed(subscribe.request(), ID, at(cursor)));
        }
      } else if (cursor < last) {
        cursor++;
        receive(event(cursor, false, at(cursor)));
      }
    }

    Object[] expected = LongStream.rangeClosed(1, last).boxed().toArray();
    readers.forEach(reader -> assertThat(reader.all).containsExactly(expected));
  }

  @Test
  void aRequestMadeOfflineIsSentAfterTheRestoration() {
    ClientCore core = connect();
    register(core, 9, invocation -> 1);
    loseSession();
    core.verbs().call(CallRequest.to("com.first"));
    PendingCall cancelled = core.verbs().call(CallRequest.to("com.second"));
    cancelled.cancel(CancelMode.KILL);
    loop.run();

    admit();
    receive(new Registered(onlySent(Register.class).request(), 9));

    assertThat(onlySent(Call.class).procedure().text()).isEqualTo("com.first");
    assertThat(cancelled.result().exceptionNow()).hasMessageContaining("wamp.error.canceled");
  }

  @Test
  void aRequestSaysWhetherItWasSent() {
    ClientCore core = connect();
    PendingCall sent = core.verbs().call(CallRequest.to("com.p"));
    loop.run();
    loseSession();
    PendingCall queued = core.verbs().call(CallRequest.to("com.p"));

    loop.advance(OfflineQueue.AGE_MAX);

    assertThat(((ConnectionException) sent.result().exceptionNow()).isUnsent()).isFalse();
    assertThat(((ConnectionException) queued.result().exceptionNow()).isUnsent()).isTrue();
  }

  @Test
  void anUnacknowledgedPublicationIsRepeatedWithItsId() {
    CompletableFuture<OptionalLong> published =
        connect().verbs().publish(PublishRequest.to("com.t").withAcknowledge());
    Publish first = onlySent(Publish.class);

    loseSession();
    admit();
    Publish second = onlySent(Publish.class);
    receive(new Published(second.request(), 77));

    assertThat(second.options().attributes())
        .containsKey("x_id")
        .isEqualTo(first.options().attributes());
    assertThat(published).isCompletedWithValue(OptionalLong.of(77));
  }

  @Test
  void anAnonymousPublicationIsNotRepeatedBecauseItsIdWouldBeIgnored() {
    welcome.put("authmethod", "anonymous");
    CompletableFuture<OptionalLong> published =
        connect().verbs().publish(PublishRequest.to("com.t").withAcknowledge());
    loop.run();

    loseSession();

    assertThat(published.exceptionNow()).isInstanceOf(ConnectionException.class);
  }

  @Test
  void aSessionOfAnotherUserGetsNoneOfTheFirstUsersRequests() {
    welcome.put("authid", "ann");
    ClientCore core = connect();
    loseSession();
    PendingCall queued = core.verbs().call(CallRequest.to("com.p"));
    loop.run();

    welcome.put("authid", "bob");
    admit();

    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.GOODBYE);
    assertThat(queued.result().exceptionNow()).isInstanceOf(ConnectionException.class);
    assertThat(news.getLast()).contains("closed", "another user");
  }

  @Test
  void anOversizedMessageFailsAlone() {
    welcome.put("x_message_size", 512L);
    ClientCore core = connect();

    PendingCall call = core.verbs().call(CallRequest.to("com.p").withArgs("x".repeat(512)));
    loop.run();

    assertThat(call.result().exceptionNow()).hasMessageContaining("payload_size_exceeded");
    assertThat(connector.last().takeSent()).isEmpty();
    assertThat(core.session()).isPresent();
  }

  @Test
  void aTokenIsRenewedBeforeItExpiresAndAgainAfterAFailure() {
    AtomicInteger tokens = new AtomicInteger();
    config = config.authentication(Authentication.token(() -> "t" + tokens.incrementAndGet()));
    welcome.put("x_expires_in", 100_000L);
    connect();

    loop.advance(Duration.ofSeconds(79));
    assertThat(tokens).hasValue(0);
    loop.advance(SECOND);
    Call refused = onlySent(Call.class);
    receive(refusal(MessageType.CALL, refused.request(), WampUris.UNAVAILABLE));
    loop.advance(SECOND);
    Call retried = onlySent(Call.class);
    Payload lifetime = Payload.of(List.of(), Map.of("expires_in", 10_000L));
    receive(new Result(retried.request(), ResultDetails.DEFAULT, lifetime));
    loop.advance(Duration.ofSeconds(8));

    assertThat(refused.procedure().text()).isEqualTo("starling.session.renew");
    assertThat(connector.last().args(retried.payload())).containsExactly("t2");
    assertThat(connector.last().args(onlySent(Call.class).payload())).containsExactly("t3");
  }

  private void refuseForNow(MessageType type, long request) {
    receive(refusal(type, request, WampUris.AUTHORIZATION_FAILED));
  }

  @Test
  void aSubscriptionOutlastsARestartingAuthorizerInEverySession() {
    CompletableFuture<Subscription> subscribed = connect().verbs().subscribe(ORDERS, new Seen());
    for (int session = 0; session < 2; session++) {
      refuseForNow(MessageType.SUBSCRIBE, onlySent(Subscribe.class).request());
      loop.advance(SECOND);
      receive(new Subscribed(onlySent(Subscribe.class).request(), ID));

      assertThat(subscribed.resultNow().id()).isEqualTo(ID);
      loseSession();
      admit();
    }
  }

  @Test
  void closingEndsARegistrationThatWaitsForItsNextAttempt() {
    ClientCore core = connect();
    CompletableFuture<?> registered = core.verbs().register(RegisterRequest.of("com.p"), call -> 1);
    refuseForNow(MessageType.REGISTER, onlySent(Register.class).request());
    assertThat(registered).isNotDone();

    core.close(WampUris.CLOSE_REALM.text());
    loop.run();
    connector.last().lose();

    assertThat(registered.exceptionNow()).isInstanceOf(ConnectionException.class);
  }

  @Test
  void aRetriedJoinUndoesNeitherAnUpdateNorLeaving() {
    Presence presence = new Presence(connect());
    presence.join("room", Map.of("seat", 1L));
    refuseForNow(MessageType.CALL, onlySent(Call.class).request());
    presence.join("room", Map.of("seat", 2L));
    Call update = onlySent(Call.class);

    loop.advance(SECOND);
    Call retry = onlySent(Call.class);
    refuseForNow(MessageType.CALL, retry.request());
    presence.leave("room");
    loop.advance(Duration.ofMinutes(1));

    assertThat(retry.payload()).isEqualTo(update.payload());
    assertThat(onlySent(Call.class).procedure().text()).endsWith("leave");
  }

  @Test
  void onlyAnIdempotentCallThatIsStillWantedIsRepeated() {
    Verbs verbs = connect().verbs();
    PendingCall plain = verbs.call(CallRequest.to("com.plain"));
    PendingCall cancelled = verbs.call(CallRequest.to("com.cancelled").withIdempotent());
    PendingCall repeated = verbs.call(CallRequest.to("com.repeated").withIdempotent());
    cancelled.cancel(CancelMode.KILL);
    loop.run();

    loseSession();
    admit();
    receive(new Result(onlySent(Call.class).request(), ResultDetails.DEFAULT, Payload.of(5L)));

    assertThat(plain.result()).isCompletedExceptionally();
    assertThat(cancelled.result()).isCompletedExceptionally();
    assertThat(repeated.result().resultNow().value()).isEqualTo(5L);
  }

  private ClientCore connectWithDrain() {
    config = config.drainTimeout(Duration.ofSeconds(5));
    return connect();
  }

  @Test
  void closingHandlesTheReceivedEventsButNoLaterOnes() {
    ClientCore core = connectWithDrain();
    Seen seen = subscribeAt(core, ORDERS, Map.of());
    handlersWait = true;
    receive(event(ID, 1L), event(ID, 2L));

    core.close(WampUris.CLOSE_REALM.text());
    loop.run();
    receive(event(ID, 3L));
    assertThat(connector.last().takeSent()).isEmpty();
    runHandlers();

    assertThat(seen.all).containsExactly(1L, 2L);
    onlySent(Goodbye.class);
  }

  @Test
  void aHandlerThatClosesTheClientDoesNotWaitForItself() {
    ClientCore core = connectWithDrain();
    List<Message> sentDuringHandler = new ArrayList<>();
    subscribe(
        core,
        "com.t",
        ID,
        event -> {
          core.close(WampUris.CLOSE_REALM.text());
          sentDuringHandler.add(onlySent(Goodbye.class));
        });
    handlersWait = true;

    receive(event(ID, 1L));
    runHandlers();

    assertThat(sentDuringHandler).hasSize(1);
  }

  @Test
  void closingReconnectsForAQueuedPublication() {
    ClientCore core = connectWithDrain();
    connector.last().lose();
    CompletableFuture<OptionalLong> published =
        core.verbs().publish(PublishRequest.to("com.t").withAcknowledge());

    core.close(WampUris.CLOSE_REALM.text());
    loop.advance(SECOND);
    admit();
    receive(new Published(onlySent(Publish.class).request(), 77));

    assertThat(published).isCompletedWithValue(OptionalLong.of(77));
    onlySent(Goodbye.class);
  }

  @Test
  void closingWithoutARouterEndsAtTheDrainTimeout() {
    ClientCore core = connectWithDrain();
    loseSession();
    CompletableFuture<?> published = core.verbs().publish(PublishRequest.to("com.t"));

    CompletableFuture<?> closed = core.close(WampUris.CLOSE_REALM.text());
    loop.advance(Duration.ofSeconds(5));

    assertThat(closed).isCompleted();
    assertThat(published).isCompletedExceptionally();
  }

  @Test
  void closingWithoutWorkDoesNotWaitForARouter() {
    ClientCore core = connectWithDrain();
    loseSession();

    CompletableFuture<?> closed = core.close(WampUris.CLOSE_REALM.text());
    loop.run();

    assertThat(closed).isCompleted();
  }

  private static Message gapNotice() {
    return new io.starling.wamp.message.Event(
        ID,
        9,
        new EventDetails(null, null, false, null, Map.of("x_gap", true)),
        Payload.of(List.of(), Map.of("reason", "overflow", "missed", 775L)));
  }

  @Test
  void theRoutersGapNoticesArriveInOrderAndDoNotPileUp() {
    holdHandlers(2);
    Seen seen = subscribeAt(connect(), ORDERS, Map.of());
    handlersWait = true;

    receive(event(ID, 1L), gapNotice(), gapNotice(), gapNotice());
    runHandlers();

    assertThat(seen.all).containsExactly(1L, "OVERFLOW 775", "OVERFLOW");
  }

  @Test
  void aGapNoticeMakesAPresenceWatchReadTheRoomAgain() {
    new Presence(connect()).watch("room", new PresenceListener() {});
    receive(new Subscribed(onlySent(Subscribe.class).request(), ID));
    Call first = onlySent(Call.class);

    receive(gapNotice());

    assertThat(onlySent(Call.class).procedure()).isEqualTo(first.procedure());
  }

  @Test
  void aReceiptIsAcceptedInASessionThatIsNotResumable() {
    ClientCore core = connect();

    receive(new Received(0));

    assertThat(core.session()).isPresent();
  }
}
