package io.starling.tasks.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.Invocation;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.wamp.message.InvocationPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Uses the task procedures as any WAMP library would. */
record Client(WampClient wamp) {

  static final String REALMS =
      """
      transport: {loops: 2}
      tasks: {output-size: 1MiB, space-left: 0}
      realms:
        - uri: shop
          authmethods: [wampcra, ticket, anonymous]
          groups: [{name: staff}, {name: guests}]
          users:
            - {username: alice, password: secret, groups: [staff, guests]}
            - {username: bob, password: secret, groups: [staff]}
            - {username: support, password: secret}
            - {username: worker, password: secret}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: ticket}
            - {usernames: anonymous, authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, starling.issue], roles: [staff], uri: "*"}
            - {permissions: [wamp.call], roles: [staff], uri: starling.task., match: prefix}
            - {permissions: [wamp.call], roles: [guests, anonymous], uri: app.public}
            - {permissions: [starling.task.read], roles: [support], uri: app.public}
            - {permissions: [wamp.register], roles: [worker], uri: "*"}
            - {permissions: [wamp.call], roles: [worker], uri: starling.realm.task.list}
        - uri: dynamic
          authmethods: [wampcra]
          users: [{username: alice, password: secret}, {username: worker, password: secret}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.register], roles: [worker], uri: "*"}
            - {permissions: [wamp.register], roles: [worker], uri: authorize}
            - {permissions: [wamp.call], roles: [worker], uri: starling.session.reauthorize}
          dynamic_authorizer: {procedure: authorize, timeout: 1m}
      """;

  static final String POLICY = "name: app\nuri: app.\nmatch: prefix\ndurable: true";

  /** An invocation that the test answers. */
  record Job(Invocation call, CompletableFuture<Object> result) {
    Map<?, ?> details() {
      return (Map<?, ?>) call.details().attributes().get("x_task");
    }
  }

  static Client of(TestNode node, String user) {
    return new Client(node.join("shop", Authentication.wampCra(user, "secret")));
  }

  /** Repeats a call while the node reports a transient error. */
  @SuppressWarnings("unchecked")
  Map<String, Object> call(String procedure, Map<String, ?> keywords, Object... args) {
    CallRequest request =
        CallRequest.to("starling." + procedure).withArgs(args).withKwargs(keywords);
    return (Map<String, Object>)
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .ignoreExceptionsMatching(error -> error.toString().contains("error.unavailable"))
            .until(() -> wamp.call(request).join(), _ -> true)
            .value();
  }

  String start(String procedure, Object... args) {
    return (String) call("task.start", Map.of(), procedure, List.of(args)).get("id");
  }

  Map<String, Object> get(String id) {
    return call("task.get", Map.of(), id);
  }

  Map<String, Object> awaitState(String id, String state) {
    return await().until(() -> get(id), task -> task.get("state").equals(state));
  }

  void awaitReason(String id, String reason) {
    await().until(() -> get(id).toString(), task -> task.contains("reason=" + reason));
  }

  BlockingQueue<Job> serve(RegisterRequest request) {
    BlockingQueue<Job> jobs = new LinkedBlockingQueue<>();
    wamp.register(
            request,
            call -> {
              Job job = new Job(call, new CompletableFuture<>());
              jobs.add(job);
              return job.result;
            })
        .join();
    return jobs;
  }

  BlockingQueue<Job> serve(String procedure) {
    return serve(
        RegisterRequest.of(procedure).withInvoke(InvocationPolicy.LAST).withDiscloseCaller());
  }

  /** Keeps a list equal to a task's output, until the task ends. */
  CompletableFuture<?> follow(String id, List<Object> output) {
    Consumer<CallResult> apply =
        result -> {
          Map<?, ?> page = (Map<?, ?>) result.value();
          output.subList(((Long) page.get("offset")).intValue(), output.size()).clear();
          ((List<?>) page.get("output"))
              .forEach(item -> output.add(((List<?>) ((Map<?, ?>) item).get("args")).getFirst()));
        };
    return wamp.call(CallRequest.to("starling.task.follow").withArgs(id).withProgress(apply))
        .thenAccept(apply);
  }

  static void assertFails(String error, Runnable call) {
    assertThatThrownBy(call::run).hasMessageContaining(error);
  }
}
