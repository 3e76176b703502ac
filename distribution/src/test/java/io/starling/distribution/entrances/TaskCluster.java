package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.Invocation;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on which all procedures under {@code jobs.} are durable. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TaskCluster {

  static final String REALM = "shop";
  static final String PASSWORD = "hush hush";

  private static final String CONFIGURATION =
      """
      cluster: {link: {silence: 1m}}
      http-bridge:
        endpoints:
          - {type: caller, path: /north, realm: shop, role: resource_owners, public: true}
          - {type: caller, path: /south, realm: shop, role: resource_owners, public: true}
          - {type: caller, path: /east, realm: shop, role: anonymous}
          - {type: caller, path: /west, realm: shop, role: anonymous}
      secrets: {hush: {file: "%s", realms: [shop]}}
      realms:
        - uri: shop
          authmethods: [wampcra, password, oauth2, anonymous]
          groups: [{name: resource_owners}, {name: api_clients}]
          users:
            - {username: ann, password: hush hush, groups: [resource_owners]}
            - {username: bob, password: hush hush, groups: [resource_owners]}
            - {username: temp, password: hush hush, groups: [resource_owners]}
            - {username: app, password: hush hush, groups: [api_clients]}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: oauth2}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {roles: [resource_owners], permissions: [wamp.call, wamp.register], uri: jobs, match: prefix}
            - {roles: [resource_owners], permissions: [wamp.publish, wamp.subscribe], uri: hooks.received}
            - {roles: [anonymous], permissions: [wamp.call], uri: jobs.open, match: prefix}
      """;

  /** An invocation, which runs until the test completes its result. */
  record Attempt(Invocation invocation, CompletableFuture<Object> result) {
    void fail(String error) {
      result.completeExceptionally(new WampException(error, "out of paper"));
    }
  }

  Path directory;
  TestNode a;
  TestNode b;
  WampClient administrator;
  WampClient worker;

  @BeforeAll
  void startNodes(@TempDir Path temporary) throws IOException {
    directory = Files.createDirectory(temporary.resolve("a"));
    String configuration =
        CONFIGURATION.formatted(Files.writeString(temporary.resolve("secret"), PASSWORD));
    a = TestNode.start(directory, configuration, TestNode.clustered("a"));
    administrator = a.administrator();
    Map<String, Object> policy =
        Map.of("name", "jobs", "uri", "jobs.", "match", "prefix", "durable", true);
    administrator.call("starling.policy.load", REALM, policy).join();
    b =
        TestNode.start(
            Files.createDirectory(temporary.resolve("b")), configuration, TestNode.joining("b", a));
    worker = a.join(REALM, Authentication.wampCra("ann", PASSWORD));
    WampClient onB = b.join(REALM, Authentication.wampCra("ann", PASSWORD));
    await()
        .ignoreExceptions()
        .untilAsserted(() -> onB.call("starling.task.start", "jobs.first").join());
  }

  @AfterAll
  void stopNodes() {
    b.close();
    a.close();
  }

  /** Registers a procedure that is also a tool. */
  BlockingQueue<Attempt> work(String procedure) {
    return work(procedure, Map.of("description", "Works."));
  }

  BlockingQueue<Attempt> work(String procedure, Map<String, ?> description) {
    BlockingQueue<Attempt> attempts = new LinkedBlockingQueue<>();
    worker
        .register(
            RegisterRequest.of(procedure).withAttributes(Map.of("x_description", description)),
            invocation -> {
              Attempt attempt = new Attempt(invocation, new CompletableFuture<>());
              attempts.add(attempt);
              return attempt.result();
            })
        .join();
    return attempts;
  }

  static HttpResponse<String> send(
      TestNode node, String user, String method, String path, String body, String... headers) {
    Stream<String> usual =
        Stream.of(
            "Authorization", HttpApi.basic(user, PASSWORD), "Content-Type", "application/json");
    return new HttpApi(node.node().listeners())
        .send(method, path, body, Stream.concat(usual, Stream.of(headers)).toArray(String[]::new));
  }

  /** Returns a value of a JSON text, by a path with dots. */
  static Object at(String json, String path) {
    Object value = Json.read(json);
    for (String name : path.split("\\.", -1)) {
      assertThat(value).as(json).isInstanceOf(Map.class);
      value = ((Map<?, ?>) value).get(name);
    }
    return value;
  }
}
