package io.starling.presence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.presence.state.PeerMessage.Ack;
import io.starling.presence.state.PeerMessage.Changes;
import io.starling.presence.state.PeerMessage.Hello;
import io.starling.presence.state.PeerMessage.Resend;
import io.starling.router.port.MemoryBudget;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrackerTest {

  private static final Uri SHOP = Uri.of("com.shop");
  private static final RoomId LOBBY = room("lobby");
  private static final PresenceSettings SETTINGS =
      new PresenceSettings(1024, 2, 3, 10_000, Duration.ofMillis(100));

  private MemoryBudget budget = new MemoryBudget(64 << 20, 1 << 20);
  private Tracker tracker = new Tracker(SETTINGS, budget);
  private long now;

  private static final class RecordingLink implements Link {
    final List<PeerMessage> sent = new ArrayList<>();
    private final String node;

    RecordingLink() {
      this("b");
    }

    RecordingLink(String node) {
      this.node = node;
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public void send(PeerMessage message) {
      sent.add(message);
    }
  }

  @Test
  void closingOneOfThreeTabsIsNotALeave() {
    IntStream.rangeClosed(1, 3).forEach(tab -> join(tab, "alice", 0));
    assertThat(summary()).containsExactly("joined [alice] updated [] left []");

    leave(2);
    assertThat(summary()).containsExactly("joined [] updated [alice] left []");

    leave(1);
    leave(3);
    assertThat(summary()).containsExactly("joined [] updated [] left [alice]");
  }

  /** supabase/realtime-js#244 */
  @Test
  void anUpdateIsNeitherALeaveNorAJoin() {
    join(1, "alice", 0);
    run();

    IntStream.rangeClosed(1, 50).forEach(state -> join(1, "alice", state));

    assertThat(run())
        .singleElement()
        .satisfies(
            batch -> {
              assertThat(batch.updated().getFirst().sessions().getFirst().state())
                  .containsExactly(50);
              assertThat(batch.changes()).isOne();
            });
  }

  /** ably/ably-go#164 */
  @Test
  void theLateEndOfAnOldSessionDoesNotHideTheNewOne() {
    join(1, "alice", 0);
    run();
    join(2, "alice", 0);
    run();

    leave(1);

    assertThat(summary()).containsExactly("joined [] updated [alice] left []");
  }

  @Test
  void changesThatCancelOutAreInNoEventAndNoSnapshot() {
    join(1, "alice", 0);
    run();

    join(1, "alice", 1);
    join(2, "bob", 0);
    assertThat(names()).containsExactly("alice");
    join(1, "alice", 0);
    leave(2);

    assertThat(run()).isEmpty();
  }

  @Test
  void aRoomWaitsUntilItsLastBatchIsDelivered() {
    join(1, "alice", 0);
    assertThat(tracker.poll(now += Duration.ofSeconds(1).toNanos())).hasSize(1);

    join(2, "bob", 0);
    assertThat(tracker.poll(now += Duration.ofSeconds(1).toNanos())).isEmpty();

    tracker.delivered(LOBBY, now);
    assertThat(summary()).containsExactly("joined [bob] updated [] left []");
  }

  @Test
  void tenThousandReconnectsTakeAFewDozenEvents() {
    for (int user = 0; user < 10_000; user++) {
      assertThat(join(user, "user" + user, 0)).isNull();
    }
    run();

    int events = 0;
    for (int user = 0; user < 10_000; user++) {
      leave(user);
      join(20_000 + user, "user" + user, 0);
      for (Batch batch : tracker.poll(now += Duration.ofMillis(1).toNanos())) {
        tracker.delivered(batch.room(), now);
        events++;
      }
    }

    assertThat(events + run().size()).isBetween(10, 30);
  }

  @Test
  void eachLimitRefusesOnlyNewMembers() {
    tracker = new Tracker(new PresenceSettings(1024, 2, 2, 3, Duration.ofMillis(100)), budget);
    join(1, "alice", 0);
    join(2, "alice", 0);
    assertThat(join(3, "alice", 0)).isEqualTo(Limit.SESSIONS_PER_USER);
    join(4, "bob", 0);
    assertThat(join(5, "carol", 0)).isEqualTo(Limit.ROOM_SIZE);
    assertThat(tracker.join(member(room("second"), 1, "alice", 0), now)).isNull();
    assertThat(tracker.join(member(room("third"), 1, "alice", 0), now))
        .isEqualTo(Limit.ROOMS_PER_SESSION);

    assertThat(join(1, "alice", 1)).isNull();
    assertThat(tracker.members()).containsEntry(SHOP, 4);
  }

  @Test
  void aRealmThatUsesUpItsMemoryLeavesRoomForAnother() {
    useBudget(100_000);
    int members = 0;
    while (join(members, "user" + members, 0) == null) {
      members++;
    }

    assertThat(join(members, "late", 0)).isEqualTo(Limit.MEMORY);
    RoomId elsewhere = new RoomId(Uri.of("com.other"), LOBBY.topic());
    assertThat(tracker.join(member(elsewhere, 9_999, "olga", 0), now)).isNull();

    IntStream.range(0, members).forEach(this::leave);
    tracker.leave(new MemberId(elsewhere, 9_999), now);
    run();
    assertThat(budget.used()).isZero();
    assertThat(tracker.members()).isEmpty();
  }

  @Test
  void aUserWhoFillsTheRealmsMemoryLeavesRoomForOthers() {
    useBudget(1_000_000);
    int session = 0;
    while (tracker.join(member(room("r" + session), session, "greedy", 0), now) == null) {
      session++;
    }
    long full = budget.used();

    int others = 0;
    while (join(++session, "user" + session, 0) == null) {
      others++;
    }

    assertThat(others).isGreaterThan(50);
    assertThat(budget.used()).isLessThan(full * 5 / 4);
    assertThat(join(session, "greedy", 0)).isEqualTo(Limit.MEMORY);
  }

  @Test
  void aNewRealmDoesNotSeeTheMembersOfADeletedOne() {
    join(1, "alice", 0);
    run();

    RoomId successor = new RoomId(Uri.of("com.shop#1"), LOBBY.topic());
    assertThat(tracker.page(successor, null, 1_000, now).users()).isEmpty();
  }

  @Test
  void aNodeThatNeverAnswersGetsNoMembers() {
    RecordingLink silent = new RecordingLink();
    tracker.linked(silent);
    join(1, "alice", 0);
    run();

    assertThat(silent.sent).containsExactly(new Hello());
  }

  @Test
  void aNewLinkReplacesOneWhoseLossIsReportedLate() {
    RecordingLink old = new RecordingLink();
    Changes alice = new Changes(List.of(member(LOBBY, 1, "alice", 0)), List.of(), true);
    tracker.received(old, alice, now);
    run();

    tracker.received(new RecordingLink(), alice, now);
    assertThat(run()).isEmpty();
    tracker.lost(old, now);

    assertThat(run()).isEmpty();
    assertThat(names()).containsExactly("alice");
  }

  @Test
  void aStalledNodeGetsOnlyTheNetChange() {
    RecordingLink link = new RecordingLink();
    Member alice = new Member(new MemberId(LOBBY, 1), "alice", null, new byte[16 << 10]);
    tracker.join(alice, now);
    tracker.received(link, new Hello(), now);
    leave(1);
    for (int session = 2; session < 1_000; session++) {
      join(session, "bob", 0);
      run();
      leave(session);
    }
    join(1_000, "carol", 7);

    tracker.received(link, new Ack(1), now);
    run();

    assertThat(link.sent)
        .containsExactly(
            new Changes(List.of(alice), List.of(), true),
            new Changes(
                List.of(member(LOBBY, 1_000, "carol", 7)), List.of(new MemberId(LOBBY, 1)), false));
  }

  @Test
  void oneAcknowledgementCoversAllMessagesUpToTheOneThatAsksForIt() {
    RecordingLink link = linkTo(1);

    for (int i = 1; i <= 10; i++) {
      tracker.received(link, new Changes(List.of(), List.of(), i % 4 == 0), now);
    }

    assertThat(link.sent).containsExactly(new Ack(4), new Ack(4));
  }

  @Test
  void aFullWindowWaitsUntilAllItsMessagesAreAcknowledged() {
    RecordingLink link = linkTo(1);
    for (int session = 0; session < 500; session++) {
      join(session, "user" + session, 0);
      run();
    }
    int messages = link.sent.size();
    assertThat(messages).isBetween(50, 150);

    for (int i = 0; i < messages; i++) {
      tracker.received(link, new Ack(1), now); // The first one is for the empty snapshot.
      run();
    }
    assertThat(link.sent).hasSize(messages);

    tracker.received(link, new Ack(1), now);
    run();
    assertThat(link.sent).hasSize(messages + 1);
  }

  @Test
  void aLargeClusterGetsASteadyStreamOfChangesInFewMessages() {
    RecordingLink link = linkTo(15);

    joinEvery10Millis(FeedPace.BURST);
    assertThat(link.sent).hasSize(FeedPace.BURST);
    run();
    now += Duration.ofSeconds(1).toNanos();
    link.sent.clear();

    joinEvery10Millis(80);
    run();
    assertThat(link.sent).hasSize(FeedPace.BURST + 4);
    assertThat(link.sent.stream().mapToInt(it -> ((Changes) it).present().size()).sum())
        .isEqualTo(80);
  }

  @Test
  void aSmallClusterGetsEachChangeWithTheNextPoll() {
    RecordingLink link = linkTo(3);

    joinEvery10Millis(80);

    assertThat(link.sent).hasSize(80);
  }

  /** Returns the first of some new links. */
  private RecordingLink linkTo(int nodes) {
    List<RecordingLink> links =
        IntStream.range(0, nodes).mapToObj(i -> new RecordingLink("node" + i)).toList();
    links.forEach(link -> tracker.received(link, new Hello(), now));
    links.getFirst().sent.clear();
    return links.getFirst();
  }

  private void joinEvery10Millis(int members) {
    for (int i = 0; i < members; i++) {
      join(now, "user" + i, 0);
      tracker.poll(now += Duration.ofMillis(10).toNanos()).forEach(this::deliver);
    }
  }

  private void deliver(Batch batch) {
    tracker.delivered(batch.room(), now);
  }

  @Test
  void aNodeWithTooLittleMemorySkipsMembersAndAsksAgain() {
    useBudget(100_000);
    RecordingLink link = new RecordingLink();
    List<Member> many =
        IntStream.range(0, 200).mapToObj(i -> member(LOBBY, i, "user" + i, 0)).toList();

    tracker.received(link, new Changes(many, List.of(), true), now);

    assertThat(budget.used()).isLessThanOrEqualTo(50_000);
    assertThat(tracker.incompleteNodes(now)).containsExactly("b");
    run();
    assertThat(tracker.skipped() + names().size()).isEqualTo(200);
    assertThat(link.sent).endsWith(new Resend());

    List<MemberId> gone = many.subList(0, 100).stream().map(Member::id).toList();
    tracker.received(link, new Changes(many.subList(100, 200), gone, true), now);
    run();
    assertThat(names()).hasSize(100);
    assertThat(tracker.incompleteNodes(now + Replica.RETRY_NANOS)).isEmpty();
  }

  private void useBudget(long bytes) {
    budget = new MemoryBudget(bytes, bytes);
    tracker = new Tracker(SETTINGS, budget);
  }

  private static RoomId room(String topic) {
    return new RoomId(SHOP, Uri.of(topic));
  }

  private static Member member(RoomId room, long session, String user, int state) {
    return new Member(new MemberId(room, session), user, null, new byte[] {(byte) state});
  }

  private Limit join(long session, String user, int state) {
    return tracker.join(member(LOBBY, session, user, state), now);
  }

  private void leave(long session) {
    tracker.leave(new MemberId(LOBBY, session), now);
  }

  private List<Batch> run() {
    List<Batch> all = new ArrayList<>();
    while (tracker.nextPoll() != Tracker.NEVER) {
      for (Batch batch : tracker.poll(now += Duration.ofMillis(10).toNanos())) {
        all.add(batch);
        tracker.delivered(batch.room(), now);
      }
    }
    return all;
  }

  private List<String> summary() {
    return run().stream()
        .map(
            batch ->
                "joined %s updated %s left %s"
                    .formatted(names(batch.joined()), names(batch.updated()), batch.left()))
        .toList();
  }

  private List<String> names() {
    return names(tracker.page(LOBBY, null, 1 << 20, now).users());
  }

  private static List<String> names(List<User> users) {
    return users.stream().map(User::name).toList();
  }
}
