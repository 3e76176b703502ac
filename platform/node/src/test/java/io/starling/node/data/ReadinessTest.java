package io.starling.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.data.Readiness.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadinessTest implements Readiness.Facts {
  private final Readiness readiness = new Readiness();
  private boolean hasReachedCluster = true;
  private boolean hasReplicas;
  private boolean isFenced;
  private boolean lacksChanges;
  private boolean yieldsToOthers;
  private boolean isSuspended;

  @BeforeEach
  void open() {
    readiness.follow(this, () -> isSuspended);
    readiness.open();
  }

  @Test
  void aNodeServesOnceItHasReachedItsClusterAndIsReadyWithItsReplicas() {
    hasReachedCluster = false;
    assertThat(readiness.state().isServing()).isFalse();

    hasReachedCluster = true;
    assertThat(readiness.state().isServing()).isTrue();
    assertThat(readiness.state().isReady()).isFalse();

    hasReplicas = true;
    assertThat(readiness.state().isReady()).isTrue();
  }

  @Test
  void troubleOfOtherMembersNeverMakesAReadyNodeUnready() {
    hasReplicas = true;
    assertThat(readiness.mayActForCluster()).isTrue();
    assertThat(readiness.isBehind()).isFalse();

    hasReachedCluster = false;
    hasReplicas = false;
    lacksChanges = true;
    assertThat(readiness.isBehind()).isTrue();

    lacksChanges = false;
    isFenced = true;
    assertThat(readiness.isBehind()).isTrue();
    assertThat(readiness.mayActForCluster()).isFalse();
    assertThat(readiness.state()).isEqualTo(State.READY);
  }

  @Test
  void aJoiningNodeCanBeOutOfRotation() {
    isSuspended = true;
    assertThat(readiness.state()).isEqualTo(State.SUSPENDED);

    yieldsToOthers = true;
    assertThat(readiness.state()).isEqualTo(State.DISK_FULL);
    assertThat(readiness.state().isServing()).isFalse();
    assertThat(readiness.mayActForCluster()).isFalse();

    readiness.drain();
    assertThat(readiness.state()).isEqualTo(State.DRAINING);
  }

  @Override
  public boolean hasReachedCluster() {
    return hasReachedCluster;
  }

  @Override
  public boolean hasReplicas() {
    return hasReplicas;
  }

  @Override
  public boolean isFenced() {
    return isFenced;
  }

  @Override
  public boolean lacksChanges() {
    return lacksChanges;
  }

  @Override
  public boolean yieldsToOthers() {
    return yieldsToOthers;
  }

  @Override
  public boolean hasStalledDisk() {
    return false;
  }
}
