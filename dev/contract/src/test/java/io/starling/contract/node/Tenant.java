package io.starling.contract.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.documents.DocumentText;
import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The realm in which one trial runs. Most messages travel on {@link #TOPIC}. */
public final class Tenant {

  public static final String REALM = "shop";

  /** All topics have one more component than this. */
  public static final String TOPIC_PREFIX = "com.a.b.c.d.e.f.g.";

  /** It has so many components that 256 different patterns match it. */
  public static final String TOPIC = TOPIC_PREFIX + "h";

  public static final String DEAD_LETTERS = "dead.letters";

  /** The user that publishes, and serves procedures. */
  public static final String SERVICE = "service";

  /** The user of most receivers. */
  public static final String READER = "reader";

  public static final String COLLEAGUE = "colleague";

  /** The group of both receiving users. */
  public static final String STAFF = "staff";

  private static final String DEFINITION =
      """
      uri: shop
      authmethods: [wampcra, trust, password]
      groups: [{name: staff}, {name: guests}]
      sources:
        - {usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}
        - {usernames: all, authmethod: trust, cidr: 127.0.0.0/8}
        - {usernames: all, authmethod: password, cidr: 127.0.0.0/8}
      """;

  private final Testbed testbed;
  private final List<Runnable> connections = new CopyOnWriteArrayList<>();
  private final List<Runnable> cleanups = new ArrayList<>();
  private final Map<Object, Object> prepared = new HashMap<>();
  private final List<BiConsumer<String, Object>> mirrors = new CopyOnWriteArrayList<>();
  private WampClient service;
  private String historySize = "4MiB";

  Tenant(Testbed testbed) {
    this.testbed = testbed;
    create();
  }

  private void create() {
    mirrors.clear();
    call("realm.create", DocumentText.read(DEFINITION));
    List.of(SERVICE, READER, COLLEAGUE).forEach(this::addUser);
    service = join(SERVICE);
  }

  public void addUser(String name) {
    call(
        "user.add",
        REALM,
        Map.of("username", name, "password", Testbed.PASSWORD, "groups", List.of(STAFF)));
    call("grant.create", REALM, grant(name, "", "call", "register", "publish", "subscribe"));
  }

  /** Lets the service register a dynamic authenticator or authorizer. */
  public void grantRegistering(String procedure) {
    call(
        "grant.create",
        REALM,
        Map.of("permissions", List.of("wamp.register"), "uri", procedure, "roles", SERVICE));
  }

  public static Map<String, ?> grant(String user, String prefix, String... actions) {
    List<String> permissions = Arrays.stream(actions).map(action -> "wamp." + action).toList();
    return Map.of(
        "permissions", permissions, "uri", prefix, "match", "prefix", "roles", List.of(user));
  }

  /** Gives the topic, and its dead letters, durable histories. */
  public void keepHistory() {
    for (String prefix : List.of("com.", "dead.")) {
      Map<String, ?> history =
          Map.of("uri", prefix, "match", "prefix", "durable", true, "size", historySize);
      once(history, () -> call("history.set", REALM, history));
    }
  }

  /** Sets the size of the histories that do not exist yet. */
  public void limitHistories(String size) {
    historySize = size;
  }

  /** Returns one of the wildcard patterns that match the topic. Pattern 0 is the topic itself. */
  public static String pattern(int number) {
    String[] components = TOPIC.split("\\.", -1);
    for (int bit = 0; bit < components.length - 1; bit++) {
      components[bit + 1] = (number >> bit & 1) == 0 ? components[bit + 1] : "";
    }
    return String.join(".", components);
  }

  public NodeProcess node() {
    return testbed.node();
  }

  /** Returns {@link #node}, followed by the other members of its cluster. */
  public List<NodeProcess> nodes() {
    return testbed.nodes();
  }

  public Map<?, ?> status(NodeProcess node) {
    return testbed.status(node);
  }

  public WampClient service() {
    return service;
  }

  public WampClient administrator() {
    return testbed.root();
  }

  /** Returns the session that a user's callers share. */
  public WampClient sessionOf(String user) {
    return once(List.of(WampClient.class, user), () -> join(user));
  }

  public WampClient join(String user) {
    return join(REALM, user);
  }

  public WampClient join(String realm, String user) {
    WampClient client = testbed.join(realm, user, Testbed.PASSWORD);
    onEnd(client::close);
    return client;
  }

  /** Returns the value of a user's {@code Authorization} header. */
  public static String authorization(String user) {
    byte[] login = (user + ":" + Testbed.PASSWORD).getBytes(UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(login);
  }

  public void publish(Object value) {
    publish(TOPIC, value, Receivers.ALL);
  }

  /** Publishes, and waits for the acknowledgement. Retries while a queue is full. */
  public void publish(String topic, Object value, Receivers receivers) {
    PublishRequest event = PublishRequest.to(topic).withArgs(Arrays.asList(value));
    PublishRequest request = event.withReceivers(receivers).withAcknowledge();
    if (!tryPublish(request)) {
      await().pollInterval(Duration.ofMillis(200)).until(() -> tryPublish(request));
    }
    mirrors.forEach(mirror -> mirror.accept(topic, value));
  }

  private boolean tryPublish(PublishRequest request) {
    try {
      Testbed.get(service.publish(request));
      return true;
    } catch (CompletionException failure) {
      if (failure.getMessage().contains("wamp.error.unavailable")) {
        return false;
      }
      throw failure;
    }
  }

  /** Passes each topic and message to a handler before {@link #publish} returns. */
  public void onPublish(BiConsumer<String, Object> handler) {
    mirrors.add(handler);
  }

  /** Passes the topic's messages to a handler, for features that carry calls. */
  public void onMessage(Consumer<Object> handler) {
    Testbed.get(join(SERVICE).subscribe(TOPIC, event -> handler.accept(event.args().getFirst())));
  }

  /** Calls an administration procedure from the master realm. */
  public Object call(String procedure, Object... args) {
    return testbed.call(procedure, List.of(args), Map.of());
  }

  public Object force(String procedure, Object... args) {
    return testbed.call(procedure, List.of(args), Map.of("force", true));
  }

  /** Returns everything that the caller of a procedure is told, whether it fails or not. */
  public static String outcome(CompletableFuture<CallResult> call) {
    try {
      CallResult result = Testbed.get(call);
      return result.args() + " " + result.kwargs();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof WampException error) {
        return error.uri() + " " + error.args() + " " + error.kwargs();
      }
      throw failure;
    }
  }

  public static boolean succeeds(CompletableFuture<CallResult> call) {
    return Testbed.get(call.handle((_, failure) -> failure == null));
  }

  /** Adds up a column of the rows that a procedure returns. */
  public long sum(String column, String procedure, Object... args) {
    Object result = call(procedure, args);
    return (result instanceof List<?> rows ? rows : List.of(result))
        .stream()
            .mapToLong(row -> ((Map<?, ?>) row).get(column) instanceof Long number ? number : 0)
            .sum();
  }

  /** Waits for a condition, but not for a node that has exited. */
  public ConditionFactory await() {
    return Awaitility.await().pollInSameThread().failFast(node()::assertAlive);
  }

  /** Prepares something the first time that it is needed in this realm. */
  @SuppressWarnings("unchecked") // A key always has the same type of value.
  public synchronized <T> T once(Object key, Supplier<T> preparation) {
    if (!prepared.containsKey(key)) {
      prepared.put(key, preparation.get());
    }
    return (T) prepared.get(key);
  }

  /** Closes a connection when the trial ends, even if it fails. */
  public void onEnd(Runnable close) {
    connections.add(close);
  }

  /** Removes something that would outlive the realm. */
  public void beforeDeletion(Runnable cleanup) {
    cleanups.add(cleanup);
  }

  public void restartNode() throws InterruptedException {
    service.close();
    testbed.restart();
    service = join(SERVICE);
  }

  /** Deletes the realm, and creates another one with its name. */
  public void replace() {
    delete();
    prepared.clear();
    create();
  }

  void delete() {
    closeConnections();
    cleanups.forEach(Runnable::run);
    cleanups.clear();
    force("realm.delete", REALM);
  }

  void closeConnections() {
    connections.forEach(Runnable::run);
    connections.clear();
  }
}
