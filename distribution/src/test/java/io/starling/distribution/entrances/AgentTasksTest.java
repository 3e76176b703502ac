package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** MCP's tasks extension. Tools are called on node a, and their tasks are read on node b. */
@FullTier
class AgentTasksTest extends TaskCluster {

  private static final String META = "io.modelcontextprotocol/";
  private static final Map<String, ?> TASKS =
      Map.of("extensions", Map.of(META + "tasks", Map.of()));

  private static String request(
      TestNode node,
      String user,
      Map<String, ?> capabilities,
      String method,
      Map<String, ?> given) {
    Map<String, Object> params = new HashMap<>(given);
    params.put(
        "_meta",
        Map.of(META + "protocolVersion", "2026-07-28", META + "clientCapabilities", capabilities));
    String body = Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
    String name = String.valueOf(params.getOrDefault("name", params.get("taskId")));
    String[] headers = {
      "Mcp-Protocol-Version", "2026-07-28", "Mcp-Method", method, "Mcp-Name", name
    };
    return send(node, user, "POST", "/mcp/shop", body, headers).body();
  }

  private String call(Map<String, ?> capabilities, String tool, Map<String, ?> arguments) {
    return request(
        a, "ann", capabilities, "tools/call", Map.of("name", tool, "arguments", arguments));
  }

  private Map<String, ?> start(String tool, Map<String, ?> arguments) {
    String created = call(TASKS, tool, arguments);
    assertThat(at(created, "result.resultType")).as(created).isEqualTo("task");
    return Map.of("taskId", at(created, "result.taskId"));
  }

  private String awaitStatus(Map<String, ?> task, String status) {
    return await()
        .until(
            () -> request(b, "ann", TASKS, "tasks/get", task),
            response -> status.equals(at(response, "result.status")));
  }

  @Test
  void theResultOutlivesTheWorker() throws InterruptedException {
    Map<String, ?> integer = Map.of("type", "integer");
    BlockingQueue<Attempt> attempts =
        work(
            "jobs.square",
            Map.of(
                "arguments",
                Map.of("properties", Map.of("n", integer)),
                "positional",
                List.of("n"),
                "result",
                integer));
    assertThat(at(call(TASKS, "jobs_square", Map.of("n", "x")), "result.isError")).isEqualTo(true);

    Map<String, ?> task = start("jobs_square", Map.of("n", 3));
    awaitStatus(task, "working");
    Attempt attempt = attempts.take();
    assertThat(attempt.invocation().args()).containsExactly(3L);
    attempt.result().complete(9);
    String completed = awaitStatus(task, "completed");
    assertThat(at(completed, "result.result.structuredContent")).isEqualTo(9L);

    attempt.invocation().registration().unregister().join();
    await().until(() -> !request(b, "ann", TASKS, "tools/list", Map.of()).contains("jobs_square"));
    assertThat(awaitStatus(task, "completed")).isEqualTo(completed);
  }

  @Test
  void aResultStaysReadableWhenANewWorkerPromisesMore() throws InterruptedException {
    BlockingQueue<Attempt> attempts = work("jobs.report", resultWith(List.of("sum")));
    Map<String, ?> task = start("jobs_report", Map.of());
    Attempt attempt = attempts.take();
    attempt.result().complete(Map.of("sum", 1));
    String completed = awaitStatus(task, "completed");

    attempt.invocation().registration().unregister().join();
    await().until(() -> !request(b, "ann", TASKS, "tools/list", Map.of()).contains("jobs_report"));
    work("jobs.report", resultWith(List.of("sum", "pages")));
    await().until(() -> request(b, "ann", TASKS, "tools/list", Map.of()).contains("pages"));

    assertThat(awaitStatus(task, "completed")).isEqualTo(completed);
  }

  private static Map<String, Object> resultWith(List<String> fields) {
    return Map.of("result", Map.of("type", "object", "required", fields));
  }

  @Test
  void onlyProtocolErrorsAreFailures() throws InterruptedException {
    BlockingQueue<Attempt> attempts = work("jobs.print");
    Map<String, ?> task = start("jobs_print", Map.of());
    attempts.take().fail("jobs.error.paper");
    assertThat(awaitStatus(task, "completed"))
        .contains("\"isError\":true", "jobs.error.paper: out of paper");

    task = start("jobs_print", Map.of());
    attempts.take().fail("wamp.error.not_authorized");
    assertThat(at(awaitStatus(task, "failed"), "result.error.code")).isEqualTo(-32602L);
  }

  @Test
  void eachRequestNeedsTheExtensionAndTheOwner() throws InterruptedException {
    BlockingQueue<Attempt> attempts = work("jobs.long");
    Map<String, ?> task = start("jobs_long", Map.of());
    Attempt attempt = attempts.take();
    for (String method : List.of("tasks/get", "tasks/update", "tasks/cancel")) {
      assertThat(request(b, "ann", Map.of(), method, task)).contains("-32021", Json.write(TASKS));
      assertThat(request(b, "bob", TASKS, method, task)).contains("-32602");
      assertThat(request(b, "ann", TASKS, method, Map.of("taskId", "?"))).contains("-32602");
      awaitStatus(task, "working");
      assertThat(at(request(b, "ann", TASKS, method, task), "result.resultType"))
          .isEqualTo("complete");
    }
    awaitStatus(task, "cancelled");
    await().until(attempt.invocation()::isInterrupted);

    Map<String, ?> listen = Map.of("notifications", Map.of("taskIds", List.copyOf(task.values())));
    assertThat(request(b, "ann", Map.of(), "subscriptions/listen", listen)).contains("-32021");
  }

  @Test
  void otherAgentsAndOtherToolsGetTheBlockingAnswer() throws InterruptedException {
    assertBlocks(work("jobs.quick"), Map.of(), "jobs_quick");
    assertBlocks(work("jobsite.plain"), TASKS, "jobsite_plain");
    assertBlocks(work("jobs.asking", Map.of("format", "mcp")), TASKS, "jobs_asking");
  }

  private void assertBlocks(
      BlockingQueue<Attempt> attempts, Map<String, ?> capabilities, String tool)
      throws InterruptedException {
    CompletableFuture<String> response =
        CompletableFuture.supplyAsync(
            () -> call(capabilities, tool, Map.of()), Thread::startVirtualThread);
    attempts.take().result().complete("done");
    assertThat(at(response.join(), "result.resultType")).isEqualTo("complete");
  }
}
