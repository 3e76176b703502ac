package io.starling.router.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.simulation.SimulatedClient;
import io.starling.router.simulation.SimulatedRouter;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LocalFanOutTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final Uri TOPIC = Uri.of("starling.news");
  private static final Duration TWO_TICKS = Duration.ofMillis(20);

  /** A slice holds four events of this size. */
  private static final int LARGE = 1 << 20;

  private final SimulatedRouter router =
      SimulatedRouter.of(
          new SimulatedRouter.Settings(
              2,
              true,
              Limits.DEFAULT,
              Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))))),
          1);
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<SimulatedClient> reached = new ArrayList<>();
  private int completions;

  @AfterEach
  void close() {
    clients.forEach(SimulatedClient::lose);
    router.run();
    router.close();
  }

  @Test
  void onlyExactSubscribersGetTheEvent() {
    SimulatedClient first = subscriber(0, "{}", TOPIC.text());
    SimulatedClient second = subscriber(1, "{}", TOPIC.text());
    subscriber(0, "{\"match\": \"prefix\"}", "starling.");

    publish(REALM, 1);

    assertThat(reached).containsExactlyInAnyOrder(first, second);
    assertThat(completions).isOne();
  }

  @Test
  void anotherIncarnationOfTheRealmGetsNothing() {
    subscribers(1);

    publish(Uri.of("realm1#1"), 1);

    assertThat(reached).isEmpty();
    assertThat(completions).isOne();
  }

  @Test
  void aSlowSubscriberIsClosedInsteadOfMissingAnEvent() {
    List<SimulatedClient> all = subscribers(2);
    all.get(0).queuedBytes(Limits.DEFAULT.outboundSoft() + 1);
    all.get(1).queuedBytes(Limits.DEFAULT.outboundHard() + 1);

    publish(REALM, 1);

    assertThat(reached).contains(all.get(0));
    assertThat(all.get(0).closed()).isNull();
    assertThat(all.get(1).closed()).isNotNull();
  }

  @Test
  void aLargeFanOutIsSlicedAndSkipsSubscribersThatLeft() {
    List<SimulatedClient> all = subscribers(6);

    publish(REALM, LARGE);
    assertThat(reached).isEqualTo(all.subList(0, 4));
    assertThat(completions).isZero();

    all.get(4).lose();
    router.run();
    router.after(TWO_TICKS);
    assertThat(reached).hasSize(5).endsWith(all.get(5));
    assertThat(completions).isOne();
  }

  @Test
  void oneStalledSubscriberDelaysNoOther() {
    subscribers(6).getFirst().queuedBytes(LARGE);

    publish(REALM, LARGE);
    router.after(TWO_TICKS);

    assertThat(reached).hasSize(6);
  }

  @Test
  void aCongestedNetworkSlowsTheFanOutDown() {
    List<SimulatedClient> all = subscribers(10);
    all.forEach(client -> client.queuedBytes(LARGE));

    publish(REALM, LARGE);
    router.after(TWO_TICKS);
    assertThat(reached).hasSize(4);

    all.subList(0, 4).forEach(client -> client.queuedBytes(0));
    router.after(TWO_TICKS);
    assertThat(reached).hasSize(8);

    router.after(Duration.ofMillis(300));
    assertThat(reached).as("after the longest wait").hasSize(10);
    assertThat(completions).isOne();
  }

  private List<SimulatedClient> subscribers(int count) {
    return Stream.generate(() -> subscriber(0, "{}", TOPIC.text())).limit(count).toList();
  }

  private SimulatedClient subscriber(int loop, String options, String topic) {
    SimulatedClient client = router.connect(loop, SerializerFormat.JSON);
    clients.add(client);
    client.onReceive(
        received -> {
          if (received.message() instanceof Event) {
            reached.add(client);
          }
        });
    client.sendJson("[1, \"realm1\", {\"roles\": {\"subscriber\": {}}}]");
    router.run();
    client.sendJson("[32, 1, %s, \"%s\"]".formatted(options, topic));
    router.run();
    return client;
  }

  private void publish(Uri realm, int size) {
    ValueCodec json = new ValueCodec(SerializerFormat.JSON);
    router
        .router()
        .client()
        .publishLocally(
            realm, TOPIC, () -> json.argument(json.write("x".repeat(size))), () -> completions++);
    router.run();
  }
}
