package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AddressBookTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final UUID SELF = new UUID(0, 5);
  private static final UUID LOWER = new UUID(0, 4);
  private static final UUID HIGHER = new UUID(0, 6);
  private static final InetSocketAddress ONE = new InetSocketAddress("10.0.0.1", 1);
  private static final InetSocketAddress TWO = new InetSocketAddress("10.0.0.2", 2);

  private final AddressBook book = new AddressBook(SELF, RandomGenerator.getDefault());

  /** Lets all attempts fail for a time; returns when the address was tried. */
  private long[] failFor(long from, Duration time) {
    long step = Duration.ofMillis(10).toNanos();
    return LongStream.iterate(from, now -> now < from + time.toNanos(), now -> now + step)
        .filter(
            now -> {
              List<InetSocketAddress> due = book.due(now);
              due.forEach(address -> book.failed(address, now));
              return !due.isEmpty();
            })
        .toArray();
  }

  @Test
  void newAddressesAreTriedAtOnceAndOneAttemptAtATime() {
    book.found("join", List.of(ONE, TWO), null, 0);

    assertThat(book.due(0)).containsExactly(ONE, TWO);
    assertThat(book.due(10 * SECOND)).isEmpty();
  }

  @Test
  void handshakesAreLimitedAndDeadHostsDoNotHoldUpTheRest() {
    List<InetSocketAddress> many =
        IntStream.rangeClosed(1, 40).mapToObj(i -> new InetSocketAddress("10.0.0.1", i)).toList();
    book.found("join", many, null, 0);

    assertThat(book.due(0)).isEqualTo(many.subList(0, 16));
    assertThat(book.due(1)).isEmpty();
    book.failed(many.getFirst(), 2);
    assertThat(book.due(2)).containsExactly(many.get(16));
    assertThat(book.due(2 * SECOND)).isEqualTo(many.subList(17, 33));
  }

  @Test
  void theNodesOfALargeClusterDialALostNodeLessOften() {
    IntStream.range(0, 80).forEach(i -> book.linked(new UUID(7, i)));
    book.found("join", List.of(ONE), null, 0);

    assertThat(failFor(0, Duration.ofMinutes(1)).length).isBetween(6, 15);
  }

  @Test
  @FullTier
  void attemptsAreFrequentInTheFirstMinuteAndGoOnForEver() {
    book.found("join", List.of(ONE), null, 0);

    long[] first = failFor(0, Duration.ofMinutes(1));
    assertThat(first.length).isGreaterThan(55);
    assertThat(first[1] - first[0]).isBetween(SECOND / 10, SECOND / 3);

    long[] later = failFor(3600 * SECOND, Duration.ofHours(1));
    assertThat(later.length).isBetween(119, 245);
  }

  @Test
  void aNodeThatIsLinkedIsNotLookedForUntilItIsGone() {
    book.found("join", List.of(ONE), null, 0);
    book.due(0);
    book.answered(ONE, LOWER);
    book.linked(LOWER);
    assertThat(book.due(100 * SECOND)).isEmpty();

    book.unlinked(LOWER, 100 * SECOND);
    assertThat(book.due(101 * SECOND)).containsExactly(ONE);
    book.failed(ONE, 101 * SECOND);
    long[] attempts = failFor(101 * SECOND, Duration.ofSeconds(50));
    assertThat(attempts.length).isGreaterThan(45);
  }

  @Test
  void aLongPartitionEndsAsQuicklyAsAShortOne() {
    book.found("join", List.of(ONE), LOWER, 0);
    book.linked(LOWER);
    book.unlinked(LOWER, 0);
    failFor(0, Duration.ofMinutes(10));

    assertThat(failFor(600 * SECOND, Duration.ofMinutes(1)).length).isBetween(29, 61);
  }

  @Test
  void aLargeClusterDialsANodeThatStaysLostLessOften() {
    IntStream.range(0, 999).forEach(i -> book.linked(new UUID(7, i)));
    book.found("join", List.of(ONE), LOWER, 0);
    book.linked(LOWER);
    book.unlinked(LOWER, 0);
    failFor(0, Duration.ofMinutes(10));

    assertThat(failFor(600 * SECOND, Duration.ofMinutes(10)).length).isBetween(9, 21);
  }

  @Test
  void ofTwoNodesThatHearOfEachOtherOneLeavesDiallingToTheOther() {
    book.found("told", List.of(ONE), HIGHER, 0);
    book.found("told too", List.of(TWO), LOWER, 0);

    assertThat(book.due(0)).containsExactly(ONE);
    assertThat(book.due(SECOND)).containsExactly(TWO);
  }

  @Test
  void theOwnAddressIsTriedOnce() {
    book.found("join", List.of(ONE), null, 0);
    book.due(0);

    book.isOwn(ONE);
    book.failed(ONE, 0);

    assertThat(book.due(100 * SECOND)).isEmpty();
    assertThat(book.isSettled()).isTrue();
    assertThat(book.hasOthers()).isFalse();
  }

  @Test
  void addressesThatNamesDoNotLeadToAnyMoreAreForgotten() {
    book.found("join", List.of(ONE, TWO), null, 0);
    book.found("other", List.of(TWO), null, 0);

    book.found("join", List.of(ONE), null, SECOND);
    book.forget("join", SECOND);

    assertThat(book.due(SECOND)).containsExactly(TWO);
  }

  @Test
  void allIsSettledWhenEachAddressWasTried() {
    book.found("join", List.of(ONE, TWO), null, 0);
    book.due(0);
    assertThat(book.isSettled()).isFalse();

    book.failed(ONE, 0);
    book.answered(TWO, LOWER);
    book.linked(LOWER);

    assertThat(book.isSettled()).isTrue();
    assertThat(book.leadsNowhere("join")).isFalse();
    book.found("nobody", List.of(ONE), null, 0);
    assertThat(book.leadsNowhere("nobody")).isTrue();
  }

  @Test
  void aNameHasAnsweredWhenAllItsAddressesOfOneFamilyHave() {
    InetSocketAddress ipv6 = new InetSocketAddress("::1", 1);
    book.found("join", List.of(ONE, TWO, ipv6), null, 0);
    book.isOwn(ONE);
    book.answered(TWO, LOWER);
    assertThat(book.unanswered("join", _ -> true)).containsExactly(TWO, ipv6);

    book.linked(LOWER);

    assertThat(book.unanswered("join", _ -> false)).containsExactly(TWO, ipv6);
    assertThat(book.unanswered("join", _ -> true)).isEmpty();
  }
}
