package io.starling.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Backlogs with the budget of a 128 MiB heap. */
@Timeout(120)
class InboxTest {

  private static final AmqpMessage MESSAGE =
      new AmqpMessage("", "q", Map.of(), Map.of(), new byte[0]);

  private final MemoryBudget budget = new MemoryBudget(48 << 20, 16 << 20);
  private final MemoryAccount account = budget.account(Uri.of("shop"), MemoryHolder.BRIDGES);
  private final ReadAhead readAhead = new ReadAhead(budget, 16 << 20);
  private final Map<Inbox, Thread> readers = new HashMap<>();

  @AfterEach
  void closingReleasesEverything() throws InterruptedException {
    readers.keySet().forEach(Inbox::close);
    for (Thread reader : readers.values()) {
      reader.join();
    }
    assertThat(budget.usage()).isEmpty();
    assertThat(readAhead.hasRoom(0, 4 << 20)).isTrue();
  }

  /** Returns an inbox that has read as much of a backlog as it can. */
  private Inbox fill(long bodySize) {
    Inbox inbox = new Inbox(readAhead, account, false, () -> {});
    Thread reader =
        Thread.startVirtualThread(
            () -> {
              for (int tag = 1; tag <= 500; tag++) {
                inbox.add(new AmqpEvent.Announced(14, bodySize));
                inbox.add(new AmqpEvent.Delivered(tag, MESSAGE, bodySize));
              }
            });
    readers.put(inbox, reader);
    await()
        .pollInterval(Duration.ofMillis(2))
        .until(() -> reader.getState() == Thread.State.WAITING || !reader.isAlive());
    return inbox;
  }

  @Test
  void smallMessagesAreReadUpToThePrefetchCount() {
    assertThat(fill(1000).take()).hasSize(500);
  }

  @Test
  void blockedEntriesLeaveRoomForOtherEntriesAndForOutgoingEvents() {
    for (int entry = 0; entry < 32; entry++) {
      assertThat(fill(20_000).take()).isNotEmpty();
    }

    account.reserve(6 << 20).close();
    assertThat(budget.refusals(MemoryHolder.BRIDGES)).isZero();
  }

  @Test
  void largeMessagesStayWithinTheBudget() {
    for (int entry = 0; entry < 32; entry++) {
      fill(1 << 20);
    }

    assertThat(budget.used()).isBetween(8L << 20, budget.limit(MemoryHolder.BRIDGES));
  }

  @Test
  void theLargestMessagesWaitForTheBudgetAndArriveOneByOne() {
    Inbox inbox;
    try (Reservation _ = account.reserve(8 << 20)) {
      inbox = fill(account.itemLimit());
      assertThat(inbox.take()).isEmpty();
      assertThat(inbox.budgetWait()).isPositive();
      assertThat(inbox.isEmpty()).isFalse();
    }

    for (int round = 0; round < 2; round++) {
      assertThat(await().until(inbox::take, taken -> !taken.isEmpty())).hasSize(1);
      inbox.releaseTaken();
    }
  }
}
