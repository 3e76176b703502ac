package io.starling.distribution.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway action {@code wamp_task}. Tasks start on node a, and are read on node b. */
@FullTier
class HttpTasksTest extends TaskCluster {

  private static final String API =
      """
      id: shop
      realm_uri: shop
      defaults: {security: {type: basic}, headers: {Cache-Control: max-age=60}}
      versions:
        "1":
          base_path: /shop
          paths:
            /jobs/:kind:
              post:
                action: {type: wamp_task, procedure: '"jobs.{{request.bindings.kind}}"', args: ["{{request.body}}"]}
            /later:
              post:
                action: {type: wamp_task, procedure: jobs.later, key: "{{request.body.order}}", delay: 1h}
            /plain: {post: {action: {type: wamp_task, procedure: jobsite.plain}}}
            /open: {security: {}, post: {action: {type: wamp_task, procedure: jobs.open}}}
            /token: {security: {type: oauth2}, post: {action: {type: wamp_task, procedure: jobs.token}}}
            /revoked: {security: {type: oauth2}, post: {action: {type: wamp_task, procedure: jobs.revoked}}}
            /order:
              security: {type: signature, scheme: github, secret: {secret: hush}, user: ann, password: {secret: hush}}
              post: {action: {type: wamp_task, procedure: jobs.order, args: ["{{request.body}}"]}}
            /orders/:shop:
              security: {type: signature, scheme: github, secret: {secret: hush}, user: ann, password: {secret: hush}}
              post: {action: {type: wamp_task, procedure: jobs.order, args: ["{{request.body}}"]}}
            /events/:shop:
              security: {type: signature, scheme: github, secret: {secret: hush}, user: ann, password: {secret: hush}}
              post: {action: {type: wamp_publish, topic: hooks.received, args: ["{{request.body}}"]}}
            /hook:
              security: {type: signature, scheme: github, secret: {secret: hush}, user: ann, password: {secret: hush}}
              post: {action: {type: wamp_task, procedure: jobs.hook, args: ["{{request.body}}"]}}
      """;

  /** Reads events like an EventSource, and applies them as the manual says. */
  private final class Follower implements AutoCloseable {
    private final List<Object> output = new ArrayList<>();
    private final String user;
    private final String url;
    private BufferedReader stream;
    private String lastId = "";
    private String data = "{}";

    Follower(String user, String statusUrl) throws IOException {
      this.user = user;
      this.url = statusUrl + "/events";
      connect(b);
    }

    void connect(TestNode node) throws IOException {
      URLConnection connection =
          URI.create("http://" + node.node().listeners().get("http").getFirst() + url)
              .toURL()
              .openConnection();
      connection.setReadTimeout(60_000);
      connection.setRequestProperty("Authorization", HttpApi.basic(user, PASSWORD));
      connection.setRequestProperty("Accept", "text/event-stream");
      connection.setRequestProperty("Last-Event-ID", lastId);
      stream = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    }

    /** Returns false at the end of the stream. */
    boolean next() throws IOException {
      for (String line = stream.readLine(); line != null; line = stream.readLine()) {
        if (line.startsWith("id: ")) {
          lastId = line.substring(4);
        } else if (line.startsWith("data: ")) {
          data = line.substring(6);
          output.subList(((Long) at(data, "offset")).intValue(), output.size()).clear();
          for (Object item : (List<?>) at(data, "output")) {
            output.addAll((List<?>) ((Map<?, ?>) item).get("args"));
          }
          return true;
        }
      }
      return false;
    }

    List<Object> readUpTo(int items) throws IOException {
      while (output.size() < items && next()) {}
      return output;
    }

    List<Object> readAll() throws IOException {
      return readUpTo(Integer.MAX_VALUE);
    }

    @Override
    public void close() throws IOException {
      stream.close();
    }
  }

  @BeforeAll
  void loadApi() {
    administrator.call("starling.api.load", API).join();
    await().until(() -> status("ann", "GET", "/shop/open") == 405);
  }

  private String start(String user, String path, String body, String... headers) {
    HttpResponse<String> response = send(a, user, "POST", path, body, headers);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    String url = response.headers().firstValue("Location").orElseThrow();
    assertThat(url)
        .isEqualTo(at(response.body(), "status_url"))
        .endsWith("/tasks/" + at(response.body(), "id"));
    assertThat(at(response.body(), "events_url")).isEqualTo(url + "/events");
    return url;
  }

  private int status(String user, String method, String path, String... headers) {
    return send(b, user, method, path, "", headers).statusCode();
  }

  private String awaitState(String url, String state) {
    return await()
        .until(
            () -> send(b, "ann", "GET", url, "").body(), task -> state.equals(at(task, "state")));
  }

