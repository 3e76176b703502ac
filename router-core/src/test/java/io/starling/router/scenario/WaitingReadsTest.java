package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.scenario.PushedRooms.Client;
import io.starling.router.simulation.SimulatedClient;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Followers of one loop whose node has memory for only one page at a time. */
class WaitingReadsTest {

  private static final int ROOMS = 20;

  private final PushedRooms rooms = new PushedRooms();
  private final Client publisher = rooms.new Client(0);
  private final MemoryBudget budget = rooms.scenario.values().budget();
  private final MemoryAccount memory = budget.account(Uri.of("durable"), MemoryHolder.FOLLOWERS);

  @AfterEach
  void close() {
    rooms.close();
  }

  @Test
  void readsForRestingFollowersDoNotPileUpWhileOtherReadsPassThem() {
    rooms.histories.getFirst().setPageSize(100);
    List<Client> resting = IntStream.rangeClosed(0, ROOMS).mapToObj(this::member).toList();
    publish(ROOMS);
    Place first = resting.getLast().position();
    long limit = budget.limit(MemoryHolder.FOLLOWERS);
    long page = Math.min(Limits.DEFAULT.outboundSoft(), memory.itemLimit());
    try (Reservation taken = memory.open()) {
      taken.resize(limit);
      // The start times keep the visitors from sharing a read. A pause precedes each one's turn.
      List<CompletableFuture<Reservation>> pauses = new ArrayList<>();
      List<SimulatedClient> visitors = new ArrayList<>();
      for (int number = 0; number < ROOMS; number++) {
        pauses.add(memory.reserveWhenFree("pause" + number, page));
        visitors.add(visitor(first.withSince(1 + number)));
      }
      CompletableFuture<Reservation> lastPause = memory.reserveWhenFree("last pause", page);
      taken.resize(limit - page * 3 / 2);

      for (int room = 0; room < ROOMS; room++) {
        publish(room);
        pauses.get(room).resultNow().close();
        rooms.settle();
        visitors.get(room).lose();
      }

      assertThat(waitingReads())
          .as("one for each woken follower, and one for all others")
          .isEqualTo(ROOMS + 1);
      lastPause.resultNow().close();
    }
    rooms.settle();
    assertThat(resting).allSatisfy(member -> assertThat(member.events).hasSize(1));
  }

  private Client member(int room) {
    return rooms.new Client(0).follow(room);
  }

  /** Returns a new user who follows all rooms. */
  private SimulatedClient visitor(Place after) {
    SimulatedClient link = rooms.new Client(0).link;
    link.sendJson(
        "[32,1,{\"x_after\":\"%s\",\"match\":\"prefix\"},\"com.\"]".formatted(after.text()));
    rooms.settle();
    return link;
  }

  private void publish(int room) {
    publisher.publish(room, 0);
    rooms.settle();
  }

  private int waitingReads() {
    return budget.usage().stream().mapToInt(MemoryBudget.Usage::waiting).sum();
  }
}
