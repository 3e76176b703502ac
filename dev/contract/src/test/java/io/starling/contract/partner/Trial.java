package io.starling.contract.partner;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.kit.document.DocumentKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Takes one cell through its failure and its repair, and watches it as an operator does. */
record Trial(Cell cell, PartnerJob job, DocumentKind<?> kind, Member node, WampClient client) {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofSeconds(1);

  /** A failure must stay visible while the job retries. */
  private static final Duration STEADY = Duration.ofSeconds(3);

  Trial run() throws IOException {
    Failure failure = cell.failure();
    if (failure == Failure.NONE) {
      job.load(node);
      awaitHealth();
      return this;
    }

    if (failure.comesLater()) {
      job.load(node);
      awaitHealth();
      job.set(failure);
    } else {
      job.set(failure);
      job.load(node);
      within(LIMIT, "start").until(this::hasStarted);
    }

    long start = System.nanoTime();
    job.send(node, client);
    within(LIMIT.plus(STEADY).minusNanos(System.nanoTime() - start), "failure")
        .during(STEADY)
        .untilAsserted(this::assertReported);
    job.set(Failure.NONE);
    awaitHealth();
    return this;
  }

  private static ConditionFactory within(Duration limit, String step) {
    return Awaitility.await(step).pollInSameThread().pollInterval(POLL).atMost(limit);
  }

  /** A live event would be lost before the job has subscribed. */
  private boolean hasStarted() {
    return !row().toString().matches(".*(starting|connecting).*");
  }

  private void awaitHealth() {
    within(LIMIT, "health")
        .untilAsserted(
            () -> {
              if (!job.hasWorked()) {
                job.send(node, client);
              }
              assertHealthy();
            });
  }

  void assertHealthy() {
    Map<?, ?> row = row();
    assertThat(problem(row)).as("the problem").isEmpty();
    assertThat(alarms()).as("the alarms").isEmpty();
    assertThat(job.hasWorked()).as("whether it has worked: %s", row).isTrue();
    if (kind.isPausable()) {
      assertThat(row.get("state")).as("the state").isIn("idle", "flowing", "open");
    }
  }

  private void assertReported() {
    Map<?, ?> row = row();
    assertThat(problem(row)).as("the problem in %s", row).containsPattern(cause());
    assertThat(alarms().toString()).as("the alarms").containsPattern(cause());
    if (kind.isPausable()) {
      assertThat(row.get("state")).as("the state").isIn("blocked", "down");
    }
  }

  private String cause() {
    return switch (cell.failure()) {
      case UNREACHABLE -> "(?i)refused|unreachable|nothing is listening";
      case SILENT -> "(?i)answer|respon|heartbeat|timed? ?out";
      case CERTIFICATE_NOT_TRUSTED -> "(?i)certificat";
      default -> job.refusal(cell.failure());
    };
  }

  /** Only the rows of a kind that can be paused have the fields of a {@code JobStatus}. */
  private String problem(Map<?, ?> row) {
    return Objects.toString(row.get(kind.isPausable() ? "problem" : "error"), "");
  }

  private Map<?, ?> row() {
    String status = kind.name() + ".status";
    boolean isOfRealm = kind.scope() == DocumentKind.Scope.REALM;
    return (Map<?, ?>)
        own(isOfRealm ? node.call(status, Cell.REALM) : node.call(status)).getFirst();
  }

  private List<?> alarms() {
    return own(node.call("alarm.list"));
  }

  private List<?> own(Member.Reply reply) {
    return ((List<?>) reply.orFail())
        .stream().filter(row -> row.toString().contains(cell.name())).toList();
  }
}
