package io.starling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.launch.CommandLines;
import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.router.port.Counter;
import io.starling.testkit.EmbeddedRouter;
import io.starling.testkit.RouterTransport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are told of several routers. */
class SeveralRoutersTest {
  private final EmbeddedRouter first = EmbeddedRouter.start("realm1");
  private final EmbeddedRouter second = EmbeddedRouter.start("realm1");

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--url %s,%s", "--url %s --url %s", "--url=%s --url=%s"})
  void theNextIsTakenWhenOneCannotBeReached(String form) throws IOException {
    String dead;
    try (ServerSocket closed = new ServerSocket(0)) {
      dead = "rs://127.0.0.1:" + closed.getLocalPort();
    }
    String line = "publish com.t --acknowledge " + form.formatted(dead, second.url());

    CommandRun run = CommandRun.of(line.split(" "));

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).startsWith("{\"publication\":");
  }

  @Test
  void aSubscriberGoesOnAtTheNextAndSaysSo() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false);
    CompletableFuture<Integer> code =
        CompletableFuture.supplyAsync(
            () ->
                CommandLines.run(
                    CommandSet.standard(),
                    terminal,
                    "subscribe",
                    "com.t",
                    "--count=1",
                    "--url",
                    first.url() + "," + second.url()));
    await().until(() -> err.toString(UTF_8).contains("\"subscribed\""));

    first.close();
    await().until(() -> err.toString(UTF_8).contains("\"joined\""));
    WampClient publisher = second.connect("realm1");
    publisher.publish(PublishRequest.to("com.t").withArgs(7).withAcknowledge()).join();

    assertThat(code.join()).isEqualTo(ExitCode.DONE);
    assertThat(out.toString(UTF_8)).contains("\"args\":[7]");
    assertThat(err.toString(UTF_8)).contains("{\"lost\":");
  }

  @Test
  void sessionsOfABenchmarkTakeTheRoutersInTurn() {
    CommandRun run =
        CommandRun.of(
            "bench",
            "connect",
            "--sessions=6",
            "--warmup=off",
            "--url",
            first.url(RouterTransport.RAW_TCP) + "," + second.url());

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    assertThat(sessions(first)).isEqualTo(3);
    assertThat(sessions(second)).isEqualTo(3);
  }

  private static long sessions(EmbeddedRouter router) {
    return IntStream.range(0, router.router().loops())
        .mapToLong(loop -> router.router().loop(loop).counters().get(Counter.SESSIONS_OPENED))
        .sum();
  }
}