  @Test
  void aTaskStartsWithoutAWorkerAndKeepsItsResult() throws InterruptedException {
    String url = start("ann", "/shop/jobs/export/", "7");
    assertThat(url).startsWith("/shop/jobs/export/tasks/");
    HttpResponse<String> waiting = send(b, "ann", "GET", url, "");
    assertThat(waiting.body()).contains("\"state\":\"waiting\"").doesNotContain("jobs.export");
    assertThat(waiting.headers().allValues("Cache-Control")).containsExactly("no-store");

    Attempt attempt = work("jobs.export").take();
    assertThat(attempt.invocation().args()).containsExactly(7L);
    attempt.result().complete("a\nü");

    assertThat(at(awaitState(url, "completed"), "result.args")).isEqualTo(List.of("a\nü"));
    assertThat(at(send(b, "ann", "DELETE", url, "").body(), "state")).isEqualTo("completed");
  }

  @Test
  void aLateFollowerGetsTheErrorAndIsToldNotToReconnect() throws Exception {
    String url = start("ann", "/shop/jobs/print", "");
    work("jobs.print").take().fail("jobs.error.paper");
    assertThat(at(awaitState(url, "failed"), "error.uri")).isEqualTo("jobs.error.paper");

    try (Follower follower = new Follower("ann", url)) {
      follower.readAll();
      assertThat(at(follower.data, "task.error.args")).isEqualTo(List.of("out of paper"));
      assertThat(status("ann", "GET", url + "/events", "Last-Event-ID", follower.lastId))
          .isEqualTo(204);
    }
  }

  @Test
  void deleteInterruptsTheWorkerAndEndsTheStream() throws Exception {
    String url = start("ann", "/shop/jobs/long", "");
    Attempt attempt = work("jobs.long").take();
    try (Follower follower = new Follower("ann", url)) {
      assertThat(at(send(b, "ann", "DELETE", url, "").body(), "state")).isEqualTo("canceled");
      follower.readAll();
      assertThat(at(follower.data, "task.state")).isEqualTo("canceled");
    }
    await().until(attempt.invocation()::isInterrupted);
  }

  @Test
  void aFollowerResumesOnAnotherNodeAfterARetry() throws Exception {
    BlockingQueue<Attempt> attempts = work("jobs.answer");
    String url = start("ann", "/shop/jobs/answer", "");
    try (Follower follower = new Follower("ann", url)) {
      Attempt first = attempts.take();
      first.invocation().progress(Payload.of(List.of("kept"), Map.of("x_checkpoint", 1)));
      first.invocation().progress("dropped");
      assertThat(follower.readUpTo(2)).containsExactly("kept", "dropped");
      follower.stream.close();

      first.fail("wamp.error.unavailable");
      Attempt second = attempts.take();
      second.invocation().progress("two\n\ndata: lines");
      second.invocation().progress("three");
      second.result().complete("done");
      awaitState(url, "completed");
      follower.connect(a);

      follower.next();
      assertThat(at(follower.data, "offset")).isEqualTo(1L);
      assertThat(follower.readAll()).containsExactly("kept", "two\n\ndata: lines", "three");
      assertThat(at(follower.data, "task.result.args")).isEqualTo(List.of("done"));
    }
  }

