package io.starling.agents.offer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.description.Kind;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.kit.session.ServedCall;
import io.starling.kit.session.ServingSession;
import io.starling.kit.session.SessionPool;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.transport.NettyTransport;
import io.starling.transport.TransportSettings;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CatalogsTest {

  private static final Uri REALM = Uri.of("com.shop");
  private static final Uri SLOW = Uri.of("com.shop.slow");
  private static final Origin HERE =
      new Origin("http", "http", "127.0.0.1", Set.of(), false, null, Map.of());

  private NettyTransport transport;

  /** Starts a router that allows a session this much, and logs an agent in. */
  private ActingSession agent(Quota quota, long most) {
    Limits limits = Limits.DEFAULT.with(Quotas.of(Map.of(quota, most)));
    Router router =
        new Router(
            limits,
            Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM)))),
            Router.Randomness.secure(),
            1,
            System.nanoTime());
    transport = NettyTransport.start(router, limits, TransportSettings.DEFAULT);
    return new SessionPool(
            transport::connect,
            new ActingSession.Times(Duration.ofMinutes(1), Duration.ofMinutes(1)),
            1)
        .session(Credential.anonymous(REALM), HERE)
        .join();
  }

  @AfterEach
  void stop() {
    transport.close(Duration.ZERO);
  }

  private static Catalogs catalogs() {
    return catalogs(List.of("com.shop."));
  }

  private static Catalogs catalogs(List<String> undescribed) {
    return new Catalogs(
        undescribed,
        _ -> 1,
        realm -> Names.of(realm, Map.of(), Map.of()),
        new Checks(1 << 20, () -> {}));
  }

  @Test
  void anAgentThatHasToSlowDownIsOfferedAllTheSame() {
    ActingSession agent = agent(Quota.MESSAGE_RATE_PER_SESSION, 1);

    assertThat(catalogs().of(agent).of(Kind.TOOL)).isEmpty();
  }

  @Test
  void morePrefixesThanTheRouterAcceptsOfferOnlyTheirProcedures() {
    ActingSession agent = agent(Quota.PENDING_CALLS, 10);
    ServingSession service =
        ServingSession.open(
                transport::connect,
                HERE,
                REALM,
                "shop",
                new ValueMemory(ValueLimits.DEFAULT),
                () -> {})
            .join();
    for (String uri : List.of("com.hidden", "com.p0.first", "com.p149.last")) {
      service.register(Uri.of(uri), RegisterOptions.DEFAULT, _ -> {}, _ -> {});
    }
    await().until(() -> catalogs(List.of("com.")).of(agent).of(Kind.TOOL).size() == 3);
    List<String> many = IntStream.range(0, 150).mapToObj(i -> "com.p" + i + ".").toList();

    assertThat(catalogs(many).of(agent).of(Kind.TOOL)).hasSize(2);
  }

  @Test
  void whatTheRouterDoesNotTellNowIsAskedForAgain() {
    ActingSession agent = agent(Quota.PENDING_CALLS, 1);
    CompletableFuture<ServedCall> called = new CompletableFuture<>();
    ServingSession.open(
            transport::connect, HERE, REALM, "shop", new ValueMemory(ValueLimits.DEFAULT), () -> {})
        .join()
        .register(SLOW, RegisterOptions.DEFAULT, called::complete, _ -> {});
    CompletableFuture<CallOutcome> outcome;
    do { // It may not be registered yet.
      outcome = agent.call(SLOW, Payload.EMPTY, CallOptions.DEFAULT);
      CompletableFuture.anyOf(outcome, called).join();
    } while (!called.isDone());
    Catalogs catalogs = catalogs();

    assertThatThrownBy(() -> catalogs.of(agent))
        .isInstanceOf(RpcException.class)
        .hasMessageContaining("limit_exceeded");

    called.join().answer(new CallOutcome.Result(List.of(), Map.of()));
    outcome.join();
    assertThat(catalogs.of(agent).of(Kind.TOOL)).hasSize(1);
  }
}
