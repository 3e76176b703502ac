package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.agents.remote.ScriptedServer.Answer;
import io.starling.agents.remote.ScriptedServer.Asked;
import io.starling.agents.rpc.RpcException;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with sessions, which it loses when it is started anew. */
@Timeout(60)
@FullTier
class OlderServerTest {

  private static final Map<String, ?> DONE = Map.of("content", "done");
  private static final Question CALL =
      new Question("tools/call", Map.of("name", "dig"), Duration.ofMinutes(1));

  private final AtomicInteger session = new AtomicInteger();
  private volatile Answer toStrangers = new Answer(404, "text/plain", "Session not found");
  private volatile Answer toCalls = Answer.result(DONE);
  private volatile Answer toReaders = new Answer(405, "text/plain", "");
  private volatile Answer toReadersAgain = toReaders;
  private volatile Answer elsewhere = toReaders;
  private ScriptedServer server;

  @BeforeEach
  void start() throws Exception {
    server = new ScriptedServer(this::answer);
    server.client().connect();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Answer answer(Asked asked) {
    if (asked.method().equals("initialize")) {
      Answer terms =
          Answer.result(Map.of("protocolVersion", "2025-06-18", "capabilities", Map.of()));
      String id = "s" + session.incrementAndGet();
      return new Answer(200, terms.type(), terms.body(), Map.of("Mcp-Session-Id", id));
    }
    String known = asked.headers().getFirst("Mcp-Session-Id");
    if (known == null) {
      return new Answer(400, "text/plain", "begin with initialize");
    }
    if (!known.equals("s" + session)) {
      return toStrangers;
    }
    return switch (asked.method()) {
      case "GET" -> server.asked("GET").size() == 1 ? toReaders : toReadersAgain;
      case "tools/call" -> asked.path().equals("/elsewhere") ? elsewhere : toCalls;
      default -> new Answer(202, "text/plain", "");
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "404 Session not found",
        "401 Unauthorized: Session not found",
        "400 Invalid or missing session ID",
        "400 {\"jsonrpc\": \"2.0\", \"id\": null, \"error\": {\"code\": -32000}}",
        "400 {\"jsonrpc\": \"2.0\", \"id\": \"server-error\", \"error\": {\"code\": -32600}}"
      })
  void aLostSessionIsBegunAnewAndTheCallRepeated(String answer) throws Exception {
    toStrangers =
        new Answer(Integer.parseInt(answer.substring(0, 3)), "text/plain", answer.substring(4));
    session.incrementAndGet();

    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
    assertThat(server.asked("tools/call")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 307, 308})
  void aServerMayMoveAtAnyTime(int status) throws Exception {
    toCalls = new Answer(status, "text/plain", "", Map.of("Location", "/elsewhere"));
    elsewhere = Answer.result(DONE);

    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
  }

  @Test
  void aServerThatMovesInCirclesIsAway() {
    toCalls = new Answer(307, "text/plain", "", Map.of("Location", "/elsewhere"));
    elsewhere = toCalls;

    assertThatThrownBy(() -> server.client().ask(CALL))
        .isInstanceOfSatisfying(
            ServerFailure.class, away -> assertThat(away.hasDoneNothing()).isTrue());
  }

  /** Such as one behind a proxy that wants a login; after a 303 the call is even done. */
  @ParameterizedTest
  @ValueSource(ints = {302, 303})
  void aServerThatLeadsToAnotherPageHasNotMoved(int status) throws Exception {
    toCalls = new Answer(status, "text/plain", "", Map.of("Location", "/elsewhere"));
    elsewhere = Answer.result(Map.of());

    assertThatThrownBy(() -> server.client().ask(CALL)).isInstanceOf(RpcException.class);
    assertThat(server.asked("tools/call")).hasSize(1);

    toCalls = Answer.result(DONE);
    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
  }

  @Test
  void aServerThatHasMovedIsMetWhereItIsConfigured() throws Exception {
    toCalls = new Answer(307, "text/plain", "", Map.of("Location", "/elsewhere"));
    elsewhere = Answer.result(DONE);
    server.client().ask(CALL);

    server.client().connect();

    assertThat(server.asked("initialize")).extracting(Asked::path).containsExactly("/", "/");
  }

  /** It may have done something before. */
  @ParameterizedTest
  @ValueSource(ints = {RpcException.INVALID_PARAMS, -32000})
  void aServerThatAnswersACallKnowsItsSession(int code) {
    toCalls = Answer.error(400, code);

    assertThatThrownBy(() -> server.client().ask(CALL)).isInstanceOf(RpcException.class);
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  /** The server may have done its work, so it must not get the call again, nor another one. */
  @ParameterizedTest
  @ValueSource(ints = {400, 401, 404, 405, 503})
  void aCallWhoseAnswerIsLostIsNotRepeated(int status) {
    toCalls = new Answer(200, "text/event-stream", "retry: 1\nid: e1\ndata:\n\n");
    toReaders = new Answer(status, "text/plain", "no such event");

    assertThatThrownBy(() -> server.client().ask(CALL))
        .isInstanceOfSatisfying(
            ServerFailure.class,
            lost -> assertThat(lost.outcome()).asString().contains("wamp.error.network_failure"));
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  /** The second connection ends before it brings an event. */
  @Test
  void anAnswerIsWaitedForHoweverOftenItsStreamBreaks() throws Exception {
    toCalls = new Answer(200, "text/event-stream", "retry: 1\nid: e1\ndata:\n\n");
    toReaders = new Answer(200, "text/event-stream", ": nothing yet\n\n");
    toReadersAgain =
        new Answer(200, "text/event-stream", "data: " + Answer.result(DONE).body() + "\n\n");

    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
    assertThat(server.asked("GET"))
        .extracting(asked -> asked.headers().getFirst("Last-Event-ID"))
        .containsExactly("e1", "e1");
  }

  /** As when a proxy has waited for long enough. */
  @Test
  void anAnswerIsWaitedForWhenTheConnectionBreaks() throws Exception {
    toCalls = new Answer(200, "text/event-stream", "id: e1\ndata:\n\nBREAK");
    toReaders =
        new Answer(200, "text/event-stream", "data: " + Answer.result(DONE).body() + "\n\n");

    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  @Test
  void aServerThatEndsEachStreamIsLeftAloneForAWhile() {
    toCalls = new Answer(200, "text/event-stream", "id: e1\ndata:\n\n");
    toReaders = toCalls;
    toReadersAgain = toCalls;
    Question brief = new Question("tools/call", Map.of("name", "dig"), Duration.ofMillis(200));

    assertThatThrownBy(() -> server.client().ask(brief)).isInstanceOf(ServerFailure.class);
    assertThat(server.asked("GET")).isEmpty();
  }

  @Test
  void aRefusedStreamOfNewsIsNoStream() {
    toReaders =
        new Answer(405, "application/json", "{\"error\": {\"code\": -32000}, \"id\": null}");

    assertThatThrownBy(() -> server.client().listen(() -> {}, _ -> {}))
        .isInstanceOf(RpcException.class);
  }

  @Test
  void aStreamThatAnotherConnectionHasIsAskedForLater() throws IOException {
    toReaders = new Answer(409, "text/plain", "Only one SSE stream is allowed per session");

    assertThatThrownBy(() -> server.client().listen(() -> {}, _ -> {}))
        .isInstanceOf(ServerFailure.Busy.class);
  }
}
