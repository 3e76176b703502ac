package io.starling.policies;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.PolicyCounts.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PolicyAlarmsTest {

  private static final String SUBJECT = "orders in com.shop";

  private final PolicyCounts counts = new PolicyCounts();
  private final Map<String, PolicyCounts> policies = new HashMap<>(Map.of(SUBJECT, counts));
  private long now;
  private final PolicyAlarms alarms = new PolicyAlarms(() -> policies, () -> now);

  @Test
  void oneShedOrExpiredCallHoldsTheAlarmForFiveMinutes() {
    counts.add(Event.WAITED);
    assertThat(alarms.unservedCalls()).isEmpty();
    for (Event event : new Event[] {Event.SHED, Event.EXPIRED}) {
      counts.add(event);
      assertThat(alarms.unservedCalls()).containsOnlyKeys(SUBJECT);
      now += Duration.ofSeconds(299).toNanos();
      assertThat(alarms.unservedCalls()).containsOnlyKeys(SUBJECT);
      now += Duration.ofSeconds(1).toNanos();
      assertThat(alarms.unservedCalls()).isEmpty();
    }
  }

  @Test
  void aRecreatedPolicyIsJudgedByItsOwnCounts() {
    counts.add(Event.SHED);
    assertThat(alarms.unservedCalls()).containsOnlyKeys(SUBJECT);
    now += PolicyAlarms.UNSERVED_TIME.toNanos();
    PolicyCounts recreated = new PolicyCounts();
    recreated.add(Event.SHED);
    policies.put(SUBJECT, recreated);
    assertThat(alarms.unservedCalls()).containsOnlyKeys(SUBJECT);
  }

  @Test
  void theLastCallOfADeletedPolicyRaisesTheAlarm() {
    assertThat(alarms.unservedCalls()).isEmpty();
    counts.add(Event.EXPIRED);
    policies.clear();
    assertThat(alarms.unservedCalls()).containsOnlyKeys(SUBJECT);
  }

  @Test
  void anEjectedCalleeRaisesTheAlarmUntilItUnregisters() {
    AtomicBoolean isRegistered = new AtomicBoolean(true);
    counts.addEjection(4711, now, now + Duration.ofDays(1).toNanos(), isRegistered::get);
    assertThat(alarms.ejectedCallees().get(SUBJECT)).contains("has ejected session 4711 because");
    isRegistered.set(false);
    assertThat(alarms.ejectedCallees()).isEmpty();
  }
}
