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
 * Detects that the reader of standard output has gone, for example when {@code head} exits. The
 * next write would fail, but may be hours away. The JDK has no other way to detect this, so this
 * class calls {@code poll}.
 */
final class StandardOutput {
  private static final int DESCRIPTOR = 1;
  private static final int FOREVER = -1;
  private static final int POLLERR = 8;
  private static final int POLLHUP = 16;

  /** {@code struct pollfd}: the descriptor, the requested events and the returned events. */
  private static final int POLLFD_SIZE = 8;

  private static final int REVENTS_OFFSET = 6;

  private StandardOutput() {}

  /** Runs the action once, in a daemon thread, when the reader is gone. */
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

  /** Blocks until the reader is gone. Returns false if {@code poll} cannot detect that. */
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
    } catch (Throwable e) { // invokeExact declares Throwable.
      return false;
    }
  }
}
