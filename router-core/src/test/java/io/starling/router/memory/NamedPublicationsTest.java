package io.starling.router.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.EventLimits;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Principal;
import io.starling.router.port.RoutingSettings;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which deduplication ids are evicted or expire, and what they take from the budget. */
class NamedPublicationsTest {

  private static final long AGAIN = 1_000_000;
  private static final Uri TOPIC = Uri.of("com.sold");

  private final MemoryBudget budget = new MemoryBudget(8 << 20, 1 << 20);
  private final MemoryAccount account =
      budget.account(Uri.of("com.shop"), MemoryHolder.DEDUPLICATION_IDS);
  private final NamedPublications names = new NamedPublications(100, Duration.ofDays(30), account);

  private static Name name(String publisher, long number) {
    return new Name(publisher, TOPIC, "bridge:" + number);
  }

  @Test
  void aBusyBridgeForgetsItsOwnAndNotThoseOfOneThatIsAway() {
    names.add(name("away", 1), 1, 0);
    for (int number = 2; number <= 1000; number++) {
      names.add(name("busy", number), number, 0);
    }

    assertThat(names.add(name("away", 1), AGAIN, 0).id()).isEqualTo(1);
    assertThat(names.add(name("busy", 902), AGAIN, 0).id()).isEqualTo(902);
    assertThat(names.add(name("busy", 901), AGAIN, 0).id()).isEqualTo(AGAIN);
  }

  @Test
  void aLongIdOutlastsTheRetriesOfAWebhooksSender() {
    Principal user =
        new Principal("sender", "all", "password", "static", Map.of(), Principal.Rights.BRIDGE);
    Name name =
        Name.of(user, TOPIC, Map.of("x_id", "a", "x_id_long", true), RoutingSettings.LENIENT);
    Duration valid = Duration.ofHours(23);
    names.add(name, 1, 0);

    assertThat(NamedPublications.mayBeRepeated(name, valid.toMillis())).isTrue();
    assertThat(names.add(name, AGAIN, valid.toNanos()).id()).isEqualTo(1);
    assertThat(names.add(name, AGAIN, Duration.ofHours(25).toNanos()).id()).isEqualTo(AGAIN);
  }

  @Test
  void aWindowKeepsItsNewestIdsInWhateverOrderTheyAreRecalled() {
    NamedPublications ids =
        new NamedPublications(
            EventLimits.DEFAULT, MemoryAccount.unlimited(MemoryHolder.DEDUPLICATION_IDS));
    ids.add(inWindow("starling", "quiet", 1), 1, 0);
    ids.recall(inWindow("starling", "busy", 2), 2, Duration.ofHours(1).toNanos());
    for (int number = 3; number <= 50_000; number++) {
      ids.recall(inWindow("starling", "busy", number), number, number);
    }

    long later = Duration.ofHours(23).toNanos();
    assertThat(ids.takeEvictions()).isZero();
    assertThat(ids.add(inWindow("starling", "quiet", 1), AGAIN, later).id()).isEqualTo(1);
    assertThat(ids.add(inWindow("starling", "busy", 2), AGAIN, later).id()).isEqualTo(2);
    assertThat(ids.add(inWindow("starling", "busy", 40_002), AGAIN, later).id()).isEqualTo(40_002);
    assertThat(ids.add(inWindow("starling", "busy", 37_000), AGAIN, later).id()).isEqualTo(AGAIN);
  }

  @Test
  void aClientCannotSpreadItsIdsOverWindowsToEscapeEviction() {
    assertThat(inWindow("password", "a", 1)).isEqualTo(inWindow("password", "b", 1));
  }

  private static Name inWindow(String authmethod, String window, long id) {
    Principal user =
        new Principal("app", "all", authmethod, "static", Map.of(), Principal.Rights.BRIDGE);
    return Name.of(user, TOPIC, Map.of("x_id", id, "x_id_window", window), RoutingSettings.LENIENT);
  }

  @Test
  void whatWasRefusedMayComeAgain() {
    names.add(name("plant", 1), 1, 0);

    names.remove(name("plant", 1));

    assertThat(names.add(name("plant", 1), AGAIN, 0).id()).isEqualTo(AGAIN);
  }

  @Test
  void aUserDoesNotShareIdsWithASessionOfTheNodeThatHasTheSameAuthid() {
    Map<String, Object> options = Map.of("x_id", "bridge:1", "x_via", List.of(5L));
    Principal user =
        new Principal("gate", "all", "wampcra", "static", Map.of(), Principal.Rights.BRIDGE);
    Principal bridge =
        new Principal("gate", "all", "starling", "starling", Map.of(), Principal.Rights.BRIDGE);

    assertThat(Name.of(user, TOPIC, options, RoutingSettings.LENIENT))
        .isNotNull()
        .isNotEqualTo(Name.of(bridge, TOPIC, options, RoutingSettings.LENIENT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"order ", "bridge:"})
  @FullTier
  void aFloodStaysWithinTheBudgetAndEvictsOnlyItsOwnIds(String prefix) {
    NamedPublications ids = new NamedPublications(EventLimits.DEFAULT, account);
    Name honest = new Name("ann", TOPIC, "order 1");
    ids.add(honest, 1, 0);
    ids.add(name("plant", 2), 2, 0);

    Uri topic = Uri.of("com." + "x".repeat(1_000));
    for (int i = 0; i < 20_000; i++) {
      ids.add(new Name("eve", topic, prefix + i), 10 + i, 0);
    }

    long kept = 20_002 - ids.takeEvictions();
    assertThat(budget.used())
        .isBetween(kept * PublisherIds.ID_BYTES, budget.limit(MemoryHolder.DEDUPLICATION_IDS));
    assertThat(ids.add(honest, AGAIN, 0).id()).isEqualTo(1);
    assertThat(ids.add(name("plant", 2), AGAIN, 0).id()).isEqualTo(2);
    assertThat(ids.add(new Name("eve", topic, prefix + 19_000), AGAIN, 0).id()).isEqualTo(19_010);
  }

  @Test
  void theIdsOfBridgesExpireAfterTheirOwnLifetime() {
    names.add(name("plant", 1), 1, 0);

    names.expire(Duration.ofDays(29).toNanos());
    assertThat(budget.used()).isPositive();
    names.expire(Duration.ofDays(31).toNanos());
    assertThat(budget.used()).isZero();
  }
}
