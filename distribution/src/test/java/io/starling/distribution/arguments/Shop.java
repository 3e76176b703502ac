package io.starling.distribution.arguments;

import static org.awaitility.Awaitility.await;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.SessionInfo;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.DocumentText;
import io.starling.node.testing.TestNode;
import io.starling.wamp.message.SerializerFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A realm with something of every local kind, and valid arguments that name those things. No
 * document has an address, so the node connects to nothing.
 */
final class Shop implements AutoCloseable {

  private static final String REALM =
      """
      uri: shop
      authmethods: [wampcra, ticket]
      event_history: [{uri: com.topic, durable: true}, {uri: com.dead, durable: true}]
      groups: [{name: one}, {name: staff}]
      users: [{username: ann, password: open sesame}, {username: one, password: open sesame}]
      sources: [{usernames: all, authmethod: wampcra}]
      grants:
        - permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe, starling.issue,
            starling.presence.join, starling.presence.watch]
          roles: [ann, user/one]
          uri: "*"
        - {permissions: [wamp.call], roles: [ann], uri: starling., match: prefix}
        - {permissions: [wamp.call], roles: [ann], uri: wamp., match: prefix}
      """;

  /** By the start of a procedure's name and an argument's name, or by the argument's name alone. */
  private static final Map<?, ?> VALID =
      (Map<?, ?>)
          DocumentText.read(
              """
              realm uri: shop
              realm changes: {description: a}
              realm: {uri: other, groups: [{name: a}], event_history: [{uri: a, time: 1h}]}
              user.add user: {username: two, groups: [staff], meta: {a: 1}, authorized_keys: []}
              group.add group: {name: two, groups: [staff], meta: {a: 1}}
              changes: {groups: [staff], meta: {a: 1}}
              grant: {permissions: [wamp.call], roles: [staff], uri: com.a, match: exact}
              source: {usernames: [one], authmethod: ticket, cidr: 127.0.0.0/8}
              history: {uri: com.other, match: exact, events: 5, size: 1MiB, time: 1h}
              consumer: {name: one, topic: com.topic, procedure: com.echo, backoff: [1s], start: earliest,
                dead_letter: com.dead}
              failing consumer: {name: failing, topic: com.topic, procedure: com.fail, attempts: 1,
                start: earliest, dead_letter: com.dead}
              policy: {name: one, uri: com.task, match: exact, durable: true}
              backup: {filename: one, realms: [shop]}
              webhook: {name: two, topic: com.topic, match: exact}
              event: {realm: shop, topic: com.topic, args: [], kwargs: {}}
              levels: {com.example: info}
              options: {eligible_authid: [one], exclude: [1]}
              uri: com.topic
              topic: com.topic
              procedure: com.echo
              permission: wamp.call
              match: exact
              start: earliest
              group: staff
              groups: [staff]
              authmethod: ticket
              cidr: 127.0.0.0/8
              ip: 127.0.0.1
              address: 127.0.0.1
              listener name: raw-tcp
              new_password: open sesame
              old_password: open sesame
              """);

  final WampClient root;
  final WampClient ann;

  /** Holds the registration and the subscription, and is the target of calls that end a session. */
  final WampClient other;

  final long registration;
  final long subscription;
  final Object task;

  private final TestNode node;

  Shop(TestNode node) {
    this.node = node;
    root = join("starling.master", "bootstrap", node.node().bootstrapToken());
    root.call("starling.realm.create", DocumentText.read(REALM)).join();
    root.call("starling.policy.load", "shop", VALID.get("policy")).join();
    root.call("starling.consumer.create", "shop", VALID.get("consumer")).join();
    ann = join("shop", "ann", "open sesame");
    other = join("shop", "one", "open sesame");
    registration = other.register("com.echo", _ -> 1).join().id();
    subscription = other.subscribe("com.topic", _ -> {}).join().id();
    other.publish(PublishRequest.to("com.topic").withArgs(1).withRetain().withAcknowledge()).join();
    task =
        await()
            .ignoreExceptions()
            .until(
                () -> (Map<?, ?>) ann.call("starling.task.start", "com.task").join().value(),
                _ -> true)
            .get("id");
  }

