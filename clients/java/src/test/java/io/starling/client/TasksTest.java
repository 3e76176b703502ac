package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.typed.TypedProcedure;
import io.starling.client.typed.ValueType;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Task handles and workers, against a router that the test plays in virtual time. */
class TasksTest extends ClientCoreFixture {

  public record Report(int rows) {}

  public record Export(String table, String format) {}

  private static final TypedProcedure<Export, Report, String> EXPORT =
      new TypedProcedure<>(
          "com.export",
          ValueType.of(Export.class),
          List.of("table"),
          ValueType.of(Report.class),
          ValueType.of(String.class));

  private ClientCore core;
  private Tasks tasks;

  @BeforeEach
  void join() {
    reconnecting();
    config = config.limits(new ClientLimits(1 << 20, 1 << 20, 4, 100, 100));
    core = joined();
    tasks = new Tasks(core);
  }

  @Test
  void aStartIsRepeatedWithTheSameKey() {
    var started = tasks.start("com.export", 1);
    Call first = refuse(WampUris.UNAVAILABLE);
    Call second = answer(Map.of("id", "t"));

    assertThat(keywords(second)).containsKey("key").isEqualTo(keywords(first));
    assertThat(started.resultNow().id()).isEqualTo("t");
  }

  @Test
  void aStartThatEndsWithTheClientMayHaveBeenStored() {
    var started = tasks.start("com.export");
    refuse(WampUris.UNAVAILABLE);
    core.retries().close();

    assertThat(((ConnectionException) started.exceptionNow()).isUnsent()).isFalse();
  }

  @Test
  void aFollowerContinuesAfterAnOutageAndDropsDiscardedOutput() {
    List<TaskUpdate<String>> updates = new ArrayList<>();
    var result = tasks.attach("t").as(Report.class, String.class).follow(updates::add);
    answer(page(0, List.of("a", "b"), false));
    refuse(WampUris.UNAVAILABLE);
    Call continued = answer(page(1, List.of("c"), true));

    assertThat(keywords(continued)).containsEntry("after", "after b");
    assertThat(updates)
        .containsExactly(
            new TaskUpdate<>(TaskState.RUNNING, 2, List.of("a", "b"), 0),
            new TaskUpdate<>(TaskState.COMPLETED, 2, List.of("a", "c"), 1));
    assertThat(result).isCompletedWithValue(new Report(3));
  }

  @Test
  void aTypedProcedureStartsATaskWithItsArgumentsAndOptions() {
    var started =
        EXPORT.start(
            new WampClient(core, Duration.ZERO, core.dispatcher()),
            new Export("orders", "csv"),
            task -> task.withKey("k"));
    Call start = answer(Map.of("id", "t"));
    var result = started.resultNow().result();
    answer(page(0, List.of("a"), true));

    assertThat(connector.last().args(start.payload()))
        .containsExactly("com.export", List.of("orders"), Map.of("format", "csv"));
    assertThat(keywords(start)).containsEntry("key", "k");
    assertThat(result).isCompletedWithValue(new Report(3));
  }

  @Test
  void aTypedProcedureAttachesToATask() {
    List<String> output = new ArrayList<>();
    var result =
        EXPORT
            .attach(new WampClient(core, Duration.ZERO, core.dispatcher()), "t")
            .follow(update -> output.addAll(update.output()));
    Call follow = answer(page(0, List.of("a", "b"), true));

    assertThat(connector.last().args(follow.payload())).containsExactly("t");
    assertThat(output).containsExactly("a", "b");
    assertThat(result).isCompletedWithValue(new Report(3));
  }

  @Test
  void cancelingTheFutureEndsOnlyTheFollowing() {
    CompletableFuture<?> result = tasks.attach("t").result();
    nextCall();
    result.cancel(false);
    loop.advance(SECOND);

    assertThat(connector.last().takeSent())
        .extracting(Message::type)
        .containsExactly(MessageType.CANCEL);
  }

  @Test
  void outputOfAnotherTypeFailsTheFollower() {
    var result = tasks.attach("t").as(Report.class, Report.class).follow(update -> {});
    answer(page(0, List.of("a"), false));

    assertThat(result.exceptionNow()).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aRouterWithoutTasksGivesAClearError() {
    for (Uri error : List.of(WampUris.NO_SUCH_PROCEDURE, WampUris.NOT_AUTHORIZED)) {
      var started = tasks.start("com.export");
      refuse(error);

      assertThat(started.exceptionNow()).hasMessageEndingWith("the router has no tasks");
    }
  }

  @Test
  void onlyATaskGetsCheckpoints() {
    register(
        core,
        5,
        call ->
            call.progressWithCheckpoint(
                "a", call.checkpoint(Report.class).map(Report::rows).orElse(0) + 1));
    Map<String, Object> task = Map.of("id", "t", "attempt", 2, "checkpoint", Map.of("rows", 3));

    assertThat(keywords(invoke(1, Map.of("x_task", task)).getFirst()))
        .containsEntry("x_checkpoint", 4);
    assertThat(keywords(invoke(2, Map.of()).getFirst())).isEmpty();
  }

  @Test
  void droppedOutputEndsTheAttemptInsteadOfLeavingAHole() {
    register(
        core,
        5,
        call -> {
          for (int number = 0; number < 10; number++) {
            call.progress(number);
          }
          return "complete";
        });

    assertThat(invoke(1, Map.of("x_task", Map.of("id", "t", "attempt", 1))).getLast())
        .isInstanceOfSatisfying(
            Error.class, it -> assertThat(it.error()).isEqualTo(WampUris.UNAVAILABLE));
  }

  private List<Message> invoke(long request, Map<String, Object> attributes) {
    var details = new InvocationDetails(null, null, -1, true, false, 0, null, attributes);
    connector
        .last()
        .receive(new io.starling.wamp.message.Invocation(request, 5, details, Payload.EMPTY));
    loop.run();
    return connector.last().takeSent();
  }

  private static Map<String, Object> page(int offset, List<String> values, boolean isLast) {
    Map<String, Object> task = new HashMap<>(Map.of("id", "t", "procedure", "com.export"));
    task.putAll(Map.of("state", "completed", "attempt", 2, "created", "2030-01-01T00:00:00Z"));
    task.put("result", Map.of("args", List.of(Map.of("rows", 3))));
    List<?> output = values.stream().map(it -> Map.of("args", List.of(it))).toList();
    String position = "after " + values.getLast();
    return Map.of(
        "offset", offset, "output", output, "position", position, "done", isLast, "task", task);
  }

  private Map<String, Object> keywords(Message message) {
    return connector.last().kwargs(message.payload());
  }

  private Call nextCall() {
    loop.advance(SECOND);
    return (Call) connector.last().takeSent().getLast();
  }

  private Call answer(Object value) {
    Call call = nextCall();
    connector.last().receive(new Result(call.request(), ResultDetails.DEFAULT, Payload.of(value)));
    return call;
  }

  private Call refuse(Uri error) {
    Call call = nextCall();
    connector.last().receive(refusal(MessageType.CALL, call.request(), error));
    return call;
  }
}
