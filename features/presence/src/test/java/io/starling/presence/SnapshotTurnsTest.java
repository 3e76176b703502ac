package io.starling.presence;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.presence.state.Member;
import io.starling.presence.state.MemberId;
import io.starling.presence.state.PresenceSettings;
import io.starling.presence.state.RoomId;
import io.starling.presence.state.Tracker;
import io.starling.router.port.Authorizer;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An event loop encodes responses in order, so one realm must not queue many large pages there. */
class SnapshotTurnsTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final Uri BANK = Uri.of("bank");

  private final Tracker tracker =
      new Tracker(
          new PresenceSettings(1024, 2, 3, 10_000, Duration.ofMillis(100)),
          new MemoryBudget(64 << 20, 1 << 20));
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Get> mailbox = new ArrayDeque<>();
  private final PresenceProcedures procedures =
      new PresenceProcedures(new TrackerHost(tracker), 1024, tasks::add);

  @BeforeEach
  void fillRooms() {
    long session = 0;
    for (Uri realm : List.of(SHOP, BANK)) {
      for (int i = 0; i < 100; i++) {
        MemberId id = new MemberId(new RoomId(realm, Uri.of("hall")), ++session);
        tracker.join(new Member(id, "user" + i, null, new byte[200]), 0);
      }
    }
    assertThat(tracker.poll(Duration.ofMinutes(1).toNanos())).hasSize(2);
  }

  @Test
  void anotherRealmsPageWaitsForOnlyOnePageOfAFlood() {
    List<Get> flood = Stream.generate(() -> get(SHOP, "hall")).limit(500).toList();
    Get other = get(BANK, "hall");

    assertThat(mailbox.size()).isEqualTo(2);
    assertThat(mailbox).containsExactly(flood.getFirst(), other);
    for (Get next : flood) {
      assertThat(mailbox).filteredOn(it -> it.realm().equals(SHOP)).containsExactly(next);
      end(next);
      runTasks();
    }
  }

  @Test
  void usersOfARealmTakeTurns() {
    List<Get> flood = Stream.generate(() -> get(SHOP, "hall")).limit(500).toList();
    Get other = get(SHOP, "hall", "bob");

    for (Get earlier : flood.subList(0, 2)) {
      end(earlier);
      runTasks();
    }

    assertThat(mailbox).containsExactly(other);
  }

  @Test
  void aSmallPageDoesNotWait() {
    get(SHOP, "hall");
    get(SHOP, "hall");

    assertThat(mailbox).contains(get(SHOP, "closet"));
  }

  @Test
  void callsThatHaveEndedGetNoPageAndBlockNoLaterCall() {
    Stream.generate(() -> get(SHOP, "hall")).limit(10).toList().forEach(this::end);
    Get later = get(SHOP, "hall");
    runTasks();
    assertThat(mailbox).containsExactly(later);

    end(later);
    runTasks();
    assertThat(mailbox).containsExactly(get(SHOP, "hall"));
  }

  private Get get(Uri realm, String room) {
    return get(realm, room, "ann");
  }

  private Get get(Uri realm, String room, String user) {
    Get call = new Get(realm, room, user);
    procedures.find(realm, call.procedure()).handle(call);
    return call;
  }

  private void end(Get call) {
    mailbox.remove(call);
    call.onEnd.run();
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private final class Get implements ServiceCall {
    private final Uri realm;
    private final String room;
    private final String user;
    private Runnable onEnd = () -> {};

    Get(Uri realm, String room, String user) {
      this.user = user;
      this.realm = realm;
      this.room = room;
    }

    @Override
    public Uri realm() {
      return realm;
    }

    @Override
    public Uri refusal(Authorizer.Action action, Uri uri) {
      return null;
    }

    @Override
    public Uri procedure() {
      return Uri.of("starling.presence.get");
    }

    @Override
    public long session() {
      return 1;
    }

    @Override
    public Principal principal() {
      return new Principal(
          user, "user", "anonymous", "test", Map.of(), Principal.Rights.ANONYMOUS, null);
    }

    @Override
    public Origin origin() {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<Object> args() {
      return List.of(room);
    }

    @Override
    public Map<String, Object> kwargs() {
      return Map.of();
    }

    @Override
    public void onEnd(Runnable action) {
      onEnd = action;
    }

    @Override
    public void result(List<?> args, Map<String, ?> kwargs) {
      mailbox.add(this);
    }

    @Override
    public void error(Uri error, List<?> args, Map<String, ?> kwargs) {
      throw new AssertionError(error + " " + args);
    }
  }
}