  private WampClient join(String realm, String user, String password) {
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    return WampClient.connect(
            ClientConfig.builder(url, realm)
                .serializers(SerializerFormat.CBOR)
                .authentication(Authentication.wampCra(user, password))
                .build())
        .join();
  }

  /** Adds more objects, so that lists have several pages. */
  void fillLists() {
    other
        .register(
            "com.fail",
            _ -> {
              throw new IllegalStateException("broken");
            })
        .join();
    ann.subscribe("com.topic", _ -> {}).join();
    other.subscribe("com.quiet", _ -> {}).join();
    root.call("starling.consumer.create", "shop", VALID.get("failing consumer")).join();
    for (String name : List.of("a", "b", "c")) {
      root.call("starling.policy.load", "shop", Map.of("name", name, "uri", name, "wait", "1s"))
          .join();
      root.call(
              "starling.grant.create",
              "shop",
              Map.of(
                  "permissions", List.of("wamp.call"), "roles", List.of("user/one"), "uri", name))
          .join();
      root.call("starling.key.rotate", "shop").join();
      ann.call("starling.task.start", "com.task").join();
      other.publish(PublishRequest.to(name).withArgs(1).withRetain().withAcknowledge()).join();
      other.publish(PublishRequest.to("com.topic").withArgs(name).withAcknowledge()).join();
    }
    await()
        .until(
            () ->
                (List<?>)
                    root.call("starling.consumer.dead_letter.list", "shop", "failing")
                        .join()
                        .value(),
            letters -> letters.size() == 4);
  }

  /** Returns a modifiable list of valid positional arguments, with the realm. */
  List<Object> validArguments(AdminProcedure procedure) {
    List<Object> args = new ArrayList<>();
    if (procedure.scope().namesRealm()) {
      args.add("shop");
    }
    procedure.arguments().forEach(it -> args.add(valid(procedure, it)));
    return args;
  }

  Object valid(AdminProcedure procedure, Argument argument) {
    String name = procedure.name();
    String subject = name.replaceFirst("\\..*", "");
    if (argument.name().equals("id")) {
      return switch (subject) {
        case "session" -> session();
        case "registration" -> registration;
        case "subscription" -> subscription;
        default -> task;
      };
    }
    return Stream.of(name + " ", subject + " ", "")
        .<Object>map(prefix -> VALID.get(prefix + argument.name()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(
            switch (argument.kind()) {
              case TEXT -> "one";
              case NUMBER -> 1L;
              case DURATION -> "1s";
              case INSTANT, UNIX_MILLIS -> "2026-11-20T10:30:00Z";
              case FLAG -> false;
              case ARRAY -> List.of();
              case OBJECT, DOCUMENT -> Map.of("name", "two");
            });
  }

  /**
   * Returns positional arguments, of which each procedure for clients accepts some. Longer ones
   * come first.
   */
  List<List<?>> candidates() {
    Map<String, ?> options =
        Map.of("match", "exact", "since", 1L, "mirror", 1L, "reset_revisions", false);
    return List.of(
        List.of("com.task", List.of(), Map.of()),
        List.of("com.topic", options),
        List.of("com.topic", Map.of("match", "exact", "reset_revisions", false)),
        List.of(List.of("com.topic"), 1L),
        List.of(session(), Map.of("x_a", 1L)),
        List.of(subscription),
        List.of(registration),
        List.of(session()),
        List.of(subscription, session()),
        List.of(registration, session()),
        List.of("com.topic"),
        List.of("com.echo"),
        List.of(task),
        List.of(List.of("staff")),
        List.of());
  }

  long session() {
    return other.session().map(SessionInfo::id).orElse(1L);
  }

  @Override
  public void close() {
    ann.close();
    other.close();
    root.call(
            CallRequest.to("starling.realm.delete")
                .withArgs("shop")
                .withKwargs(Map.of("force", true)))
        .exceptionally(_ -> null)
        .join();
    root.close();
  }
}
