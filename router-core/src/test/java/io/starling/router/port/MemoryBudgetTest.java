package io.starling.router.port;

import static io.starling.router.port.MemoryHolder.BRIDGES;
import static io.starling.router.port.MemoryHolder.CONSUMERS;
import static io.starling.router.port.MemoryHolder.DEDUPLICATION_IDS;
import static io.starling.router.port.MemoryHolder.HISTORIES;
import static io.starling.router.port.MemoryHolder.HISTORY_READS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.MemoryBudget.Usage;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

  private static final long MIB = 1 << 20;
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri BANK = Uri.of("com.bank");

  private final MemoryBudget budget = new MemoryBudget(64 * MIB, 8 * MIB);
  private final MemoryAccount consumers = budget.account(SHOP, CONSUMERS);

  private Reservation takeAll(Uri realm, MemoryHolder holder) {
    Reservation all = budget.account(realm, holder).open();
    for (long size = 1024; all.tryResize(size); ) {
      size += 1024;
    }
    return all;
  }

  @Test
  void aUserLeavesAThirdOfAnAccountToOthers() {
    long ofEve = fill("eve");
    long ofBob = fill("bob");

    assertThat(ofBob).isBetween(ofEve / 4, ofEve / 2);
    assertThat(fill("eve")).isZero();
    consumers.of("eve").letGo(ofEve);
    consumers.of("bob").letGo(ofBob);
    assertThat(budget.used()).isZero();
  }

  private long fill(String user) {
    long bytes = 0;
    while (consumers.of(user).keep(1024)) {
      bytes += 1024;
    }
    return bytes;
  }

  @Test
  void aGreedyRealmLeavesHalfToOthers() {
    for (MemoryHolder holder : MemoryHolder.values()) {
      takeAll(SHOP, holder);
    }
    assertThat(budget.used()).isBetween(32 * MIB, 33 * MIB);
    assertThat(takeAll(BANK, CONSUMERS).bytes()).isGreaterThan(11 * MIB);
  }

  @Test
  void returningBacklogsLeaveAQuarterOfTheShareToRequests() {
    takeAll(SHOP, MemoryHolder.BACKLOGS);
    takeAll(SHOP, MemoryHolder.FOLLOWERS);
    takeAll(SHOP, MemoryHolder.DELIVERIES);
    budget.account(SHOP, MemoryHolder.REQUESTS).reserve(1024);

    assertThat(takeAll(SHOP, MemoryHolder.REQUESTS).bytes()).isGreaterThan(7 * MIB);
  }

  @Test
  void manyGreedyRealmsStayWithinTheTotal() {
    IntStream.range(0, 100).forEach(i -> takeAll(Uri.of("realm" + i), CONSUMERS));
    assertThat(budget.used()).isLessThan(budget.size());
  }

  @Test
  void longLivedHoldersDoNotStallReadsInTheirRealm() {
    takeAll(SHOP, HISTORIES);
    takeAll(SHOP, DEDUPLICATION_IDS);
    takeAll(SHOP, CONSUMERS);
    assertThat(budget.account(SHOP, HISTORY_READS).reserveWhenFree(8 * MIB)).isCompleted();
  }

  @Test
  void longLivedHoldersOfAllRealmsLeaveAQuarterFree() {
    for (int i = 0; i < 100; i++) {
      takeAll(Uri.of("realm" + i), HISTORIES);
      takeAll(Uri.of("realm" + i), DEDUPLICATION_IDS);
    }
    assertThat(budget.used()).isLessThanOrEqualTo(48 * MIB);
    assertThat(consumers.reserveWhenFree(8 * MIB)).isCompleted();
  }

  @Test
  void aRefusalSaysWhetherARetryCanSucceed() {
    takeAll(SHOP, CONSUMERS);
    long before = budget.refusals(CONSUMERS);
    assertThatThrownBy(() -> consumers.reserve(MIB))
        .hasMessageContaining("limits.memory-budget")
        .isInstanceOfSatisfying(
            MemoryRefusal.class, e -> assertThat(e.error()).isEqualTo(WampUris.UNAVAILABLE));
    assertThatThrownBy(() -> consumers.reserve(9 * MIB))
        .hasMessageContaining("limits.values-per-request")
        .isInstanceOfSatisfying(MemoryRefusal.class, e -> assertThat(e.isFull()).isFalse());
    assertThat(consumers.reserveWhenFree(9 * MIB)).isCompletedExceptionally();
    assertThat(budget.refusals(CONSUMERS)).isEqualTo(before + 3);
  }

  @Test
  void parsingUsesTheReservedBytesAndThenGrowsUpToTheItemLimit() {
    try (Reservation memory = consumers.reserve(MIB)) {
      memory.accept(MIB);
      assertThat(budget.used()).isEqualTo(MIB);
      memory.accept(7 * MIB);
      assertThat(budget.used()).isEqualTo(8 * MIB);
      assertThatThrownBy(() -> memory.accept(1))
          .isInstanceOfSatisfying(MemoryRefusal.class, e -> assertThat(e.isFull()).isFalse());
    }
    assertThat(budget.usage()).isEmpty();
  }

  @Test
  void waitersAreServedInOrderWithoutRecursion() {
    Reservation all = takeAll(SHOP, CONSUMERS);
    List<Integer> served = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      int number = i;
      var _ =
          consumers
              .reserveWhenFree(MIB)
              .thenAccept(
                  memory -> {
                    served.add(number);
                    memory.close();
                  });
    }
    assertThat(budget.usage()).containsExactly(new Usage(SHOP, CONSUMERS, all.bytes(), 20_000));
    assertThat(budget.account(BANK, CONSUMERS).reserveWhenFree(0)).isCompleted();

    all.close();

    assertThat(served).hasSize(20_000).isSorted();
    assertThat(budget.usage()).isEmpty();
  }

  @Test
  void aCancelledWaiterLetsTheNextOneProceed() {
    Reservation all = takeAll(SHOP, CONSUMERS);
    all.resize(all.bytes() - 2 * MIB);
    CompletableFuture<Reservation> large = consumers.reserveWhenFree(4 * MIB);
    CompletableFuture<Reservation> small = consumers.reserveWhenFree(MIB);
    assertThat(small).isNotDone();

    large.cancel(false);

    small.resultNow().close();
    all.close();
    assertThat(budget.usage()).isEmpty();
  }

  @Test
  void theNumberOfWaitersIsLimited() {
    takeAll(SHOP, CONSUMERS);
    for (int i = 0; i < MemoryBudget.WAITERS_MAX; i++) {
      var _ = consumers.reserveWhenFree(MIB);
    }
    assertThat(consumers.reserveWhenFree(MIB)).isCompletedExceptionally();
  }

  @Test
  void aClosedReservationStaysEmpty() {
    Reservation memory = budget.account(SHOP, BRIDGES).reserve(MIB);
    memory.close();
    memory.close();
    memory.resize(MIB);
    assertThat(memory.tryResize(MIB)).isFalse();
    assertThat(budget.used()).isZero();
  }

  @Test
  void requestsShareTheBudgetAndSmallOnesAlwaysPass() {
    ValueMemory values = new ValueMemory(new ValueLimits(32 * MIB, 8 * MIB, 16 * MIB));
    values.budget().account(SHOP, CONSUMERS).open().resize(16 * MIB);
    try (ValueMemory.Share request = values.open()) {
      request.accept(100_000);
      assertThat(values.budget().used()).isEqualTo(16 * MIB + 100_000);
      assertThatThrownBy(() -> request.accept(MIB)).hasMessageContaining("limits.memory-budget");
    }
    assertThat(values.taken()).isZero();
    assertThat(values.budget().used()).isEqualTo(16 * MIB);
  }
}
