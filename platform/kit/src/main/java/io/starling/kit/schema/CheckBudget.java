package io.starling.kit.schema;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The memory and work limits of one validation. Schema and value are untrusted, and even short ones
 * can cause much work. Memory is counted in bytes, and work in units of a few nanoseconds.
 *
 * <p>Threads: one at a time.
 */
public final class CheckBudget {

  /** The current thread's budget. */
  private static final ScopedValue<CheckBudget> PRESENT = ScopedValue.newInstance();

  /**
   * The cost of applying one schema when the memory limit also limits the work. At the usual cost,
   * a check would allocate several times that limit in garbage before it is refused.
   */
  private static final int SCHEMA_WORK_IN_BYTES = 32;

  private final Supplier<RuntimeException> end;
  private final int schemaWork;
  private long left;
  private long workLeft;

  /**
   * Creates a budget with one limit for both memory and work.
   *
   * @param size in bytes
   * @param end creates the exception for an exceeded limit
   */
  public CheckBudget(long size, Supplier<RuntimeException> end) {
    this(size, size, end);
  }

  /** Creates a budget with separate limits for memory and work. */
  public CheckBudget(long size, long work, Supplier<RuntimeException> end) {
    this(size, work, Evaluation.STEP, end);
  }

  private CheckBudget(long size, long work, int schemaWork, Supplier<RuntimeException> end) {
    this.schemaWork = schemaWork;
    this.left = size;
    this.workLeft = work;
    this.end = end;
  }

  /**
   * Returns a budget that throws {@link IllegalArgumentException} when it is used up.
   *
   * @param key the setting that the error names
   * @param reached runs when the budget is used up
   */
  public static CheckBudget of(long size, String key, Runnable reached) {
    return new CheckBudget(
        size,
        size,
        SCHEMA_WORK_IN_BYTES,
        () -> {
          reached.run();
          return new IllegalArgumentException(
              "needs more than " + size + " bytes of memory to validate (" + key + ")");
        });
  }

  /** Returns the budget for checking a schema that an administrator loads. */
  public static CheckBudget forSchemas() {
    long size = Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 8);
    return of(size, "an eighth of the heap", () -> {});
  }

  /** Returns the budget of the check that this thread is running. */
  public static CheckBudget present() {
    return PRESENT.get();
  }

  /** Runs work with this as the thread's budget. */
  public <T extends @Nullable Object> T run(Supplier<T> work) {
    return ScopedValue.where(PRESENT, this).call(work::get);
  }

  /** Charges the budget, and throws if it is used up. */
  public void take(long size) {
    left -= size;
    if (left < 0) {
      throw end.get();
    }
  }

  /** Refunds charged memory. */
  void release(long size) {
    left += size;
  }

  /** Counts the work of applying a schema that has a number of assertions. */
  void spendOnSchema(int assertions) {
    spend(schemaWork + assertions);
  }

  /** Returns the work that has not been spent. */
  public long workLeft() {
    return workLeft;
  }

  /** Counts work that keeps no memory, and throws if there is too much. */
  public void spend(long work) {
    workLeft -= work;
    if (workLeft < 0) {
      throw end.get();
    }
  }
}
