package io.starling.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Tells when nobody reads the standard output of this process any more, as when {@code head} has
 * seen enough. A write would fail then, but the next one may be hours away; the JDK has no other
 * way to find out, so this asks {@code poll} of the system.
 */
final class StandardOutput {
  private static final int DESCRIPTOR = 1;
  private static final int FOREVER = -1;
  private static final int POLLERR = 8;
  private static final int POLLHUP = 16;

  /** {@code struct pollfd}: the descriptor, the events asked for, and those that there are. */
  private static final int POLLFD_SIZE = 8;

  private static final int REVENTS_OFFSET = 6;

  private StandardOutput() {}

  /** Runs the action once when the reader is gone, in a thread that does not keep the process. */
  static void onUnread(Runnable action) {
    Thread.ofPlatform()
        .daemon()
        .name("standard-output")
        .start(
            () -> {
              if (awaitUnread()) {
                action.run();
              }
            });
  }

  /** Returns false when the system does not tell. */
  @SuppressWarnings("restricted") // The signature is that of poll(2).
  private static boolean awaitUnread() {
    Linker linker = Linker.nativeLinker();
    try (Arena arena = Arena.ofConfined()) {
      MethodHandle poll =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("poll"),
              FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
      MemorySegment asked = arena.allocate(POLLFD_SIZE, Integer.BYTES);
      asked.set(JAVA_INT, 0, DESCRIPTOR);
      int ready = (int) poll.invokeExact(asked, 1L, FOREVER);
      return ready > 0 && (asked.get(JAVA_SHORT, REVENTS_OFFSET) & (POLLERR | POLLHUP)) != 0;
    } catch (Throwable e) { // What a method handle may throw.
      return false;
    }
  }
}
