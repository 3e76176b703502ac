package io.starling.tasks.run;

/**
 * Holds a node back after it was fenced, until it has polled its peers again. The fence opens when
 * the store is current, but the tasks can still be old.
 */
final class Reentry {

  /** Peers replace a runner whose thread is stuck, even while its node keeps its links. */
  private static final long STALL_MILLIS = Election.PATIENCE_MILLIS / 2;

  private final Machine machine;
  private long checkedAt;
  private long absentUntil;
  private boolean isPending;

  Reentry(Machine machine) {
    this.machine = machine;
    this.checkedAt = machine.uptime();
  }

  /** Returns whether another runner may have changed the tasks. Call it at every tick. */
  boolean isPending() {
    long now = machine.uptime();
    if (machine.isFenced() || (now - checkedAt > STALL_MILLIS && !machine.peers().isEmpty())) {
      isPending = true;
      absentUntil = now;
    }
    checkedAt = now;
    return isPending;
  }

  /** Takes the end of a poll. One that began too early has old answers. */
  void polled(long begunAt, boolean haveAllAnswered) {
    if (isPending() && begunAt > absentUntil) {
      isPending = !haveAllAnswered && begunAt - absentUntil < Election.PATIENCE_MILLIS;
    }
  }
}
