package io.starling.bridge;

import io.starling.bridge.document.SpanId;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A plant and a centre, each with the realm {@code shop}, for tests of one bridge between them. */
final class TwoSites implements AutoCloseable {

  static final String OPEN = "realms: [{uri: shop, security_enabled: false}]";

  final SmallNode plant;
  final SmallNode centre;
  final WampClient root;

  TwoSites(String plantConfiguration, String centreConfiguration) {
    plant = SmallNode.start(plantConfiguration, BridgeTest::feature);
    centre = SmallNode.start(centreConfiguration, BridgeTest::feature);
    root = plant.joinAsRoot();
  }

  /** Returns the document of bridge {@code b}; the members of its realm may use single quotes. */
  static String document(String members) {
    return "{'name': 'b', 'urls': ['wss://x'], 'realms': [{'uri': 'shop', %s}]}"
        .formatted(members)
        .replace('\'', '"');
  }

  /** Opens a bridge from the plant to the centre. */
  void open(String members) {
    BridgeTest.open(plant, BridgeTest.url(centre), document(members));
  }

  Map<?, ?> status() {
    return BridgeTest.status(root);
  }

  /** Returns how many events the plant's bridge has lost for a cause. */
  double lost(String cause) {
    return plant.losses().byCause(new SpanId("b", "shop").subject()).getOrDefault(cause, 0L);
  }

  static WampClient join(SmallNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  static void publish(WampClient client, String topic, Object value) {
    client.publish(PublishRequest.to(topic).withArgs(value).withAcknowledge()).join();
  }

  /** Subscribes, and returns a list that collects the first argument of each event. */
  static List<Object> values(SmallNode node, String topic) {
    List<Object> values = new CopyOnWriteArrayList<>();
    join(node).subscribe(topic, event -> values.add(event.value())).join();
    return values;
  }

  /** Returns the messages of a node's alarm, by subject. */
  static Map<String, String> alarm(SmallNode node, String name) {
    return node.feature().conditions().stream()
        .filter(condition -> condition.name().equals(name))
        .findFirst()
        .orElseThrow()
        .wrong()
        .get();
  }

  @Override
  public void close() {
    plant.close();
    centre.close();
  }
}
