package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Does what {@code docs/edge.md} says, with its own documents. */
@Timeout(60)
@FullTier
class EdgePageTest {

  private static final String OPEN = "realms: [{uri: realm1, security_enabled: false}]";

  /** Lets others than the plant in, who publish and serve what it gets. */
  private static final String STAFF =
      """
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call, wamp.register], roles: [staff], uri: com., match: prefix}
      """;

  private static String block(String language) throws IOException {
    String page = Files.readString(Path.of("../../docs/edge.md"));
    String begin = "```" + language + "\n";
    int start =
        page.indexOf(begin, page.indexOf("## Connect to a secured centre")) + begin.length();
    return page.substring(start, page.indexOf("```", start));
  }

  @Test
  void theBridgeToASecuredCentreDoesWhatThePageSays() throws Exception {
    String realm =
        block("yaml")
                .replace(
                    "password: open sesame}",
                    "password: open sesame}, {username: staff, password: secret}")
            + STAFF;
    try (SmallNode centre = SmallNode.start(realm, BridgeTest::feature);
        SmallNode plant = SmallNode.start(OPEN, BridgeTest::feature)) {
      WampClient there =
          centre.join("com.example.centre", Authentication.wampCra("staff", "secret"));
      there.register("com.example.price", invocation -> 12).join();
      BlockingQueue<Event> heat = new LinkedBlockingQueue<>();
      there.subscribe("com.plant7.heat.oven", heat::add).join();
      WampClient here = plant.join("realm1", Authentication.anonymous());
      here.register("com.oven.stop", invocation -> "stopped").join();
      BlockingQueue<Event> orders = new LinkedBlockingQueue<>();
      here.subscribe("com.example.orders", orders::add).join();

      BridgeTest.open(plant, BridgeTest.url(centre), block("json"));

      here.publish(PublishRequest.to("com.heat.oven").withArgs(200)).join();
      there.publish(PublishRequest.to("com.example.orders").withArgs("book")).join();
      assertThat(heat.poll(60, TimeUnit.SECONDS).value()).isEqualTo(200L);
      assertThat(orders.poll(60, TimeUnit.SECONDS).value()).isEqualTo("book");
      assertThat(there.call("com.plant7.oven.stop").join().value()).isEqualTo("stopped");
      assertThat(here.call("com.example.price").join().value()).isEqualTo(12L);
      assertThat(BridgeTest.status(plant.joinAsRoot()).get("refused")).isEqualTo(Map.of());
    }
  }
}
