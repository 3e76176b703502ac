package io.starling.events.consumer;

import io.starling.administration.AdminProcedure;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.InvocationHandler;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.events.consumer.definition.Definition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.testing.PlainFolders;
import io.starling.kit.testing.SmallNode;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A small node whose consumers read a {@link FakeHistory}. In the realm {@code shop}, ann may
 * register procedures, and eve may only call them. Both may manage consumers.
 */
public final class ConsumerNode implements AutoCloseable {

  static final String PROCEDURE = "com.billing.on_sold";
  static final String DEAD_LETTERS = "com.shop.failed";

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com.shop., match: prefix, durable: true, events: 100}]
          authmethods: [anonymous, wampcra]
          groups: [{name: clerks}, {name: guests}]
          users:
            - {username: ann, password: secret, groups: [clerks]}
            - {username: eve, password: secret, groups: [clerks, guests]}
          grants:
            - {permissions: [wamp.subscribe, wamp.call, wamp.publish], uri: com., match: prefix, roles: all}
            - {permissions: [wamp.register], uri: com., match: prefix, roles: [ann, anonymous]}
            - {permissions: [wamp.register], uri: com.billing.on_sold, roles: [ann]}
            - {permissions: [wamp.call], uri: starling.consumer., match: prefix, roles: [ann, eve]}
            - {permissions: [wamp.call], uri: wamp.session.kill, roles: [anonymous]}
          sources: [{usernames: all, authmethod: anonymous, cidr: 0.0.0.0/0}, {usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
      """;

  /** Any unprocessed event that is a millisecond old raises the alarm. */
  private static final ConsumerSettings SETTINGS =
      new ConsumerSettings(10_000, 1_000, Duration.ofMillis(1));

  final FakeHistory history = new FakeHistory();
  private SmallNode node;
  private ConsumerFeature feature;
  private WampClient root;

  public ConsumerNode() {
    this("");
  }

  ConsumerNode(String moreConfiguration) {
    node = SmallNode.start(REALMS + moreConfiguration, (_, context) -> new Fed(context));
    root = node.joinAsRoot();
  }

  /** The consumer feature, with the fake history as its source. */
  private final class Fed implements Feature {

    Fed(FeatureContext context) {
      feature = new ConsumerFeature(SETTINGS, withDisk(context));
    }

    @Override
    public Extensions extensions() {
      return feature.extensions();
    }

    @Override
    public List<AdminProcedure> procedures() {
      return feature.procedures();
    }

    @Override
    public void start(Router router) {
      feature.start(router, history);
    }

    @Override
    public void stop() {
      feature.stop();
    }

    @Override
    public void close() {
      feature.close();
    }
  }

  /** A small node has no data directory, but the index of waiting events needs one. */
  private static FeatureContext withDisk(FeatureContext context) {
    return new FeatureContext(
        context.cluster(),
        context.reports(),
        context.realms(),
        context.credentials(),
        new PlainFolders(Path.of("target")),
        context.messaging(),
        context.endpoints(),
        context.features(),
        context.version());
  }

  public SmallNode node() {
    return node;
  }

  /** Returns the realms that the consumers' metrics name. */
  List<String> measuredRealms() {
    return feature.measures().stream().map(it -> it.tags().get("realm")).distinct().toList();
  }

  WampClient root() {
    return root;
  }

  void restart() {
    node = node.restart();
    root = node.joinAsRoot();
  }

  WampClient join() {
    return node.join("shop", Authentication.anonymous());
  }

  WampClient joinAs(String user) {
    return node.join("shop", Authentication.wampCra(user, "secret"));
  }

  /** Builds a map from alternating keys and values; values may be null. */
  static Map<String, Object> fields(Object... keysAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      fields.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return fields;
  }

  /** Returns the document of the consumer {@code billing}, with some fields added or replaced. */
  static Map<String, Object> billing(Object... keysAndValues) {
    Map<String, Object> document =
        fields("name", "billing", "topic", "com.shop.sold", "procedure", PROCEDURE);
    document.putAll(fields(keysAndValues));
    return document;
  }

  /** Creates a consumer as ann. */
  void create(Object... keysAndValues) {
    call(joinAs("ann"), "create", billing(keysAndValues));
  }

  /** Calls {@code starling.consumer.NAME} on the realm {@code shop}. */
  static CallResult call(WampClient client, String name, Object... args) {
    Object[] all = new Object[args.length + 1];
    all[0] = "shop";
    System.arraycopy(args, 0, all, 1, args.length);
    return client.call("starling.consumer." + name, all).join();
  }

  /** Declares the consumer {@code billing} as a realm's file does, and returns its definition. */
  Definition declare() {
    Object declared =
        feature
            .documents()
            .getFirst()
            .editor()
            .loadDeclared(billing(), Uri.of("shop"), "a file")
            .documents()
            .getFirst()
            .content();
    return (Definition) declared;
  }

  /** Calls a procedure with {@code force} as the master administrator. */
  void force(String verb, Object... args) {
    Object[] all = Stream.concat(Stream.of("shop"), Stream.of(args)).toArray();
    root.call(
            CallRequest.to("starling.consumer." + verb)
                .withArgs(all)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  /** Returns a consumer as the master administrator sees it. */
  @SuppressWarnings("unchecked")
  Map<String, Object> get(String name) {
    return (Map<String, Object>) Objects.requireNonNull(call(root, "get", name).value());
  }

  /**
   * Returns whether the consumer {@code billing} has an answer for every event. A worker sees an
   * event before the node has its answer, and a restart in between repeats the event.
   */
  boolean hasAllAnswers() {
    return get("billing").get("pending").equals(0L);
  }

  void register(InvocationHandler worker) {
    join().register(PROCEDURE, worker).join();
  }

  /** Registers a worker and returns the first argument of each call that it receives. */
  List<Object> work() {
    List<Object> processed = new CopyOnWriteArrayList<>();
    register(invocation -> processed.add(invocation.args().getFirst()));
    return processed;
  }

  /** Returns the keyword arguments of each dead letter from now on. */
  List<Map<String, ?>> deadLetters() {
    List<Map<String, ?>> letters = new CopyOnWriteArrayList<>();
    join().subscribe(DEAD_LETTERS, event -> letters.add(event.kwargs())).join();
    return letters;
  }

  /** Returns the text of an alarm for each consumer that raises it. */
  Map<String, String> alarm(String name) {
    return feature.conditions().stream()
        .filter(condition -> condition.name().equals(name))
        .findFirst()
        .orElseThrow()
        .wrong()
        .get();
  }

  /** Returns the values of a metric by their labels. */
  Map<Map<String, String>, Number> metric(String name) {
    Map<Map<String, String>, Number> values = new LinkedHashMap<>();
    feature.measures().stream()
        .filter(measure -> measure.name().equals(name))
        .forEach(measure -> values.put(measure.tags(), measure.value()));
    return values;
  }

  @Override
  public void close() {
    node.close();
    history.close();
  }
}
