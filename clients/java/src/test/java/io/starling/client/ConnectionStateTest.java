package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.ConnectionState.Status;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

/** The state that a health check sees, from the first attempt to the client's end. */
class ConnectionStateTest extends ClientCoreFixture {

  @Test
  void firstConnectionIsRetriedEvenWithoutAReconnectPolicy() {
    config.retryFirstConnection();
    ClientCore core = core();
    CompletableFuture<?> joining = core.start();
    loop.run();

    loseConnections(20);
    assertThat(core.connectionState().status()).isEqualTo(Status.CONNECTING);
    connector.last().join();
    loop.run();
    assertThat(joining).isCompleted();

    connector.last().lose();
    assertThat(core.connectionState().status()).isEqualTo(Status.FAILED);
  }

  @Test
  void policyLimitsTheFirstAttempts() {
    config.retryFirstConnection();
    reconnecting();
    CompletableFuture<?> joining = core().start();
    loop.run();

    loseConnections(5);
    connector.last().lose();

    assertThat(joining).isCompletedExceptionally();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wamp.error.no_such_realm", "wamp.error.authentication_denied"})
  void mistakeEndsTheFirstAttempts(String reason) {
    config.recovering().retryFirstConnection();
    CompletableFuture<?> joining = core().start();
    loop.run();

    answerHello(new Abort(Map.of(), Uri.of(reason), Payload.of()));

    assertThat(joining.exceptionNow()).hasMessageContaining(reason);
  }

  @Test
  void detachedSessionIsNotConnected() {
    config.recovering();
    ClientCore core = core();
    core.start();
    loop.run();
    answerHello(
        new Welcome(
            7,
            Map.of(
                "roles", FakeRouter.FEATURES, "x_resume_token", "t", "x_resume_timeout", 30_000L)));

    loseConnections(2);
    assertThat(core.session()).isPresent();
    assertThat(core.connectionState().status()).isEqualTo(Status.RECONNECTING);
    assertThat(core.connectionState().error()).containsInstanceOf(ConnectionException.class);

    answerHello(new Welcome(7, Map.of("x_resumed", true, "x_resume_received", 0L)));
    assertThat(core.connectionState().isConnected()).isTrue();
    assertThat(core.connectionState().error()).isEmpty();
  }

  @Test
  void newSessionCountsOnceItIsRestored() {
    reconnecting();
    ClientCore core = joined();
    register(core, 1, invocation -> 1);

    loseConnections(1);
    connector.last().join();
    loop.run();
    assertThat(core.connectionState().status()).isEqualTo(Status.RECONNECTING);

    Register again = (Register) connector.last().takeSent().getLast();
    connector.last().receive(new Registered(again.request(), 2));
    loop.run();
    assertThat(core.connectionState().isConnected()).isTrue();
  }

  @Test
  void closingDuringAnOutageIsNoFailure() {
    reconnecting();
    ClientCore core = joined();
    loseConnections(1);

    core.close(WampUris.CLOSE_REALM.text());
    loop.run();

    assertThat(core.connectionState().status()).isEqualTo(Status.CLOSED);
  }

  @Test
  void eachOutageIsLoggedOnceAtEitherEnd() {
    Queue<SubstituteLoggingEvent> lines = new ArrayDeque<>();
    ConnectionMonitor monitor =
        new ConnectionMonitor(
            config.recovering().build(), new SubstituteLogger("client", lines, false));
    RuntimeException loss = new ConnectionException("lost");

    monitor.connected();
    monitor.interrupted(loss);
    monitor.interrupted(loss);
    monitor.connected();
    monitor.connected(); // A handover.
    monitor.interrupted(loss);
    monitor.failed(loss);

    assertThat(lines)
        .extracting(SubstituteLoggingEvent::getLevel)
        .containsExactly(Level.WARN, Level.INFO, Level.WARN, Level.ERROR);
  }

  @Test
  void revocationsAreLogged() {
    Queue<SubstituteLoggingEvent> lines = new ArrayDeque<>();
    SessionNews news =
        new SessionNews(
            config.build().listener(),
            new Dispatcher(Runnable::run, 1).lane(),
            new SubstituteLogger("client", lines, false));
    ClientCore core = joined();

    news.registrationEnded(register(core, 1, invocation -> 1), "no grant");
    news.subscriptionEnded(subscribe(core, "com.t", 2, event -> {}), "no grant");

    assertThat(lines.remove().getArgumentArray()).containsExactly("com.p", "no grant");
    assertThat(lines.remove().getArgumentArray()).containsExactly("com.t", "no grant");
  }

  /** Loses the latest connection and waits for the next attempt, a number of times. */
  private void loseConnections(int count) {
    for (int i = 0; i < count; i++) {
      FakeConnector.Connection lost = connector.last();
      lost.lose();
      for (int seconds = 0; connector.last() == lost; seconds++) {
        assertThat(seconds).as("seconds without another attempt").isLessThan(60);
        loop.advance(SECOND);
      }
    }
  }

  private void answerHello(Message answer) {
    connector.last().listener.opened(connector.last());
    connector.last().receive(answer);
    loop.run();
  }
}
