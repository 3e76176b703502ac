package io.starling.kit.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AssignmentsTest {

  private static final long TIMEOUT = Assignments.RELEASE_TIMEOUT.toNanos();

  private final Assignments<String, String> assignments = new Assignments<>("a");

  @BeforeEach
  void takeOverFromALeavingNode() {
    assignments.setNodes(new LiveNodes(Set.of("a", "b"), Set.of("b"), Set.of()));
    assignments.add("key");
    assignments.putClaim("key", new Claim<>("b", 4, false, "early"));
    assertThat(assignments.reconcile(0)).isEmpty();
  }

  @Test
  void theNextOwnerStartsFromTheReleasedCheckpoint() {
    assignments.putClaim("key", new Claim<>("b", 4, true, "final"));

    assertThat(assignments.reconcile(1)).containsExactly("key");
    assertThat(assignments.lease("key")).isEqualTo(new Lease<>(5, "final"));
    assertThat(assignments.deadline()).isEmpty();
  }

  @Test
  void aNodeThatIsDownIsNotAwaited() {
    assignments.setNodes(LiveNodes.of(Set.of("a")));

    assertThat(assignments.reconcile(1)).containsExactly("key");
    assertThat(assignments.lease("key")).isEqualTo(new Lease<>(5, "early"));
  }

  @Test
  void aReleaseIsAwaitedUntilTheDeadline() {
    assertThat(assignments.deadline()).hasValue(TIMEOUT);
    assertThat(assignments.reconcile(TIMEOUT - 1)).isEmpty();
    assertThat(assignments.reconcile(TIMEOUT)).containsExactly("key");
  }

  @Test
  void stoppingEndsAllLeases() {
    assignments.reconcile(TIMEOUT);

    assignments.stop();

    assertThat(assignments.reconcile(TIMEOUT)).containsExactly("key");
    assertThat(assignments.lease("key")).isNull();
  }

  @Test
  void removingAKeyEndsItsLease() {
    assignments.reconcile(TIMEOUT);

    assignments.remove("key");

    assertThat(assignments.reconcile(TIMEOUT)).containsExactly("key");
    assertThat(assignments.lease("key")).isNull();
  }
}
