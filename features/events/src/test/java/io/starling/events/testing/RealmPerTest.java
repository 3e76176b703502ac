package io.starling.events.testing;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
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
public abstract class RealmPerTest {

  public static final String TOPIC = "com.shop.sold";
  public static final Map<String, ?> NARROW = Map.of("uri", TOPIC, "durable", true);

  public TestNode node;
  public WampClient root;
  public String realm;
  public WampClient client;
  private int realms;

  @BeforeAll
  public void startNode(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, "");
    root = node.administrator();
  }

  @AfterAll
  public void stopNode() {
    node.close();
  }

  @BeforeEach
  public void createRealm() {
    realm = "shop" + realms++;
    admin("realm.create", Map.of("uri", realm, "security_enabled", false));
    admin("history.set", realm, NARROW);
    client = node.join(realm, Authentication.anonymous());
  }

  public void publish(int events) {
    for (int i = 0; i < events; i++) {
      client.publish(PublishRequest.to(TOPIC).withArgs(i).withAcknowledge()).join();
    }
  }

  public Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }
}
