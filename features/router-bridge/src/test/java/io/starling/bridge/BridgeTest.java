package io.starling.bridge;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.Event;
import io.starling.client.PendingCall;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.testing.Section;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What crosses a bridge between two routers, and what does not. */
@Timeout(60)
@FullTier
public class BridgeTest {

  private static final String REALM =
      """
      realms:
        - uri: com.shop
          authmethods: [anonymous, wampcra]
          users: [{username: plant, password: secret}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call, wamp.register], roles: all, uri: com., match: prefix}
      """;

  private final List<SmallNode> nodes = new ArrayList<>();
  private final SmallNode centre = node();
  private final SmallNode plant = node();

  public static Feature feature(Section configuration, FeatureContext node) {
    return new BridgeFeature(configuration.section("bridges").as(BridgeSettings.class), node);
  }

  private SmallNode node() {
    SmallNode node = SmallNode.start(REALM, BridgeTest::feature);
    nodes.add(node);
    return node;
  }

  @AfterEach
  void stop() {
    nodes.reversed().forEach(SmallNode::close);
  }

  private static WampClient join(SmallNode node) {
    return node.join("com.shop", Authentication.anonymous());
  }

  static String url(SmallNode node) {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  private static void share(SmallNode from, SmallNode to, String shared) {
    share(from, url(to), shared);
  }

  private static void share(SmallNode from, String url, String shared) {
    open(
        from,
        url,
        """
        {"name": "b", "urls": ["wss://x"], "realms": [
          {"uri": "com.shop", "authid": "plant", "password": "secret", %s}]}
        """
            .formatted(shared));
  }

  /** Opens a bridge to another node, and waits until its entries can cross or are refused. */
  static void open(SmallNode from, String url, String document) {
    WampClient root = from.joinAsRoot();
    String there = document.replaceAll("wss://[^\"]+", url);
    root.call("starling.bridge.load", there).join();
    await()
        .until(
            () -> status(root),
            row ->
                row.get("state").equals("open")
                    || (row.get("refused") instanceof Map<?, ?> refused
                        && refused.toString().contains("wamp.error")));
  }

  public static Map<?, ?> status(WampClient root) {
    List<?> rows = (List<?>) root.call("starling.bridge.status").join().value();
    return (Map<?, ?>) rows.getFirst();
  }

  private static BlockingQueue<Event> events(WampClient client, String topic) {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    client.subscribe(topic, events::add).join();
    return events;
  }

  private static void publish(WampClient client, String topic, Object value) {
    client.publish(PublishRequest.to(topic).withArgs(value).withAcknowledge()).join();
  }

  private static List<Object> next(BlockingQueue<Event> events) throws InterruptedException {
    Event event = events.poll(60, SECONDS);
    return event == null ? List.of() : event.args();
  }

  private static String error(CompletableFuture<?> request) {
    try {
      return "done: " + request.join();
    } catch (CompletionException failed) {
      return ((WampException) failed.getCause()).uri();
    }
  }

  // ------------------------------------------------------------------------------ events

  @Test
  void eventsCrossInTheirDirectionByTheirOtherName() throws Exception {
    BlockingQueue<Event> atCentre = events(join(centre), "com.plant7.heat.oven");
    BlockingQueue<Event> atPlant = events(join(plant), "com.orders");
    share(
        plant,
        centre,
        """
        "topics": [
          {"uri": "com.heat.", "match": "prefix", "as": "com.plant7.heat."},
          {"uri": "com.orders", "direction": "in"}]
        """);

    publish(join(plant), "com.heat.oven", 200);
    publish(join(centre), "com.orders", "book");

    assertThat(next(atCentre)).containsExactly(200L);
    assertThat(next(atPlant)).containsExactly("book");
  }

  @Test
  void whatIsNotNamedStaysAndNothingComesBack() throws Exception {
    WampClient here = join(plant);
    WampClient there = join(centre);
    BlockingQueue<Event> atPlant = events(here, "com.both");
    BlockingQueue<Event> secrets = events(there, "com.secret");
    BlockingQueue<Event> atCentre = events(there, "com.both");
    share(plant, centre, "\"topics\": [{\"uri\": \"com.both\", \"direction\": \"both\"}]");
    WampClient publisher = join(plant);

    publish(publisher, "com.secret", 1);
    publish(publisher, "com.both", 2);
    publish(there, "com.both", 3);
    publish(publisher, "com.both", 4);

    assertThat(next(atCentre)).containsExactly(2L);
    assertThat(next(atCentre)).containsExactly(4L);
    assertThat(List.of(next(atPlant), next(atPlant), next(atPlant)))
        .containsExactlyInAnyOrder(List.of(2L), List.of(3L), List.of(4L));
    // Each marker follows whatever its queue could have received by mistake.
    publish(there, "com.both", 5);
    assertThat(next(atPlant)).containsExactly(5L);
    publish(join(centre), "com.secret", 6);
    assertThat(next(secrets)).containsExactly(6L);
    assertThat(atPlant).isEmpty();
    assertThat(secrets).isEmpty();
  }

  @Test
  void eventsForSomeUsersOfOneSideStayThere() throws Exception {
    BlockingQueue<Event> atCentre = events(join(centre), "com.both");
    share(plant, centre, "\"topics\": [{\"uri\": \"com.both\"}]");
    WampClient publisher = join(plant);
    Receivers plantOnly = new Receivers(null, null, null, null, Set.of("plant"), null);

    publisher
        .publish(
            PublishRequest.to("com.both").withArgs(1).withReceivers(plantOnly).withAcknowledge())
        .join();
    publish(publisher, "com.both", 2);

    assertThat(next(atCentre)).containsExactly(2L);
  }

  @Test
  void aRingOfThreeRepeatsNothing() throws Exception {
    SmallNode third = node();
    String shared = "\"topics\": [{\"uri\": \"com.news\"}]";
    share(plant, centre, shared);
    share(centre, third, shared);
    share(third, plant, shared);
    List<BlockingQueue<Event>> all =
        nodes.stream().map(node -> events(join(node), "com.news")).toList();

    publish(join(plant), "com.news", 1);
    publish(join(centre), "com.news", 2);
    publish(join(third), "com.news", 3);

    for (BlockingQueue<Event> each : all) {
      assertThat(List.of(next(each), next(each), next(each)))
          .containsExactlyInAnyOrder(List.of(1L), List.of(2L), List.of(3L));
    }
    // Each is sent once by each of two bridges: what had gone round would have been counted.
    for (SmallNode node : nodes) {
      Map<String, String> tags = Map.of("bridge", "b", "realm", "com.shop", "direction", "out");
      await().until(() -> node.measured("starling.bridge.events", tags) == 2);
    }
    assertThat(all).allMatch(BlockingQueue::isEmpty);
  }

  @Test
  void whatWasRetainedBeforeTheBridgeCameIsRetainedOnTheOtherSide() throws Exception {
    join(plant)
        .publish(PublishRequest.to("com.price").withArgs(12).withRetain().withAcknowledge())
        .join();
    BlockingQueue<Event> atCentre = events(join(centre), "com.price");

    share(plant, centre, "\"topics\": [{\"uri\": \"com.price\", \"retain\": true}]");

    assertThat(next(atCentre)).containsExactly(12L);
  }

  @Test
  void whatCannotBeReadEndsNoBridge() throws Exception {
    BlockingQueue<Event> atCentre = events(join(centre), "com.t");
    share(
        plant,
        centre,
        """
        "topics": [{"uri": "com.t"}], "procedures": [{"uri": "com.p", "direction": "in"}]
        """);
    ClientConfig json =
        ClientConfig.builder(url(plant), "com.shop").serializers(SerializerFormat.JSON).build();
    String noBase64 = "\0!"; // Binary values begin with U+0000 in JSON.

    try (WampClient client = WampClient.connect(json).join()) {
      publish(client, "com.t", noBase64);
      assertThat(error(client.call("com.p", noBase64))).isEqualTo("wamp.error.invalid_argument");
      publish(client, "com.t", 2);
    }

    assertThat(next(atCentre)).containsExactly(2L);
  }

  // ------------------------------------------------------------------------------ calls

  @Test
  void proceduresAreCalledAcrossUnlessTheOwnSideHasThem() {
    join(plant).register("com.oven.heat", invocation -> "plant").join();
    WampClient there = join(centre);
    there.register("com.price", invocation -> "centre").join();
    share(
        plant,
        centre,
        """
        "procedures": [
          {"uri": "com.oven.", "match": "prefix", "as": "com.plant7.oven."},
          {"uri": "com.price", "direction": "in"}]
        """);
    WampClient here = join(plant);

    assertThat(there.call("com.plant7.oven.heat").join().value()).isEqualTo("plant");
    assertThat(here.call("com.price").join().value()).isEqualTo("centre");
    here.register("com.price", invocation -> "own").join();
    assertThat(join(plant).call("com.price").join().value()).isEqualTo("own");
  }

  @Test
  void ofTwoSitesWithOneProcedureTheLaterIsCalledAndTheOtherTakesOver() {
    SmallNode later = node();
    join(plant).register("com.stock", invocation -> "plant").join();
    join(later).register("com.stock", invocation -> "later").join();
    share(plant, centre, "\"procedures\": [{\"uri\": \"com.stock\"}]");
    share(later, centre, "\"procedures\": [{\"uri\": \"com.stock\"}]");
    WampClient there = join(centre);
    assertThat(there.call("com.stock").join().value()).isEqualTo("later");

    later.joinAsRoot().call("starling.bridge.pause", "b").join();

    await().ignoreExceptions().until(() -> "plant".equals(there.call("com.stock").join().value()));
  }

  @Test
  void aProcedureThatNobodyHasIsNotLookedForInCircles() {
    share(plant, centre, "\"procedures\": [{\"uri\": \"com.lost\", \"direction\": \"both\"}]");

    assertThat(error(join(plant).call("com.lost"))).isEqualTo("wamp.error.no_such_procedure");
    assertThat(error(join(centre).call("com.lost"))).isEqualTo("wamp.error.no_such_procedure");
  }

  @Test
  void progressErrorsAndCancellingCross() throws Exception {
    CompletableFuture<CancelMode> interrupted = new CompletableFuture<>();
    WampClient there = join(centre);
    there
        .register(
            "com.search",
            invocation -> {
              invocation.progress("first");
              invocation.interrupted().thenAccept(interrupted::complete);
              return new CompletableFuture<>();
            })
        .join();
    there
        .register(
            "com.fail",
            invocation -> {
              throw new WampException("com.error.sold_out", List.of("no books"), Map.of("left", 0));
            })
        .join();
    share(
        plant,
        centre,
        "\"procedures\": [{\"uri\": \"com.\", \"match\": \"prefix\", \"direction\": \"in\"}]");
    WampClient here = join(plant);
    BlockingQueue<CallResult> results = new LinkedBlockingQueue<>();

    PendingCall search = here.start(CallRequest.to("com.search").withProgress(results::add));
    assertThat(results.poll(60, SECONDS).value()).isEqualTo("first");
    search.cancel(CancelMode.KILLNOWAIT);

    // Less than the call timeout of 30 s, which would interrupt the callee too.
    assertThat(interrupted.get(25, SECONDS)).isNotNull();
    assertThat(error(search.result())).isEqualTo("wamp.error.canceled");
    assertThatThrownBy(() -> here.call("com.fail").join())
        .hasCauseInstanceOf(WampException.class)
        .hasMessageContaining("com.error.sold_out: no books");
  }

  // ------------------------------------------------------------------------------ its life

  @ParameterizedTest
  @ValueSource(strings = {"in", "out"})
  void callsEndWithTheLineAndWorkAgainWhenItIsBack(String direction) throws Exception {
    SmallNode callers = direction.equals("in") ? plant : centre;
    SmallNode callees = direction.equals("in") ? centre : plant;
    Line line = new Line(centre.listeners().get("http").getFirst());
    BlockingQueue<String> called = new LinkedBlockingQueue<>();
    join(callees)
        .register(
            "com.slow",
            invocation -> {
              called.add("called");
              return new CompletableFuture<>();
            })
        .join();
    share(
        plant,
        line.url(),
        "\"procedures\": [{\"uri\": \"com.slow\", \"direction\": \"%s\"}]".formatted(direction));
    CompletableFuture<CallResult> open = join(callers).call("com.slow");
    assertThat(called.poll(60, SECONDS)).isNotNull();

    line.cut();

    assertThat(error(open)).isEqualTo("wamp.error.network_failure");
    WampClient here = join(callers);
    await().until(() -> error(here.call("com.slow")).equals("wamp.error.no_such_procedure"));
    line.mend();
    await()
        .untilAsserted(
            () -> {
              CompletableFuture<?> _ = here.call("com.slow");
              assertThat(called.poll()).isNotNull();
            });
    line.close();
  }

  @Test
  void aPausedBridgeLetsNothingThroughUntilItIsResumed() {
    join(centre).register("com.price", invocation -> 12).join();
    share(plant, centre, "\"procedures\": [{\"uri\": \"com.price\", \"direction\": \"in\"}]");
    WampClient root = plant.joinAsRoot();
    WampClient here = join(plant);

    root.call("starling.bridge.pause", "b").join();
    await().until(() -> error(here.call("com.price")).equals("wamp.error.no_such_procedure"));
    await().until(() -> status(root).get("state"), "paused"::equals);
    root.call("bondy.router.bridge.start", "b").join();

    await().until(() -> error(here.call("com.price")).startsWith("done"));
  }

  @Test
  void whatTheOtherSideRefusesIsTold() {
    share(plant, centre, "\"topics\": [{\"uri\": \"org.other\", \"direction\": \"in\"}]");

    Map<?, ?> status = status(plant.joinAsRoot());

    assertThat(status.get("state")).isEqualTo("blocked");
    assertThat(status.get("refused").toString()).contains("org.other", "wamp.error.not_authorized");
    assertThat(plant.feature().conditions().getFirst().wrong().get())
        .containsOnlyKeys("b com.shop");
  }

  @Test
  void secretsAreNotShown() {
    share(plant, centre, "\"topics\": [{\"uri\": \"com.t\"}]");
    WampClient root = plant.joinAsRoot();

    assertThat(root.call("starling.bridge.get", "b").join().value().toString())
        .contains("com.t", "(hidden)")
        .doesNotContain("secret");
    assertThat(root.call("starling.bridge.list").join().value().toString())
        .doesNotContain("secret");
  }

  @Test
  void noQueryValueOfAUrlIsShown() {
    String query = "?site=sesame&sesame";
    share(plant, url(centre) + query, "\"topics\": [{\"uri\": \"com.t\"}]");
    WampClient root = plant.joinAsRoot();
    Object shown = root.call("starling.bridge.get", "b").join().value();
    assertThat(shown.toString()).contains("?site=(hidden)&(hidden)").doesNotContain("sesame");
    root.call("starling.bridge.load", shown).join();

    String document = TwoSites.document("'topics': [{'uri': 'com.t'}]").replace("shop", "com.shop");
    String malformed = document.replace("wss://x", "hub/ws?site=open sesame");
    assertThat(SmallNode.outcome(root, "starling.bridge.load", malformed))
        .contains("must start with ws://")
        .doesNotContain("sesame");

    String unserved = document.replace("wss://x", url(centre) + "/missing" + query);
    root.call("starling.bridge.load", unserved).join();
    await().until(() -> !TwoSites.alarm(plant, "bridge_down").isEmpty());
    assertThat(status(root) + " " + TwoSites.alarm(plant, "bridge_down")).doesNotContain("sesame");
  }
}
