package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Positions that clients have saved, used after the logs on disk have changed. */
@FullTier
class SavedPositionsTest {

  private static final String TOPIC = "com.shop.orders";
  private static final String WIDE = "{uri: com.shop., match: prefix, durable: true}";
  private static final String NARROW = "{uri: com.shop.orders, durable: true}";

  @TempDir private Path directory;
  private TestNode node;
  private WampClient client;

  private void start(String data, String... histories) throws IOException {
    String realms = "realms: [{uri: shop, security_enabled: false, event_history: %s}]\n";
    node =
        TestNode.start(
            Files.createDirectories(directory.resolve(data)), realms.formatted(List.of(histories)));
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void publish(long from, long to) {
    for (long order = from; order <= to; order++) {
      client.publish(PublishRequest.to(TOPIC).withArgs(order).withAcknowledge()).join();
    }
  }

  /** Returns the position at the end, as get_events reports it. */
  private String readAll(String after) {
    long id = client.subscribe(TOPIC, _ -> {}).join().id();
    CallRequest request =
        CallRequest.to("wamp.subscription.get_events")
            .withArgs(id)
            .withKwargs(Map.of("after_place", after));
    return (String) client.call(request).join().kwargs().get("place");
  }

  private void assertReceives(String after, long from, long to) {
    List<Object> received = new CopyOnWriteArrayList<>();
    node.join("shop", Authentication.anonymous())
        .subscribe(
            SubscribeRequest.to(TOPIC).withAttributes(Map.of("x_after", after)),
            event -> received.add(event.args().getFirst()))
        .join();
    await().until(() -> received.contains(to));
    assertThat(received).isEqualTo(LongStream.rangeClosed(from, to).boxed().toList());
  }

  private void copy(String from, String to) throws IOException {
    Path source = directory.resolve(from);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file :
          files.filter(one -> Files.isRegularFile(one) || Files.isDirectory(one)).toList()) {
        Files.copy(
            file,
            directory.resolve(to).resolve(source.relativize(file)),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  @Test
  void aRestoredDataDirectoryMakesNoReaderSkipNewEvents() throws IOException {
    start("live", WIDE);
    publish(1, 3);
    stop();
    copy("live", "snapshot");
    start("live", WIDE);
    publish(4, 8);
    String afterReading = readAll("earliest");
    String withoutReading = readAll("now");
    stop();

    start("snapshot", WIDE);
    publish(9, 10);
    assertReceives(afterReading, 9, 10);
    publish(11, 15);

    assertReceives(afterReading, 9, 15);
    assertReceives(withoutReading, 9, 15);
  }

  @Test
  void aReaderThatSavedATimeSkipsNothingWhenANarrowerHistoryIsAdded() throws IOException {
    String saved = Instant.now().minusSeconds(60).toString();
    start("live", WIDE);
    publish(1, 3);
    stop();

    start("live", WIDE, NARROW);
    publish(4, 5);

    assertReceives(saved, 1, 5);
  }

  @Test
  void aPositionOutlivesItsHistory() throws IOException {
    start("live", WIDE, NARROW);
    publish(1, 3);
    String saved = readAll("earliest");
    publish(4, 5);
    stop();

    start("live", WIDE);

    assertReceives(saved, 4, 5);
  }
}
