package io.starling.router.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.ValueMemory.Refusal;
import io.starling.router.port.ValueMemory.Share;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValueMemoryTest {

  private static final long MEGABYTE = 1 << 20;

  private final ValueMemory memory = new ValueMemory(new ValueLimits(8 * MEGABYTE, 6 * MEGABYTE));

  @Test
  void oneRequestHasItsLimit() {
    try (Share share = memory.open()) {
      share.accept(5 * MEGABYTE);
      assertThatThrownBy(() -> share.accept(2 * MEGABYTE))
          .isInstanceOfSatisfying(
              Refusal.class,
              full -> {
                assertThat(full.isFull()).isFalse();
                assertThat(full.error()).isEqualTo(WampUris.PAYLOAD_SIZE_EXCEEDED);
              })
          .hasMessageContaining("limits.values-per-request");
    }
    assertThat(memory.taken()).isZero();
    assertThat(memory.refusals()).isEqualTo(1);
  }

  @Test
  void allTogetherHaveTheirsAndSmallOnesGoOn() {
    Share first = memory.open();
    try (Share second = memory.open();
        Share small = memory.open()) {
      first.accept(5 * MEGABYTE);
      second.accept(3 * MEGABYTE);
      assertThatThrownBy(() -> second.accept(MEGABYTE))
          .isInstanceOfSatisfying(Refusal.class, full -> assertThat(full.isFull()).isTrue())
          .hasMessageContaining("limits.values-size");
      for (int i = 0; i < 1_000; i++) {
        small.accept(200);
      }
      first.close();
      second.accept(MEGABYTE);
    }
    assertThat(memory.taken()).isZero();
  }

  @Test
  void theWaitingRequestsOfOneRealmLeaveRoomForOtherRealmsAndAdministrators() {
    Uri flooded = Uri.of("flooded");
    List<Share> waiting = fill(flooded);
    assertThat(memory.taken()).isBetween(6 * MEGABYTE, 7 * MEGABYTE);
    try (Share other = memory.open(Uri.of("other"));
        Share administrator = memory.open()) {
      other.accept(MEGABYTE);
      administrator.accept(MEGABYTE / 4);
      assertThatThrownBy(() -> waiting.getFirst().openSibling().accept(1))
          .isInstanceOf(Refusal.class);
    }
    waiting.forEach(Share::close);
    assertThat(memory.taken()).isZero();
    assertThat(fill(flooded)).hasSameSizeAs(waiting);
  }

  @Test
  void twoRealmsWithWaitingRequestsLeaveRoomForSmallRequestsOfAThird() {
    fill(Uri.of("first"));
    fill(Uri.of("second"));
    long flooded = memory.taken();

    memory.open(Uri.of("third")).accept(MEGABYTE / 4);
    memory.open().accept(MEGABYTE / 4);

    assertThat(memory.taken()).isEqualTo(flooded + MEGABYTE / 2);
  }

  @Test
  void theOnlyRequestOfARealmCanExceedTheRealmsShare() {
    try (Share share = memory.open(Uri.of("shop"))) {
      share.accept(6 * MEGABYTE);
      assertThat(memory.taken()).isEqualTo(6 * MEGABYTE);
    }
  }

  @Test
  void aRealmsAdministrationHasAShareOfItsOwn() {
    Uri shop = Uri.of("shop");
    fill(shop);

    memory.openAdministration(shop).accept(MEGABYTE / 8);
    assertThatThrownBy(
            () -> {
              while (true) {
                memory.openAdministration(shop).accept(MEGABYTE / 8);
              }
            })
        .hasMessageContaining("the realm's share of limits.values-size is used up");
    memory.open(Uri.of("bank")).accept(MEGABYTE / 4);
  }

  /** Opens small requests of a realm until one is refused. */
  private List<Share> fill(Uri realm) {
    List<Share> shares = new ArrayList<>();
    assertThatThrownBy(
            () -> {
              while (true) {
                Share share = memory.open(realm);
                share.accept(MEGABYTE / 8);
                shares.add(share);
              }
            })
        .hasMessageContaining("limits.values-size");
    return shares;
  }

  @Test
  void thousandsOfSmallRequestsWaitAtOnce() {
    List<Share> waiting = Stream.generate(memory::open).limit(5_000).toList();
    waiting.forEach(share -> share.accept(500));
    assertThat(memory.refusals()).isZero();
    waiting.forEach(Share::close);
    assertThat(memory.taken()).isZero();
  }

  @Test
  void whatWasRefusedIsNotTaken() {
    try (Share share = memory.open()) {
      assertThatThrownBy(() -> share.accept(7 * MEGABYTE)).isInstanceOf(Refusal.class);
      share.accept(5 * MEGABYTE);
      assertThat(memory.taken()).isEqualTo(5 * MEGABYTE);
    }
  }
}
