package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.transport.http.HttpPipeline;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpService;
import io.starling.transport.http.HttpSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests of HTTP from networks that are slow, in time that the test makes pass. */
class SlowRequestTest {

  private static final String HEAD = "POST /a HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\n\r\n";

  private final EmbeddedNode node = new EmbeddedNode();

  private void connect() {
    HttpRoutes routes =
        new HttpRoutes()
            .add(HttpMethod.POST, "/a", exchange -> exchange.respond(HttpResponseStatus.OK, ""));
    HttpPipeline.install(
        node.loop,
        node.channel,
        EmbeddedNode.entrance(false),
        new HttpService(HttpSettings.ADMIN, routes, new AddressLimit(1, true)));
  }

  private void send(String text) {
    node.read(text.getBytes(StandardCharsets.US_ASCII));
  }

  private String received() {
    node.channel.runPendingTasks();
    return new String(node.written(), StandardCharsets.US_ASCII);
  }

  /** Has a time pass since a moment, with a little more. */
  private void pass(Duration time, long since) {
    node.loop.core().advance(since + time.toNanos() + Duration.ofMillis(20).toNanos());
  }

  /** Waits so long that timers can tell the present from a moment. */
  private static void waitFrom(long moment) {
    await().until(() -> System.nanoTime() - moment > Duration.ofMillis(60).toNanos());
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void bodyThatGoesOnMayTakeLongerThanARequestUsually() {
    connect();
    send(HEAD);
    long begun = System.nanoTime();
    send("a");
    pass(HttpSettings.ADMIN.requestTimeout(), begun);
    assertThat(received()).isEmpty();
    send("bcd");
    assertThat(received()).startsWith("HTTP/1.1 200");
  }

  @Test
  void bodyThatStandsStillIsGivenUp() {
    connect();
    send(HEAD + "a");
    long before = System.nanoTime();
    waitFrom(before);
    send("b");
    pass(Duration.ofMinutes(1), before);
    assertThat(received()).isEmpty();
    pass(Duration.ofMinutes(1), System.nanoTime());
    assertThat(received()).startsWith("HTTP/1.1 408");
  }

  @Test
  void laterRequestsOfAConnectionHaveNoMoreTimeThanTheFirst() {
    connect();
    send(HEAD + "abcd");
    assertThat(received()).startsWith("HTTP/1.1 200");
    send("POST /a HTTP/1.1\r\n");
    pass(HttpSettings.ADMIN.requestTimeout(), System.nanoTime());
    assertThat(received()).startsWith("HTTP/1.1 408");
  }
}