  @Test
  void aStalledReaderDelaysNoOneAndLosesNothing() throws Exception {
    List<String> items = IntStream.range(0, 30).mapToObj(i -> i + "\1".repeat(50_000)).toList();
    String url = start("ann", "/shop/jobs/large", "");
    Attempt attempt = work("jobs.large").take();
    try (Follower stalled = new Follower("ann", url);
        Follower quick = new Follower("ann", url)) {
      // JSON needs six bytes for each character, so the 9 MB exceed the socket buffers.
      for (String item : items) {
        attempt.invocation().progress(item);
        quick.readUpTo(quick.output.size() + 1);
      }
      attempt.result().complete("done");
      assertThat(quick.readAll().equals(items)).isTrue();
      assertThat(stalled.readAll().equals(items)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json", "text/event-stream"})
  void theAdminListenerReturnsStoredPayloadsAsValues(String accept) throws Exception {
    String kind = accept.substring(0, 4);
    String url = start("ann", "/shop/jobs/" + kind, "");
    work("jobs." + kind).take().invocation().progress("stored");
    try (Follower follower = new Follower("ann", url)) {
      follower.readUpTo(1);
      Map<String, ?> call =
          Map.of(
              "procedure", "starling.task.follow", "args", List.of(at(follower.data, "task.id")));
      URI admin = URI.create("http://" + b.node().listeners().get("admin-http").getFirst());
      URLConnection connection = admin.resolve("/services/call").toURL().openConnection();
      connection.setRequestProperty("Authorization", HttpApi.basic("ann", PASSWORD));
      connection.setRequestProperty("Starling-Realm", REALM);
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setRequestProperty("Accept", accept);
      connection.setDoOutput(true);
      connection.getOutputStream().write(Json.write(call).getBytes(UTF_8));
      try (var lines =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))) {
        assertThat(lines.readLine()).contains("\"args\":[\"stored\"]");
      }
    }
  }

  @Test
  void aKeyBelongsToOneUserAndOneBody() {
    String[] key = {"Idempotency-Key", "order-7"};
    String url = start("ann", "/shop/jobs/keyed", "1", key);

    assertThat(at(send(b, "ann", "POST", "/shop/jobs/keyed", "1", key).body(), "status_url"))
        .isEqualTo(url);
    assertThat(start("bob", "/shop/jobs/keyed", "1", key)).isNotEqualTo(url);
    assertThat(start("ann", "/shop/jobs/keyed", "1")).isNotEqualTo(url);
    assertThat(status("ann", "POST", "/shop/jobs/keyed", key)).isEqualTo(422);
  }

  @Test
  void theActionSetsAKeyAndADelay() {
    String url = start("ann", "/shop/later", "{\"order\": 7}");
    assertThat(start("ann", "/shop/later", "{\"order\": 7}", "Idempotency-Key", "x"))
        .isEqualTo(url);
    assertThat(at(awaitState(url, "waiting"), "due")).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET ", "DELETE ", "GET /events"})
  void everyRequestNeedsThePathsLoginTheOwnerAndTheProcedure(String request) {
    String method = request.split(" ", -1)[0];
    String url = start("ann", "/shop/jobs/private", "");
    String path = url + request.split(" ", -1)[1];

    assertThat(new HttpApi(b.node().listeners()).told(method, path, "")).startsWith("401");
    assertThat(status("bob", method, path)).isEqualTo(404);
    assertThat(status("ann", method, path.replace("private", "other"))).isEqualTo(404);
    assertThat(status("ann", method, path.replace("jobs/private", "open"))).isEqualTo(404);
    assertThat(status("ann", method, path.replace("tasks/", "tasks/x"))).isEqualTo(404);
    awaitState(url, "waiting");
  }

  @Test
  void aStreamEndsWhenItsUserIsDisabled() throws IOException {
    String url = start("temp", "/shop/jobs/revoked", "");
    try (Follower follower = new Follower("temp", url)) {
      administrator.call("starling.user.disable", REALM, "temp").join();
      follower.readAll();
    }
    await().until(() -> status("temp", "GET", url + "/events") == 401);
  }

  @Test
  void anAnonymousClientReadsItsTaskOnAnotherNode() {
    String started = new HttpApi(a.node().listeners()).send("POST", "/shop/open", "").body();
    assertThat(
            new HttpApi(b.node().listeners()).told("GET", (String) at(started, "status_url"), ""))
        .startsWith("200");
  }

  @Test
  void aTaskSurvivesTheRefreshOfItsToken() throws InterruptedException {
    HttpApi api = new HttpApi(a.node().listeners());
    String first = tokens(api, "password&username=ann&password=hush+hush");
    String url =
        (String) at(api.send("POST", "/shop/token", "", bearer(first)).body(), "status_url");
    String second = tokens(api, "refresh_token&refresh_token=" + at(first, "refresh_token"));
    work("jobs.token").take().result().complete("done");
    await().until(() -> api.told("GET", url, "", bearer(second)).contains("completed"));
  }

  @Test
  void aRevokedTokenEndsItsTask() {
    HttpApi api = new HttpApi(a.node().listeners());
    for (String kind : List.of("access_token", "refresh_token")) {
      String login = tokens(api, "password&username=ann&password=hush+hush");
      Object id = at(api.send("POST", "/shop/revoked", "", bearer(login)).body(), "id");
      oauth(api, "revoke", "token=" + at(login, kind));
      await()
          .until(
              () -> TestNode.outcome(worker, "starling.task.get", id),
              task -> task.contains("was revoked"));
    }
  }

  private static String tokens(HttpApi api, String grant) {
    return oauth(api, "token", "grant_type=" + grant);
  }

  private static String oauth(HttpApi api, String endpoint, String form) {
    String[] headers = {
      "Authorization",
      HttpApi.basic("app", PASSWORD),
      "Content-Type",
      "application/x-www-form-urlencoded"
    };
    return api.send("POST", "/shop/oauth/" + endpoint, form, headers).body();
  }

  private static String[] bearer(String tokens) {
    return new String[] {"Authorization", "Bearer " + at(tokens, "access_token")};
  }

  private void deliver(String path, String id, String body) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(PASSWORD.getBytes(UTF_8), "HmacSHA256"));
    String signature = "sha256=" + HexFormat.of().formatHex(mac.doFinal(body.getBytes(UTF_8)));
    String[] headers = {"X-Hub-Signature-256", signature, "X-GitHub-Delivery", id};
    assertThat(send(a, "ann", "POST", path, body, headers).statusCode()).isEqualTo(204);
  }

