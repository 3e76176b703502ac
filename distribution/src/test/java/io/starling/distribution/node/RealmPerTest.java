package io.starling.distribution.node;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Shares one node among the tests of a class, and gives each a realm with a durable topic. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealmPerTest {

  static final String TOPIC = "com.shop.sold";
  static final Map<String, ?> NARROW = Map.of("uri", TOPIC, "durable", true);

  TestNode node;
  WampClient root;
  String realm;
  WampClient client;
  private int realms;

  @BeforeAll
  void startNode(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, "");
    root = node.administrator();
  }

  @AfterAll
  void stopNode() {
    node.close();
  }

  @BeforeEach
  void createRealm() {
    realm = "shop" + realms++;
    admin("realm.create", Map.of("uri", realm, "security_enabled", false));
    admin("history.set", realm, NARROW);
    client = node.join(realm, Authentication.anonymous());
  }

  void publish(int events) {
    for (int i = 0; i < events; i++) {
      client.publish(PublishRequest.to(TOPIC).withArgs(i).withAcknowledge()).join();
    }
  }

  Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }
}
