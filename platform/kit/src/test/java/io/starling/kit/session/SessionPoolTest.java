package io.starling.kit.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession.Times;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.transport.LocalClient;
import io.starling.transport.NettyTransport;
import io.starling.transport.TransportSettings;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests whose session leaves just before they are made. */
class SessionPoolTest {

  private static final Credential ANYBODY = Credential.anonymous(Uri.of("realm1"));
  private static final Origin HERE =
      new Origin("http", "http", "127.0.0.1", Set.of(), false, null, Map.of());
  private static final Uri COUNT = Uri.of("wamp.session.count");
  private static final Uri LIST = Uri.of("com.shop.list");

  private final AtomicInteger logins = new AtomicInteger();
  private NettyTransport transport;
  private SessionPool pool;
  private ActingSession left;

  @BeforeEach
  void aSessionHasLeft() {
    RealmSettings realm = RealmSettings.lenient(Uri.of("realm1"));
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(RealmDirectory.of(List.of(realm))),
            Router.Randomness.secure(),
            2,
            System.nanoTime());
    transport = NettyTransport.start(router, Limits.DEFAULT, TransportSettings.DEFAULT);
    pool =
        new SessionPool(
            (origin, receiver) -> {
              logins.incrementAndGet();
              return transport.connect(origin, receiver);
            },
            new Times(Duration.ofMinutes(1), Duration.ofMinutes(1)),
            2);
    left = pool.session(ANYBODY, HERE).join();
    pool.forget(left.authid());
  }

  @AfterEach
  void stop() {
    transport.close(Duration.ZERO);
  }

  @Test
  void theNextSessionMakesTheCall() {
    CallOutcome outcome = left.call(COUNT, Payload.EMPTY, CallOptions.DEFAULT).join();

    assertThat(outcome).isInstanceOf(CallOutcome.Result.class);
    assertThat(logins).hasValue(2);
  }

  @Test
  void theNextSessionPublishesTheEvent() {
    PublishOptions acknowledged = PublishOptions.DEFAULT.withAcknowledge(true);

    CallOutcome outcome = left.publish(Uri.of("com.shop"), Payload.EMPTY, acknowledged).join();

    assertThat(outcome.kwargs()).containsKey("publication_id");
  }

  @Test
  void theNextSessionMakesTheCallThatTellsOfItsProgress() {
    RunningCall call =
        left.start(
            COUNT,
            Payload.EMPTY,
            CallOptions.DEFAULT,
            _ -> {},
            new ValueMemory(ValueLimits.DEFAULT).open());

    assertThat(call.outcome().join()).isInstanceOf(CallOutcome.Result.class);
  }

  @Test
  void longAnswersAreReadWhereRealmsTakeTurns() {
    CallOutcome list = new CallOutcome.Result(List.of("x".repeat(100_000)), Map.of());
    serve(call -> call.answer(list));
    Set<String> readers = ConcurrentHashMap.newKeySet();

    CallOutcome outcome =
        answered(
            () ->
                left.call(
                    LIST,
                    Payload.EMPTY,
                    CallOptions.DEFAULT,
                    bytes -> readers.add(Thread.currentThread().getName())));

    assertThat(outcome).isEqualTo(list);
    assertThat(readers).anyMatch(name -> name.startsWith("worker-"));
  }

  @Test
  void aCallAloneFailsWhoseAnswerCannotBeRead() {
    List<Object> many = Collections.nCopies(200_000, Map.of());
    serve(
        call -> {
          call.progress(many, Map.of());
          call.answer(new CallOutcome.Result(many, Map.of()));
        });
    CallOptions withProgress = CallOptions.DEFAULT.withReceiveProgress(true);

    CallOutcome progressed =
        answered(
            () ->
                left.start(
                        LIST,
                        Payload.EMPTY,
                        withProgress,
                        _ -> {},
                        new ValueMemory(ValueLimits.DEFAULT).open())
                    .outcome());
    CallOutcome ended =
        answered(() -> left.call(LIST, Payload.EMPTY, CallOptions.DEFAULT, new ValueBound(1_000)));

    assertThat(List.of(progressed, ended))
        .allSatisfy(
            outcome ->
                assertThat(((CallOutcome.Failure) outcome).text())
                    .contains("the callee's answer: the message has more values"));
    assertThat(logins).hasValue(2);
  }

  /** Serves the procedure {@link #LIST}, soon. */
  private void serve(ServingSession.Procedure procedure) {
    ServingSession.open(
            transport::connect,
            HERE,
            ANYBODY.realm(),
            "shop",
            new ValueMemory(ValueLimits.DEFAULT),
            () -> {})
        .join()
        .register(LIST, RegisterOptions.DEFAULT, procedure, _ -> {});
  }

  /** The outcome of a call of a procedure that may not be registered yet. */
  private static CallOutcome answered(Supplier<CompletableFuture<CallOutcome>> call) {
    CallOutcome outcome;
    do {
      outcome = call.get().join();
    } while (outcome instanceof CallOutcome.Failure failure
        && failure.error().equals(WampUris.NO_SUCH_PROCEDURE));
    return outcome;
  }

  @Test
  void anExpiredSessionIsNotReusedWhileItsTimerIsLate() {
    CompletableFuture<Void> listening = new CompletableFuture<>();
    SessionPool expiring =
        new SessionPool(
            (origin, receiver) -> {
              LocalClient client = transport.connect(origin, receiver);
              client.execute(listening::join);
              return client;
            },
            new Times(Duration.ofMinutes(1), Duration.ZERO),
            2);

    CompletableFuture<ActingSession> first = expiring.session(ANYBODY, HERE);
    // Runs on the session's loop, so no timer of the session can have fired.
    CompletableFuture<ActingSession> second =
        first.thenCompose(_ -> expiring.session(ANYBODY, HERE));
    listening.complete(null);

    assertThat(second.join()).isNotSameAs(first.join());
  }

  @Test
  void whoWasLetInBeforeIsTriedFirst() {
    Credential never = Credential.password(ANYBODY.realm(), "ann", "a+b");

    await()
        .untilAsserted(
            () ->
                assertThat(pool.inOrder(List.of(never, ANYBODY), HERE))
                    .containsExactly(ANYBODY, never));
  }

  @Test
  void aRequestIsToldWhyNoSessionFollows() {
    transport.close(Duration.ZERO);

    assertThatThrownBy(() -> left.call(COUNT, Payload.EMPTY, CallOptions.DEFAULT).join())
        .hasRootCauseInstanceOf(ApiError.class);
  }
}
