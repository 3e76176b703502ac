package io.starling.router.diagnostics.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.diagnostics.traffic.Traffic.Subject;
import io.starling.router.port.Passage.Party;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentTrafficTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final RecentTraffic recent = new RecentTraffic(0);

  private Traffic session(long id) {
    return new Traffic(recent, new Subject(REALM, new Party("", id, "ann", null), null));
  }

  private Map<Subject, Long> at(long now, Measure measure) {
    Map<Subject, Long> found = new HashMap<>();
    recent.forEach(now, (subject, sums) -> found.put(subject, sums[measure.ordinal()]));
    return found;
  }

  @Test
  void whatIsLongerAgoThanAMinuteFades() {
    Traffic traffic = session(1);
    for (int second = 0; second < 60; second++) {
      traffic.addMessage(Measure.CALLS, 10, second * SECOND);
    }

    assertThat(at(59 * SECOND, Measure.CALLS).values()).containsExactly(60L);
    assertThat(at(59 * SECOND, Measure.BYTES).values()).containsExactly(600L);
    assertThat(at(90 * SECOND, Measure.CALLS).values()).containsExactly(30L);
    traffic.addMessage(Measure.CALLS, 10, 90 * SECOND);
    assertThat(at(90 * SECOND, Measure.CALLS).values()).containsExactly(31L);
    assertThat(at(180 * SECOND, Measure.CALLS)).isEmpty();
  }

  private void call(String user, String procedure) {
    Traffic traffic = recent.ofCaller(REALM, user, Uri.of(procedure), 0);
    if (traffic != null) {
      traffic.addCall(SECOND, false, 0);
    }
  }

  @Test
  void eachOfAHundredPairsOfUserAndProcedureIsCountedExactly() {
    for (int i = 0; i < 300; i++) {
      call("service" + i % 10, "com.shop.procedure" + i / 10 % 10);
    }

    assertThat(at(0, Measure.CALLS).values()).hasSize(100).containsOnly(3L);
  }

  @Test
  void busyCallerIsCountedAmongAFloodOfProcedureNames() {
    for (int i = 0; i < 100_000; i++) {
      call("flooder", "com.orders." + i);
      if (i % 10 == 0) {
        call("ann", "com.shop.price");
      }
    }

    Map<Subject, Long> calls = at(0, Measure.CALLS);
    assertThat(calls).hasSizeLessThanOrEqualTo(RecentTraffic.SUBJECTS_MAX);
    assertThat(calls)
        .containsEntry(Subject.ofCaller(REALM, "ann", Uri.of("com.shop.price")), 10_000L);
  }

  @Test
  void deletedRealmLeavesNoCallers() {
    call("ann", "com.shop.price");
    recent.removeRealm(REALM);
    call("ann", "com.shop.price");

    assertThat(at(0, Measure.CALLS).values()).containsExactly(1L);
  }

  @Test
  void whoWasQuietForLongBeginsAnew() {
    Traffic quiet = session(1);
    Traffic other = session(2);
    for (int second = 0; second <= 180; second += 60) {
      other.addMessage(Measure.CALLS, 0, second * SECOND);
      if (second % 180 == 0) {
        quiet.addMessage(Measure.CALLS, 0, second * SECOND);
      }
    }

    assertThat(at(180 * SECOND, Measure.CALLS))
        .containsEntry(quiet.subject(), 1L)
        .containsEntry(other.subject(), 2L);
  }

  @Test
  void theBusyTakeThePlacesOfTheQuiet() {
    for (int id = 1; id <= 2 * RecentTraffic.SUBJECTS_MAX; id++) {
      session(id).addMessage(Measure.CALLS, 0, 0);
    }
    Traffic busy = session(-1);
    for (int i = 0; i < 10 * RecentTraffic.SUBJECTS_MAX; i++) {
      busy.addMessage(Measure.CALLS, 0, 0);
    }

    Map<Subject, Long> found = at(0, Measure.CALLS);

    assertThat(found).hasSize(RecentTraffic.SUBJECTS_MAX);
    assertThat(found.get(busy.subject())).isGreaterThan(RecentTraffic.SUBJECTS_MAX);
  }

  @Test
  void aBusyTopicIsFoundAmongManyQuietOnes() {
    Uri busy = Uri.of("com.busy");
    for (int i = 0; i < 100_000; i++) {
      recent.addEvent(REALM, Uri.of("com.quiet." + i), Measure.EVENTS, 0, 0);
      recent.addEvent(REALM, busy, Measure.EVENTS, 0, 0);
    }

    assertThat(at(0, Measure.EVENTS).get(Subject.ofTopic(REALM, busy))).isGreaterThan(90_000L);
  }

  @Test
  @FullTier
  void longTopicsTakeBoundedMemoryAndHideNoBusyOne() {
    String prefix = "x".repeat(1_000);
    for (int i = 10_000; i < 30_000; i++) {
      recent.addEvent(REALM, Uri.of(prefix + i), Measure.EVENTS, 1, 0);
    }
    Uri busy = Uri.of(prefix + "busy");
    for (int i = 0; i < 100; i++) {
      recent.addEvent(REALM, busy, Measure.EVENTS, 1, 0);
    }

    assertThat(at(0, Measure.EVENTS))
        .hasSizeLessThan(2 * RecentTraffic.EXCESS_BYTES_MAX / prefix.length())
        .containsKey(Subject.ofTopic(REALM, busy));
  }
}
