package io.starling.router.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import io.starling.router.port.Limits;
import io.starling.router.simulation.SimulatedClient;
import io.starling.testing.Seeds;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Rooms that share a durable history. No time passes after an event, so no sweep can deliver it.
 */
class BusyRoomsTest {

  private static final Pattern EVENT = Pattern.compile("\"x_place\":\"([^\"]*)\"},\\[(\\d+)\\]");

  private final Scenario scenario = new Scenario(Topology.THREE_NODES_ENCODED, Limits.DEFAULT);
  private final List<TestHistories> histories;

  BusyRoomsTest() {
    scenario.put(FollowScenarioTest.DURABLE);
    histories = TestHistories.of(scenario);
  }

  @AfterEach
  void close() {
    scenario.close();
  }

  private final class Client {
    private final SimulatedClient link;
    private final List<Integer> events = new ArrayList<>();
    private Place position = Place.START;
    private int requests;

    Client(int node) {
      link = scenario.cluster().connect(node, SerializerFormat.JSON);
      link.onFrame(frame -> received(frame.toString(UTF_8)));
      link.sendJson("[1,\"durable\",{\"roles\":{\"publisher\":{},\"subscriber\":{}}}]");
      scenario.cluster().run();
    }

    private void received(String message) {
      Matcher event = EVENT.matcher(message);
      if (event.find()) {
        position = Place.of(event.group(1));
        events.add(Integer.valueOf(event.group(2)));
      }
    }

    Client follow(int room, String after) {
      link.sendJson(
          "[32,%d,{\"x_after\":\"%s\"},\"com.room%d\"]".formatted(++requests, after, room));
      return this;
    }

    void publish(int room, int number) {
      link.sendJson("[16,%d,{},\"com.room%d\",[%d]]".formatted(++requests, room, number));
    }
  }

  private List<Client> joinMinutesApart(int members, int rooms) {
    List<Client> joined = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      joined.add(new Client(0).follow(i % rooms, "now"));
      scenario.cluster().run();
      scenario.cluster().after(Duration.ofMinutes(1));
    }
    return joined;
  }

  @Test
  void eventIsReadOnceForMembersWhoJoinedAtDifferentTimes() {
    List<Client> members = joinMinutesApart(10, 1);
    int before = histories.get(1).parts();

    new Client(1).publish(0, 7);
    scenario.cluster().run();

    assertThat(members).allSatisfy(member -> assertThat(member.events).containsExactly(7));
    assertThat(members).extracting(member -> member.position.since()).doesNotHaveDuplicates();
    assertThat(histories.get(1).parts() - before).isOne();
  }

  @Test
  void memberOfAQuietRoomCostsNothingWhileOtherRoomsAreBusy() {
    Client quiet = new Client(0).follow(0, "earliest");
    Client busy = new Client(0).follow(1, "earliest");
    Client publisher = new Client(1);
    long before = quiet.link.queueChecks();

    publisher.publish(0, 0);
    IntStream.range(0, 300).forEach(number -> publisher.publish(1, number));
    scenario.cluster().run();

    assertThat(quiet.events).hasSize(1);
    assertThat(busy.events).hasSize(300);
    assertThat(quiet.link.queueChecks() - before).isLessThan(5);
  }

  @Test
  void eventsThatArriveDuringReadsAreDeliveredOnceAndInOrder() {
    Seeds.check(this::publishDuringReads);
  }

  private void publishDuringReads(RandomGenerator random) {
    int rooms = 4;
    List<Client> members = joinMinutesApart(3 * rooms, rooms);
    List<Client> publishers =
        IntStream.range(0, rooms).mapToObj(room -> new Client(room % 3)).toList();
    int[] published = new int[rooms];
    for (int burst = 0; burst < 200; burst++) {
      for (int left = random.nextInt(12); left > 0; left--) {
        int room = random.nextInt(rooms);
        publishers.get(room).publish(room, published[room]++);
        IntStream.range(0, random.nextInt(8)).forEach(_ -> scenario.cluster().step());
      }
      scenario.cluster().run();
      for (int i = 0; i < members.size(); i++) {
        assertThat(members.get(i).events)
            .isEqualTo(IntStream.range(0, published[i % rooms]).boxed().toList());
      }
    }
  }
}
