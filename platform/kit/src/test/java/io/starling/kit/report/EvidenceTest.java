package io.starling.kit.report;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.Status.State;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvidenceTest {
  private static final Subject JOB = new Subject(Uri.of("shop"), "rule", "orders");

  private Duration now = Duration.ZERO;
  private final Contact broker =
      Contact.continuous("the broker", ofSeconds(5), () -> now.toNanos());
  private final Contact service = Contact.onDemand(() -> now.toNanos());

  private Evidence after(Duration time, Contact contact) {
    now = now.plus(time);
    return new Evidence().partner(contact);
  }

  private static String alarm(Evidence evidence) {
    return Status.alarms(List.of(evidence.statusOf(JOB)), Subject::name, Status::detail)
        .get("orders");
  }

  @Test
  void aJobThatReportsNothingIsNeverHealthy() {
    Evidence starting = after(ofSeconds(34), broker);
    assertThat(starting.state()).isEqualTo(State.BLOCKED);
    assertThat(alarm(starting)).isNull();
    assertThat(alarm(after(ofSeconds(1), broker))).startsWith("the broker has not answered");
  }

  @Test
  void aSuccessExpiresUnlessTheConnectionHasHeartbeats() {
    broker.succeeded();
    assertThat(after(ofSeconds(34), broker).state()).isEqualTo(State.IDLE);
    assertThat(alarm(after(ofSeconds(1), broker))).startsWith("the broker has not answered");
    broker.connected();
    assertThat(after(ofDays(1), broker).state()).isEqualTo(State.IDLE);
  }

  @Test
  void onlyASuccessClearsAFailure() {
    broker.failed("wrong password");
    assertThat(alarm(after(ofDays(1), broker).partner(service).rate(9)))
        .isEqualTo("wrong password");
    assertThat(alarm(after(Duration.ZERO, broker).paused(true))).isNull();
    broker.succeeded();
    assertThat(after(Duration.ZERO, broker).rate(9).state()).isEqualTo(State.FLOWING);
  }

  @Test
  void aJobWithoutDemandIsIdle() {
    assertThat(after(ofDays(1), service).state()).isEqualTo(State.IDLE);
    service.failed("refused");
    assertThat(alarm(after(ofMinutes(4), service))).isEqualTo("refused");
    assertThat(after(ofMinutes(1), service).state()).isEqualTo(State.IDLE);
  }

  @Test
  void aFailedRequestCountsOnlyIfNoSuccessFollows() {
    service.requestFailed("status 500");
    assertThat(alarm(after(ofSeconds(14), service))).isNull();
    service.succeeded();
    service.requestFailed("status 500");
    assertThat(alarm(after(ofSeconds(14), service))).isNull();
    service.requestFailed("status 401");
    assertThat(alarm(after(ofSeconds(1), service))).isEqualTo("status 401");
  }

  @Test
  void throttlingCountsOnlyIfItIsSeenToLastOverAMinute() {
    service.throttled("status 429");
    assertThat(alarm(after(ofMinutes(2), service))).isNull();
    service.succeeded();

    for (int i = 0; i < 3; i++) {
      service.throttled("status 429");
      assertThat(alarm(after(ofSeconds(30), service))).isNull();
    }
    service.throttled("status 429");
    assertThat(alarm(after(Duration.ZERO, service))).isEqualTo("status 429");
  }

  @Test
  void aFlowingPartDoesNotHideAStalledOne() {
    Evidence job = new Evidence().rate(9).part("a", after(Duration.ZERO, broker));
    assertThat(job.problem()).isEqualTo(Status.CONNECTING);
    job.part("b", new Evidence().waiting(ofMinutes(1), "a slow disk"));
    assertThat(alarm(job)).startsWith("b: ").endsWith("a slow disk");
  }

  @Test
  void dueItemsBlockAJobOnlyWhileNothingCompletes() {
    Evidence evidence = new Evidence().items(1).completed(ofDays(1));
    assertThat(evidence.waiting(ofSeconds(29), "new").state()).isEqualTo(State.FLOWING);
    assertThat(alarm(evidence.waiting(ofSeconds(30), "old"))).endsWith(": old");
    assertThat(evidence.completed(ofSeconds(29)).state()).isEqualTo(State.FLOWING);
  }

  @Test
  void retriesBlockAJobOnlyWhileNothingCompletes() {
    Evidence evidence = new Evidence().items(1).retrying("it fails");
    assertThat(alarm(evidence)).isEqualTo("it fails");
    assertThat(evidence.completed(ofSeconds(59)).state()).isEqualTo(State.FLOWING);
  }
}
