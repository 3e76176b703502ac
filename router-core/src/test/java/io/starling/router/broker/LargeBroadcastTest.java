package io.starling.router.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.simulation.Received;
import io.starling.router.simulation.SimulatedClient;
import io.starling.router.simulation.SimulatedRouter;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broadcast to so many subscribers that it is sent in slices. The test runs each slice. */
class LargeBroadcastTest {

  private static final String ROLES = "\"roles\": {\"subscriber\": {}, \"publisher\": {}}";

  private final SimulatedRouter router =
      SimulatedRouter.of(
          new SimulatedRouter.Settings(
              1,
              true,
              Limits.DEFAULT,
              Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1")))))),
          1);
  private final Queue<LongConsumer> slices = new ArrayDeque<>();
  private final List<Member> all = new ArrayList<>();
  private Member publisher;
  private List<Member> audience;

  /** A client, with the argument of each event and the type of each other message that it got. */
  private final class Member {
    final SimulatedClient client = router.connect(0, SerializerFormat.JSON);
    final List<String> log = new ArrayList<>();
    long subscription;

    Member(String helloDetails) {
      all.add(this);
      client.onReceive(this::receive);
      send("[1, \"realm1\", {" + helloDetails + "}]");
    }

    private void receive(Received received) {
      if (received.message() instanceof Subscribed subscribed) {
        subscription = subscribed.subscription();
      }
      log.add(
          received.message() instanceof Event
              ? (String) received.args().getFirst()
              : received.message().type().name());
    }

    Member subscribe(String topic) {
      send("[32, 1, {}, \"" + topic + "\"]");
      log.clear();
      return this;
    }

    void send(String json) {
      client.sendJson(json);
      router.run();
    }
  }

  @BeforeEach
  void subscribeAll() {
    router.loop(0).loop().onDeferredWork(slices::add);
    publisher = new Member(ROLES);
    audience =
        Stream.generate(() -> new Member(ROLES + ", \"x_resumable\": " + (all.size() % 2 == 0)))
            .limit(Deliveries.PACED_MEMBERS_MIN)
            .toList();
    audience.forEach(member -> member.subscribe("news"));
  }

  @AfterEach
  void close() {
    all.forEach(member -> member.client.lose());
    router.run();
    router.close();
  }

  @Test
  void eachSliceIsShortUnlessItHadToWait() {
    publish("news", "first");
    assertThat(reached()).isZero();

    runSlice();
    assertThat(reached()).isEqualTo(512);

    router.pass(Duration.ofMillis(200));
    runSlice();
    assertThat(reached()).isEqualTo(512 + 2_000);

    runAllSlices();
    assertThat(audience).allMatch(member -> member.log.equals(List.of("first")));
  }

  @Test
  void theNextBroadcastKeepsTheOrderAndBuildsNoBacklog() {
    publish("news", "first");
    runSlice();
    publish("news", "second");

    assertThat(audience).allMatch(member -> member.log.equals(List.of("first")));
    assertThat(slices).hasSize(1);
    runAllSlices();
    assertThat(audience).allMatch(member -> member.log.equals(List.of("first", "second")));
  }

  @Test
  void nothingOvertakesAWaitingEvent() {
    Member addressed = audience.get(0).subscribe("private");
    Member unsubscribing = audience.get(1);
    publish("news", "first");

    publish("private", "second");
    unsubscribing.send("[34, 2, " + unsubscribing.subscription + "]");
    audience.subList(2, 4).forEach(member -> member.send("[6, {}, \"wamp.close.normal\"]"));
    audience.subList(4, 6).forEach(member -> member.send("[2, 1, {}]"));
    Member late = new Member(ROLES).subscribe("news");
    runAllSlices();

    assertThat(addressed.log).containsExactly("first", "second");
    assertThat(unsubscribing.log).containsExactly("first", "UNSUBSCRIBED");
    assertThat(audience.subList(2, 4)).allMatch(it -> it.log.equals(List.of("first", "GOODBYE")));
    assertThat(audience.subList(4, 6)).allMatch(it -> it.log.equals(List.of("first", "ABORT")));
    assertThat(late.log).isEmpty();
  }

  private void publish(String topic, String text) {
    publisher.send("[16, 1, {}, \"%s\", [\"%s\"]]".formatted(topic, text));
  }

  private long reached() {
    return audience.stream().filter(member -> !member.log.isEmpty()).count();
  }

  private void runSlice() {
    slices.remove().accept(router.now());
    router.run();
  }

  private void runAllSlices() {
    while (!slices.isEmpty()) {
      runSlice();
    }
  }
}
