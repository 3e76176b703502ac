package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.transport.limits.SendLimits;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** Clients of two loops that read little. */
class SlowReceiversTest {

  private static final int ROOM = 1 << 20;

  private final SendBudget budget = new SendBudget(new SendLimits(ROOM), 2 * ROOM);
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final SlowReceivers loop = new SlowReceivers(channel.eventLoop(), budget);
  private final SlowReceivers otherLoop = new SlowReceivers(channel.eventLoop(), budget);
  private final List<Client> ended = new ArrayList<>();

  private final class Client implements SlowReceivers.Receiver {
    private final SlowReceivers home;
    private final int sharedBy;
    private long queued;

    Client(SlowReceivers home, int sharedBy) {
      this.home = home;
      this.sharedBy = sharedBy;
    }

    void queues(long octets) {
      queued = octets;
      home.note(this, octets);
    }

    @Override
    public long queuedBytes() {
      return queued;
    }

    @Override
    public long queuedMemory() {
      return queued / sharedBy;
    }

    @Override
    public void tooSlow() {
      ended.add(this);
      queues(0);
    }
  }

  @Test
  void whoeverHasMostIsEndedFirstAndNoMoreThanNeedBe() {
    Client small = new Client(loop, 1);
    Client large = new Client(loop, 1);
    Client elsewhere = new Client(otherLoop, 1);
    small.queues(ROOM / 4);
    large.queues(ROOM / 2);
    elsewhere.queues(ROOM / 4);
    channel.runPendingTasks();
    assertThat(ended).isEmpty();

    small.queues(ROOM / 4 + 1);
    channel.runPendingTasks();

    assertThat(ended).containsExactly(large);
    assertThat(budget.taken()).isEqualTo(ROOM / 2 + 1);
  }

  @Test
  void clientsOfAnotherLoopAreEndedWhenThatOneHasMore() {
    Client large = new Client(otherLoop, 1);
    Client small = new Client(loop, 1);
    large.queues(ROOM);
    small.queues(ROOM / 16);
    channel.runPendingTasks();

    assertThat(ended).containsExactly(large);
  }

  @Test
  void whatManyWaitForTogetherCountsOnce() {
    for (int i = 0; i < 10; i++) {
      new Client(loop, 10).queues(ROOM / 2);
    }
    channel.runPendingTasks();

    assertThat(ended).isEmpty();
    assertThat(budget.taken()).isCloseTo(ROOM / 2, Offset.offset(10L));
  }

  @Test
  void whoHasCaughtUpUnseenIsNotCounted() {
    Client quick = new Client(loop, 1);
    quick.queues(ROOM);
    quick.queued = 0;
    Client slow = new Client(loop, 1);

    slow.queues(ROOM / 2);
    channel.runPendingTasks();

    assertThat(ended).isEmpty();
    assertThat(budget.taken()).isEqualTo(ROOM / 2);
  }

  @Test
  void aBurstEndsOnlyThoseWhoNeedAnotherLargeCopy() {
    Event small = new Event(1, 1, EventDetails.DEFAULT, Payload.EMPTY);
    Event large =
        new Event(
            1,
            1,
            EventDetails.DEFAULT,
            new ValueCodec(SerializerFormat.CBOR).payload(List.of(new byte[10_000]), Map.of()));
    Client late = new Client(loop, 1);
    Client modest = new Client(loop, 1);
    loop.burst.copied(2 * ROOM);
    assertThat(loop.burst.admits(late, large)).isTrue();

    loop.burst.copied(ROOM);

    assertThat(loop.burst.admits(late, large)).isFalse();
    assertThat(loop.burst.admits(late, small)).as("an event after a missed one").isFalse();
    assertThat(loop.burst.admits(modest, small)).isTrue();
    assertThat(otherLoop.burst.admits(new Client(otherLoop, 1), large)).isTrue();
    channel.runPendingTasks();
    assertThat(ended).containsExactly(late);
    loop.burst.copied(ROOM);
    assertThat(loop.burst.admits(modest, large)).isTrue();
  }

  @Test
  void aBurstRefusesLargeMessagesOfEveryType() {
    String text = "x".repeat(10_000);
    Uri reason = Uri.of("com.example.reason");
    loop.burst.copied(3 * ROOM);

    assertThat(
            List.of(
                new Goodbye(Map.of("message", text), reason),
                new Abort(Map.of("message", text), reason, Payload.EMPTY),
                new Error(MessageType.CALL, 1, ErrorDetails.DEFAULT, reason, Payload.of(text)),
                new Result(1, ResultDetails.DEFAULT, Payload.of(text))))
        .noneMatch(message -> loop.burst.admits(new Client(loop, 1), message));
    assertThat(loop.burst.admits(new Client(loop, 1), new Goodbye(Map.of(), reason))).isTrue();
  }
}