  private int orders() {
    CallRequest list =
        CallRequest.to("starling.task.list").withKwargs(Map.of("procedure", "jobs.order"));
    return ((List<?>) ((Map<?, ?>) worker.call(list).join().value()).get("tasks")).size();
  }

  @Test
  void eachWebhookPathStartsItsOwnTask() throws GeneralSecurityException {
    int before = orders();
    for (String path : List.of("order", "order/", "orders/a", "orders/b", "orders/%62")) {
      deliver("/shop/" + path, "1001", "[1]");
    }
    assertThat(orders() - before).isEqualTo(3);
  }

  /** A stored task can have the delivery id as the user's plain key. */
  @Test
  void aRedeliveryFindsTheTaskWithAPlainKey() throws GeneralSecurityException {
    worker
        .call(
            CallRequest.to("starling.task.start")
                .withArgs("jobs.order", List.of(7))
                .withKwargs(Map.of("key", "old")))
        .join();
    int before = orders();

    deliver("/shop/orders/a", "old", "7");
    assertThat(orders()).isEqualTo(before);
    deliver("/shop/orders/b", "old", "8");
    assertThat(orders()).isEqualTo(before + 1);
  }

  @Test
  void eachWebhookPathPublishesItsOwnEvent() throws GeneralSecurityException {
    List<Object> received = new CopyOnWriteArrayList<>();
    worker.subscribe("hooks.received", event -> received.add(event.value())).join();

    deliver("/shop/events/a", "1001", "1");
    deliver("/shop/events/b", "1001", "2");
    deliver("/shop/events/a", "1001", "3");
    deliver("/shop/events/a", "1002", "4");

    await().until(() -> received.contains(4L));
    assertThat(received).containsExactly(1L, 2L, 4L);
  }

  @ParameterizedTest
  @CsvSource({"/north, /south", "/east, /west"})
  void eachBridgeEndpointOwnsItsTasksAndKeys(String own, String other) {
    Map<String, ?> key = Map.of("key", "1001");
    String started = bridge(a, own, "start", key, "jobs.open");
    String id = (String) ((Map<?, ?>) ((List<?>) at(started, "args")).getFirst()).get("id");

    for (String verb : List.of("get", "follow", "cancel")) {
      assertThat(bridge(b, other, verb, Map.of(), id)).contains("no_such_task");
    }
    assertThat(bridge(b, other, "list", Map.of())).doesNotContain(id);
    assertThat(bridge(b, other, "start", key, "jobs.open")).contains("\"created\":true");
    assertThat(bridge(b, own, "start", key, "jobs.open")).contains(id);
    assertThat(bridge(b, own, "cancel", Map.of(), id)).contains("canceled");
  }

  private static String bridge(
      TestNode node, String path, String verb, Map<String, ?> kwargs, Object... args) {
    Object call =
        Map.of("procedure", "starling.task." + verb, "args", List.of(args), "kwargs", kwargs);
    return new HttpApi(node.node().listeners())
        .send("POST", path, Json.write(call), "Content-Type", "application/json")
        .body();
  }

  @Test
  void aRedeliveredWebhookStartsOneTask() throws GeneralSecurityException {
    for (String body : List.of("[1]", "[1]", "[2]")) {
      deliver("/shop/hook", "first", body);
    }
    assertThat(worker.call("starling.task.list").join().args().toString())
        .containsOnlyOnce("procedure=jobs.hook");
  }

  @Test
  void unusualRequestsGetTheirStatus() {
    String events = start("ann", "/shop/jobs/unusual", "") + "/events";
    assertThat(status("ann", "HEAD", events)).isEqualTo(200);
    assertThat(status("ann", "GET", events, "Last-Event-ID", "?")).isEqualTo(400);
    assertThat(status("ann", "GET", events, "Accept", "application/json")).isEqualTo(406);
    assertThat(status("ann", "POST", "/shop/jobs/unusual", "Idempotency-Key", "k".repeat(257)))
        .isEqualTo(400);
    assertThat(status("app", "POST", "/shop/jobs/unusual")).isEqualTo(403);
    assertThat(status("ann", "POST", "/shop/plain")).isEqualTo(501);
  }
}
