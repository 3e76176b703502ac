package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.client.PublishRequest;
import io.starling.events.testing.EventNode;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@FullTier
class HistoryEraseTest {

  private static final String ORDERS = "com.shop.orders";
  private static final String CUSTOMER = "com.shop.customer.42";

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions() // Folders appear and files are renamed while they are read.
        .untilAsserted(assertion);
  }

  @Test
  void erasedBytesLeaveEveryDiskIncludingThatOfAnOfflineNode(@TempDir Path folder)
      throws IOException {
    try (EventNode a = new EventNode(folder, "a", "").start();
        EventNode b = new EventNode(folder, "b", "").start(a)) {
      a.publish(ORDERS, "before");
      long order = a.publish(PublishRequest.to(ORDERS).withArgs("secret order").withRetain());
      b.publish(PublishRequest.to(CUSTOMER).withArgs("secret address").withRetain());
      a.publish(ORDERS, "after");
      long onlyOnB = b.publish("com.single", "secret without a replica");
      b.publish("com.single", "kept");
      eventually(() -> assertThat(b.files("events")).contains("secret order", "secret address"));
      eventually(() -> assertThat(a.files("events/shop/retained")).contains("secret address"));
      b.stop();

      CommandRun erased = a.run("history erase shop --publication " + order);
      a.done("history erase shop --publication " + onlyOnB);
      a.done("history erase shop --topic " + CUSTOMER);

      assertThat(erased.out()).containsPattern("a +erased +2").containsPattern("b +pending");
      assertThat(erased.err()).contains("node b is unreachable");
      assertThat(a.files("events")).doesNotContain("secret").contains("before");
      assertThat(b.files("events")).contains("secret");

      a.publish(CUSTOMER, "later");
      b.start(a);
      assertThat(b.read("com.single")).containsExactly("kept");
      eventually(() -> assertThat(b.files("events")).doesNotContain("secret").contains("later"));
      assertThat(a.files("events")).doesNotContain("secret");
      assertThat(b.read("com.shop. --match prefix")).containsExactly("before", "after", "later");
      assertThat(b.client().call("starling.topic.get", ORDERS).join().value()).isNull();
      assertThat(subscribe(b)).contains("before", "after").doesNotContain("missed");
    }
  }

  private static String subscribe(EventNode node) {
    String command = "subscribe " + ORDERS + " --after earliest --count 2 --realm shop --url ";
    return Commands.run((command + node.url()).split(" ", -1)).out();
  }

  @Test
  void itCoversInMemoryHistoriesAndReportsBadInput(@TempDir Path folder) throws IOException {
    try (EventNode node = new EventNode(folder, "a", "").start()) {
      node.publish("com.memory", "secret");

      assertThat(node.done("history erase shop --topic com.memory")).containsPattern("erased +1");
      assertThat(node.done("history get shop com.memory")).containsPattern("stored events +0");
      assertThat(node.run("history erase shop --topic com.memory").err())
          .contains("no stored event matched");
      assertThat(node.run("history erase shop").err()).contains("either publication or topic");
      assertThat(node.run("history erase shop --topic com.shop.*").err()).contains("exact topic");
      assertThat(node.files("audit")).contains("history.erase", "topic com.memory");
    }
  }
}
