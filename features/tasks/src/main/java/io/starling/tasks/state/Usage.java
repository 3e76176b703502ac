package io.starling.tasks.state;

/**
 * The heap and disk usage of some tasks.
 *
 * @param unfinished the number of tasks that can still grow
 * @param withOutput the number of tasks that have grown since they were accepted
 */
public record Usage(Bytes heap, Bytes files, int unfinished, int withOutput) {

  static final Usage NONE = new Usage(Bytes.NONE, Bytes.NONE, 0, 0);

  /**
   * An amount of heap or disk space.
   *
   * @param growth the part of it that the tasks have added since they were accepted
   */
  public record Bytes(long total, long growth) {

    private static final Bytes NONE = new Bytes(0, 0);

    private static Bytes of(long total, long accepted) {
      return new Bytes(total, Math.max(0, total - accepted));
    }

    private Bytes plus(int sign, Bytes more) {
      return new Bytes(total + sign * more.total, growth + sign * more.growth);
    }
  }

  /** Returns the usage of a task that takes some heap in its present form. */
  static Usage of(Task task, long memory) {
    return new Usage(
        Bytes.of(memory, Task.MEMORY),
        Bytes.of(task.bytes(), task.sizeOf(Slot.INPUT)),
        task.isUnfinished() ? 1 : 0,
        task.memory() > Task.MEMORY ? 1 : 0);
  }

  static Usage ofMandate(long memory) {
    return new Usage(new Bytes(memory, 0), Bytes.NONE, 0, 0);
  }

  public long memory() {
    return heap.total;
  }

  public long disk() {
    return files.total;
  }

  /** Adds a usage if the sign is 1, and subtracts it if the sign is -1. */
  Usage plus(int sign, Usage more) {
    return new Usage(
        heap.plus(sign, more.heap),
        files.plus(sign, more.files),
        unfinished + sign * more.unfinished,
        withOutput + sign * more.withOutput);
  }
}
