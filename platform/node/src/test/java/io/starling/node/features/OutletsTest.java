package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutletsTest {
  private static final Uri REALM = Uri.of("com.shop");
  private static final Uri TOPIC = Uri.of("com.shop.sold");
  private static final Outlet.Outgoing EVENT =
      new Outlet.Outgoing(REALM, TOPIC, 1, 2, Payload.EMPTY, Told.NOTHING, true);

  private final List<@Nullable Failure> answers = new ArrayList<>();

  @Test
  void oneOutletStaysAsItIs() {
    Recorder only = new Recorder(TOPIC, Taken.AT_ONCE);

    assertThat(Outlets.of(List.of(Outlet.NONE, only))).isSameAs(only);
    assertThat(Outlets.of(List.of(Outlet.NONE))).isSameAs(Outlet.NONE);
  }

  @Test
  void anEventGoesToThoseThatWantIt() {
    Recorder other = new Recorder(Uri.of("com.shop.bought"), Taken.AT_ONCE);
    Recorder one = new Recorder(TOPIC, Taken.AT_ONCE);
    Outlet both = Outlets.of(List.of(other, one));

    assertThat(both.wants(REALM, TOPIC)).isTrue();
    assertThat(both.wants(REALM, Uri.of("com.shop.closed"))).isFalse();
    assertThat(both.take(EVENT, answers::add)).isEqualTo(Taken.AT_ONCE);
    assertThat(other.taken).isEmpty();
    assertThat(one.taken).hasSize(1);
    assertThat(answers).isEmpty();
  }

  @Test
  void thePublisherIsAnsweredWhenAllHaveConfirmed() {
    Recorder first = new Recorder(TOPIC, Taken.LATER);
    Recorder second = new Recorder(TOPIC, Taken.LATER);
    Failure failure = new Failure(Uri.of("com.shop.error"), "the disk is full");

    Taken taken = Outlets.of(List.of(first, second)).take(EVENT, answers::add);

    assertThat(taken).isEqualTo(Taken.LATER);
    second.taken.getFirst().accept(failure);
    assertThat(answers).isEmpty();
    first.taken.getFirst().accept(null);
    assertThat(answers).containsExactly(failure);
  }

  @Test
  void failureThatNeedsARetryIsNotHiddenByAnother() {
    Recorder first = new Recorder(TOPIC, Taken.LATER);
    Recorder second = new Recorder(TOPIC, Taken.LATER);
    Failure retryable = new Failure(WampUris.UNAVAILABLE, "not stored");
    Outlets.of(List.of(first, second)).take(EVENT, answers::add);

    first.taken.getFirst().accept(new Failure(Uri.of("starling.error.deferred"), "stored later"));
    second.taken.getFirst().accept(retryable);

    assertThat(answers).containsExactly(retryable);
  }

  @Test
  void oneWithoutRoomRefusesThePublication() {
    Recorder first = new Recorder(TOPIC, Taken.LATER);

    Taken taken =
        Outlets.of(List.of(first, new Recorder(TOPIC, Taken.REFUSED))).take(EVENT, answers::add);

    assertThat(taken).isEqualTo(Taken.REFUSED);
    first.taken.getFirst().accept(null);
    assertThat(answers).isEmpty();
  }

  private static final class Recorder implements Outlet {
    private final Uri topic;
    private final Taken answer;
    private final List<Consumer<@Nullable Failure>> taken = new ArrayList<>();

    Recorder(Uri topic, Taken answer) {
      this.topic = topic;
      this.answer = answer;
    }

    @Override
    public boolean wants(Uri realm, Uri asked) {
      return asked.equals(topic);
    }

    @Override
    public Taken take(Outgoing event, Consumer<@Nullable Failure> then) {
      taken.add(then);
      return answer;
    }
  }
}
