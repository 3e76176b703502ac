package io.starling.distribution.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.distribution.Sources;
import io.starling.kafka.TestBroker;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with two realms that use the same user, group and procedure names, for tests of isolation
 * over real sockets. The tests act in {@link #OURS} and try to reach {@link #THEIRS}.
 */
@Timeout(600)
abstract class TwoTenants {

  static final String OURS = "com.tenant.a";
  static final String THEIRS = "com.tenant.b";
  static final String OPEN = "com.tenant.c";
  private static final String MASTER = "starling.master";

  /** Stands in all that only the other realm has. */
  static final String SECRET = "bsecret";

  private static final Pattern NAME =
      Pattern.compile("\"((?:wamp|starling|bondy|com\\.bondy|com\\.leapsight)\\.[a-z_.]*)\"");

  private static final Set<String> NAMES_IN_SOURCES = namesInSources();

  static final Pattern NUMBER = Pattern.compile("\\d{6,}");

  private static final String CONFIGURATION =
      """
      node: {data-dir: "%s/data"}
      security: {pbkdf-iterations: 5000, argon-memory: 1MiB, audit: false}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
      kafka: {clients: {default: {brokers: ["%s"]}, other: {brokers: ["%s"]}}}
      realms:
        - {uri: com.tenant.c, security_enabled: false}
      """;

  @TempDir private Path directory;
  private final List<WampClient> clients = new ArrayList<>();
  Node node;
  WampClient master;
  WampClient theirs;
  Names ofTheirs;

  /** Our realm as it was made, with hashes: to compare passwords takes long, thousands of times. */
  private Object ours;

  /**
   * What a call is about: all of it is there, or nothing.
   *
   * @param user a user whom our realm does not have; and so on
   * @param uri also the id of an API, a procedure with a description, and a topic of Kafka
   * @param ticket of a user
   */
  record Names(
      String realm,
      String user,
      String group,
      String uri,
      String ticket,
      long session,
      long registration,
      long subscription) {}

  /** As a node of others would have signed it. */
  private static final String STRANGE_TICKET =
      encoded("{\"alg\":\"ES256\",\"typ\":\"ticket+jwt\",\"kid\":\"strange\"}")
          + "."
          + encoded(
              "{\"iss\":\"com.tenant.x\",\"aud\":\"com.tenant.x\",\"sub\":\"ann\","
                  + "\"jti\":\"strange\",\"exp\":9999999999}")
          + "."
          + "A".repeat(86);

  private static String encoded(String json) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
  }

  static final Names OF_NOBODY =
      new Names(
          "com.tenant.x",
          "anybodyelse",
          "anygroupelse",
          "com.anything.x",
          STRANGE_TICKET,
          4711471147114711L,
          4712471247124712L,
          4713471347134713L);

  @BeforeEach
  void fill() throws IOException {
    Path file = directory.resolve("starling.yaml");
    String broker = TestBroker.shared().address();
    Files.writeString(file, CONFIGURATION.formatted(directory, broker, broker));
    node = Node.start(Configurations.load(ConfigurationSources.none().withFile(file)), "test");
    master = join(MASTER, Authentication.wampCra("bootstrap", node.bootstrapToken()));
    master.call("starling.realm.create", document(OURS, "own")).join();
    master.call("starling.realm.create", document(THEIRS, SECRET)).join();
    ours = export(OURS);
    theirs = join(THEIRS, Authentication.wampCra("ann", "password of " + SECRET));
    long registration = theirs.register("com.shop.buy", call -> SECRET + "answer").join().id();
    long subscription =
        theirs
            .subscribe(SubscribeRequest.to("com.shop.").withMatch(MatchPolicy.PREFIX), event -> {})
            .join()
            .id();
    theirs.publish(PublishRequest.to("com.shop.sold").withArgs(SECRET).withRetain()).join();
    theirs
        .call(
            "wamp.session.add_testament", "com.shop.sold", List.of(SECRET + "testament"), Map.of())
        .join();
    ofTheirs =
        new Names(
            THEIRS,
            SECRET + "user",
            SECRET + "group",
            "com." + SECRET + ".x",
            ticket(theirs),
            theirs.session().orElseThrow().id(),
            registration,
            subscription);
    writeDocuments(ofTheirs);
  }

  private static String ticket(WampClient client) {
    Map<?, ?> issued = (Map<?, ?>) client.call("starling.ticket.issue").join().value();
    return String.valueOf(issued.get("ticket"));
  }

  /** An API, a description for agents, and a rule of Kafka. */
  private void writeDocuments(Names names) {
    master.call("starling.api.load", api(names.uri, names.realm, "/" + SECRET)).join();
    master
        .call(
            "starling.tool.load",
            names.realm,
            Map.of("procedure", names.uri, "description", SECRET + " tool"))
        .join();
    Map<String, Object> producer =
        Map.of("realm", names.realm, "topics", List.of(names.uri), "client_id", "other");
    master
        .call("starling.kafka.load", Map.of("id", names.uri, "producers", List.of(producer)))
        .join();
  }

  private static Map<String, Object> api(String id, String realm, String path) {
    Map<String, Object> get = Map.of("get", Map.of("action", Map.of("type", "static")));
    Map<String, Object> version = Map.of("base_path", path, "paths", Map.of("/", get));
    return Map.of("id", id, "realm_uri", realm, "versions", Map.of("1.0", version));
  }

  @AfterEach
  void stop() {
    clients.forEach(WampClient::close);
    node.drain();
  }

  /** A realm with users of the same names as the other, and with one of its own. */
  private static Map<String, Object> document(String uri, String own) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("uri", uri);
    document.put("description", own + " description");
    document.put("event_history", List.of(Map.of("uri", "com." + own + ".history")));
    document.put("groups", List.of(Map.of("name", "staff"), Map.of("name", own + "group")));
    document.put(
        "users",
        List.of(
            user("ann", own, "staff"),
            user("admin", own, "staff", own + "group"),
            user(own + "user", own, own + "group")));
    document.put(
        "sources",
        List.of(
            Map.of("usernames", "all", "authmethod", "wampcra"),
            Map.of("usernames", "all", "authmethod", "anonymous"),
            Map.of("usernames", "all", "authmethod", "ticket", "cidr", "10.66.0.0/16")));
    List<String> all =
        List.of(
            "wamp.call",
            "wamp.register",
            "wamp.publish",
            "wamp.subscribe",
            "starling.issue",
            own + ".may");
    document.put(
        "grants",
        List.of(
            grant(List.of("all"), all, ""),
            grant(List.of(own + "group"), all, "com." + own + "."),
            grant(List.of("admin"), all, "starling."),
            grant(List.of("admin"), all, "bondy."),
            grant(List.of("admin"), all, "com.bondy."),
            grant(List.of("admin"), all, "com.leapsight.bondy.")));
    return document;
  }

  private static Map<String, Object> user(String name, String own, String... groups) {
    return Map.of(
        "username",
        name,
        "password",
        "password of " + own,
        "groups",
        List.of(groups),
        "meta",
        Map.of("is", own + "meta"));
  }

  static Map<String, Object> grant(List<String> roles, List<String> permissions, String prefix) {
    return Map.of(
        "roles",
        roles,
        "permissions",
        permissions,
        "resources",
        List.of(Map.of("uri", prefix, "match", "prefix")));
  }

  WampClient join(String realm, Authentication method) {
    return join(realm, config -> config.authentication(method));
  }

  /** The client's handlers run on its I/O thread, so they finish before a later call returns. */
  WampClient observer(String realm, Authentication method) {
    return join(realm, config -> config.authentication(method).executor(Runnable::run));
  }

  private WampClient join(String realm, UnaryOperator<ClientConfig.Builder> options) {
    String url = "ws://" + node.listeners().get("http").getFirst() + "/ws";
    WampClient client =
        WampClient.connect(options.apply(ClientConfig.builder(url, realm)).build()).join();
    clients.add(client);
    return client;
  }

  static Authentication own(String user) {
    return Authentication.wampCra(user, "password of own");
  }

  // ---------------------------------------------------------------------------- what there is

  Set<String> names() {
    Set<String> names = new TreeSet<>(NodeInternals.procedures(node).uris());
    assertThat(names).hasSizeGreaterThan(200).contains("starling.user.list");
    names.addAll(NAMES_IN_SOURCES);
    assertThat(names).contains("wamp.session.get", "wamp.registration.match", "bondy.user.list");
    return names;
  }

  private static Set<String> namesInSources() {
    Set<String> names = new TreeSet<>();
    Sources.main().stream()
        .flatMap(file -> NAME.matcher(Sources.read(file)).results())
        .forEach(match -> names.add(match.group(1)));
    names.removeIf(name -> name.endsWith("."));
    return names;
  }

  /** Arguments of all shapes, naming the other realm, something in it, or nothing. */
  static final List<Function<Names, List<?>>> FORMS =
      List.of(
          n -> List.of(),
          n -> List.of(n.realm),
          n -> List.of(n.realm, "ann"),
          n -> List.of(n.realm, n.user),
          n -> List.of(n.realm, "ann", n.group),
          n -> List.of(n.realm, "ann", "password of other", "password of " + SECRET),
          n -> List.of(n.realm, "ann", "wamp.call", n.uri),
          n -> List.of(n.realm, "ann", "wamp.call", n.uri, "prefix"),
          n -> List.of(n.realm, Map.of("uri", n.realm, "description", "taken over")),
          n -> List.of(n.realm, Map.of("username", n.user, "password", "password of other")),
          n -> List.of(n.realm, Map.of("name", n.group)),
          n -> List.of(n.realm, "ann", Map.of("meta", Map.of())),
          n -> List.of(n.realm, grant(List.of("all"), List.of("wamp.call"), "starling.")),
          n ->
              List.of(
                  n.realm,
                  Map.of("usernames", "all", "authmethod", "trust", "cidr", "127.0.0.0/8")),
          n -> List.of(n.realm, "all", "10.66.0.0/16", "ticket"),
          n -> List.of(Map.of("uri", n.realm)),
          n -> List.of(Map.of("uri", "com.tenant.d", "prototype_uri", n.realm)),
          n -> List.of(Map.of("username", n.user, "sso_realm_uri", n.realm)),
          n -> List.of(Map.of("username", n.user, "groups", List.of(n.group))),
          n -> List.of(Map.of("name", n.group, "groups", List.of(n.group))),
          n -> List.of(grant(List.of(n.group), List.of("wamp.call"), n.uri)),
          n ->
              List.of(
                  Map.of(
                      "usernames", List.of(n.user), "authmethod", "trust", "cidr", "127.0.0.0/8")),
          n -> List.of(n.user),
          n -> List.of(n.user, n.group),
          n -> List.of("ann", n.group),
          n -> List.of("ann", List.of(n.group)),
          n -> List.of(n.user, "wamp.call", n.uri),
          n -> List.of("ann", "wamp.call", n.uri, "prefix"),
          n -> List.of(n.user, "10.66.1.2"),
          n -> List.of("all", "10.66.0.0/16"),
          n -> List.of(n.group),
          n -> List.of(n.uri),
          n -> List.of(n.ticket),
          n -> List.of(api("mine", n.realm, "/mine")),
          n -> List.of(api(n.uri, OURS, "/mine")),
          n -> List.of(Map.of("procedure", n.uri, "description", "mine")),
          n -> List.of(Map.of("topic", n.uri)),
          n -> List.of(Map.of("topic", n.uri, "client_id", "other")),
          n -> List.of(n.session),
          n -> List.of(n.realm, n.session),
          n -> List.of(n.session, Map.of("meta", n.realm)),
          n -> List.of(n.registration),
          n -> List.of(n.registration, n.session),
          n -> List.of(n.subscription),
          n -> List.of(n.subscription, n.session),
          n -> List.of(List.of(n.realm)),
          n -> List.of(Map.of(n.realm, n.realm)),
          n -> List.of(true, n.realm),
          n -> Collections.singletonList(null),
          n -> Arrays.asList(n.realm, null),
          n -> Arrays.asList(null, n.realm),
          n -> List.of(7, n.realm, 7, 7, 7));

  static String kind(String answer) {
    return answer.substring(0, answer.indexOf(' '));
  }

  /** Gives our realm back what a call may have changed in it. */
  void restore() {
    master
        .call(
            CallRequest.to("starling.realm.apply").withArgs(ours).withKwargs(Map.of("prune", true)))
        .join();
    for (String kind : List.of("api", "tool")) {
      documents(kind, OURS).stream()
          .map(document -> id((Map<?, ?>) document))
          .distinct() // A topic and a procedure may have one URI.
          .forEach(id -> master.call("starling." + kind + ".delete", OURS, id).join());
    }
  }

  private static Object id(Map<?, ?> document) {
    return Stream.of("id", "procedure", "topic")
        .filter(document::containsKey)
        .findFirst()
        .map(document::get)
        .orElseThrow();
  }

  private List<?> documents(String kind, String realm) {
    return (List<?>) master.call("starling." + kind + ".list", realm).join().value();
  }

  static CompletableFuture<String> answer(
      WampClient client, String procedure, List<?> args, Map<String, ?> kwargs) {
    return client
        .call(CallRequest.to(procedure).withArgs(args).withKwargs(kwargs))
        .handle(
            (result, failure) ->
                switch (failure instanceof CompletionException e ? e.getCause() : failure) {
                  case null -> "result " + result.args() + result.kwargs();
                  case WampException error ->
                      "error:" + error.uri() + " " + error.args() + error.kwargs();
                  case ConnectionException end -> "end " + end.getMessage();
                  default -> throw new AssertionError(failure);
                });
  }

  private Object export(String realm) {
    CallRequest request =
        CallRequest.to("starling.realm.export").withArgs(realm).withKwargs(Map.of("secrets", true));
    return Objects.requireNonNull(master.call(request).join().value());
  }

  /** All that is kept of the other realms. */
  String kept() {
    List<?> realms = (List<?>) master.call("starling.realm.list").join().value();
    StringBuilder kept = new StringBuilder(realms.toString());
    for (String realm : List.of(THEIRS, OPEN, MASTER)) {
      kept.append(export(realm));
      kept.append(documents("api", realm)).append(documents("tool", realm));
    }
    kept.append(master.call("starling.ticket.list", THEIRS, "ann").join().value());
    kept.append(master.call("starling.kafka.list").join().value());
    return kept.toString();
  }
}
