package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Welcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How a client queues, sends and times its requests. */
class ClientCoreRequestsTest extends ClientCoreFixture {

  @Test
  void requestsWhileThereIsNoSessionFail() {
    reconnecting();
    ClientCore core = joined();
    connector.last().lose();

    CompletableFuture<OptionalLong> publish = core.verbs().publish(PublishRequest.to("com.t"));
    loop.run();

    assertThatThrownBy(publish::join)
        .hasCauseInstanceOf(ConnectionException.class)
        .hasMessageContaining("no session");
  }

  @Test
  void manyRequestsLeaveInOneFlush() {
    ClientCore core = joined();
    int before = connector.last().flushes;

    for (int i = 0; i < 500; i++) {
      core.verbs().publish(PublishRequest.to("com.t").withArgs(i));
    }
    loop.run();

    assertThat(connector.last().takeSent()).hasSize(500);
    assertThat(connector.last().flushes).isEqualTo(before + 1);
  }

  @Test
  void requestsWaitInOrderWhileTheConnectionTakesNoMore() {
    ClientCore core = joined();
    connector.last().writable = false;
    CompletableFuture<OptionalLong> first =
        core.verbs().publish(PublishRequest.to("com.t").withArgs(1).withAcknowledge(false));
    core.verbs().publish(PublishRequest.to("com.t").withArgs(2));
    loop.run();
    assertThat(connector.last().takeSent()).isEmpty();
    assertThat(first).isNotDone();

    connector.last().writable = true;
    connector.last().listener.writable();
    loop.run();

    assertThat(connector.last().takeSent())
        .extracting(message -> ((Publish) message).payload())
        .containsExactly(Payload.of(1), Payload.of(2));
    assertThat(first).isCompleted();
  }

  @Test
  void tooManyWaitingRequestsFail() {
    config = config.limits(new ClientLimits(512, 1, 3, 1, 1));
    ClientCore core = joined();
    connector.last().writable = false;

    List<CompletableFuture<OptionalLong>> futures = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      futures.add(core.verbs().publish(PublishRequest.to("com.t")));
    }
    loop.run();

    assertThat(futures.subList(0, 3)).noneMatch(CompletableFuture::isDone);
    assertThatThrownBy(futures.get(3)::join).hasMessageContaining("more than 3 requests");
  }

  @Test
  void lostWhileNotWritableFailsWhatWaits() {
    ClientCore core = joined();
    connector.last().writable = false;
    CompletableFuture<CallResult> call = core.verbs().call(CallRequest.to("com.p")).result();
    loop.run();

    connector.last().lose();
    loop.run();

    assertThatThrownBy(call::join).hasCauseInstanceOf(ConnectionException.class);
  }

  @Test
  void callsAreTimedByTheClientWhenTheRouterCannot() {
    ClientCore core = core();
    core.start();
    loop.run();
    connector.last().listener.opened(connector.last());
    connector.last().receive(new Welcome(7, Map.of()));
    loop.run();

    CompletableFuture<CallResult> slow =
        core.verbs().call(CallRequest.to("com.p").withTimeout(SECOND)).result();
    CompletableFuture<CallResult> quick =
        core.verbs().call(CallRequest.to("com.p").withTimeout(SECOND.dividedBy(2))).result();
    loop.run();
    loop.advance(SECOND.dividedBy(2));
    assertThatThrownBy(quick::join).hasMessageContaining("wamp.error.timeout");
    assertThat(slow).isNotDone();
    loop.advance(SECOND.dividedBy(2));

    assertThatThrownBy(slow::join).hasMessageContaining("wamp.error.timeout");
    assertThat(loop.timers()).isZero();
  }

  @Test
  void aProgressHandlerThatIsTooSlowEndsItsCall() {
    config = config.limits(new ClientLimits(512, 1, 100, 2, 2));
    ClientCore core = joined();
    handlersWait = true;
    CompletableFuture<CallResult> call =
        core.verbs().call(CallRequest.to("com.p").withProgress(progress -> {})).result();
    loop.run();
    connector.last().takeSent();

    for (int i = 0; i < 4; i++) {
      connector
          .last()
          .receive(
              new io.starling.wamp.message.Result(
                  1, new io.starling.wamp.message.ResultDetails(true, null), Payload.of(i)));
    }
    loop.run();
    handlers.forEach(Runnable::run);

    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.CANCEL);
    assertThatThrownBy(call::join).hasMessageContaining("are waiting for their handler");
  }
}
