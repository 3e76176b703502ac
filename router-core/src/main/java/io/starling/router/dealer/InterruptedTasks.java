package io.starling.router.dealer;

import java.util.Arrays;

/**
 * The interrupted tasks that a session has not answered yet. They still count towards {@link
 * TaskConcurrency}, because a handler that cannot be stopped keeps its slot in the worker.
 *
 * <p>Threads: belongs to the session's loop.
 */
final class InterruptedTasks {

  /** Bounds the memory of a session that never answers. Further tasks free their slots at once. */
  private static final int SIZE_MAX = 100;

  private final long[] invocations = new long[SIZE_MAX];
  private final long[] registrations = new long[SIZE_MAX];
  private int size;

  void add(long invocation, long registration) {
    if (size < SIZE_MAX) {
      invocations[size] = invocation;
      registrations[size++] = registration;
    }
  }

  void remove(long invocation) {
    for (int i = 0; i < size; i++) {
      if (invocations[i] == invocation) {
        size--;
        invocations[i] = invocations[size];
        registrations[i] = registrations[size];
        return;
      }
    }
  }

  long count(long registration) {
    return Arrays.stream(registrations, 0, size).filter(id -> id == registration).count();
  }
}
