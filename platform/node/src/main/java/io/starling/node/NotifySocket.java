package io.starling.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/**
 * Sends datagrams to a Unix socket, as {@code sd_notify(3)} does. Java supports only Unix stream
 * sockets, and Netty would need a separate event loop.
 *
 * <p>Threads: safe for all.
 */
final class NotifySocket {
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM_CLOEXEC = 0x80002;
  private static final int MSG_NOSIGNAL = 0x4000;
  private static final int FAMILY_BYTES = 2;
  private static final int PATH_MAX = 107;

  private final byte[] path;
  private final MethodHandle send;
  private final int descriptor;

  /**
   * Opens a socket.
   *
   * @param address a path, or a name in the abstract namespace that begins with {@code @}
   * @throws IOException if the address is invalid, or socket creation fails
   */
  @SuppressWarnings("restricted") // The signatures are those of the C library.
  NotifySocket(String address) throws IOException {
    path = address.getBytes(StandardCharsets.UTF_8);
    if (path.length == 0 || path.length > PATH_MAX) {
      throw new IOException("not a Unix socket address: " + address);
    }
    if (path[0] == '@') {
      path[0] = 0;
    }
    Linker linker = Linker.nativeLinker();
    MethodHandle socket =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("socket"),
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    send =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("sendto"),
            FunctionDescriptor.of(
                JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    try {
      descriptor = (int) socket.invokeExact((int) AF_UNIX, SOCK_DGRAM_CLOEXEC, 0);
    } catch (Throwable e) {
      throw new IllegalStateException("socket cannot be called", e);
    }
    if (descriptor < 0) {
      throw new IOException("the system cannot create a Unix socket");
    }
  }

  /** Sends a datagram, and returns whether that succeeded. */
  boolean send(String text) {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(FAMILY_BYTES + PATH_MAX + 1L);
      address.set(ValueLayout.JAVA_SHORT, 0, AF_UNIX);
      MemorySegment.copy(path, 0, address, ValueLayout.JAVA_BYTE, FAMILY_BYTES, path.length);
      int addressBytes = FAMILY_BYTES + path.length + (path[0] == 0 ? 0 : 1);
      MemorySegment message = arena.allocateFrom(ValueLayout.JAVA_BYTE, content);
      long sent =
          (long)
              send.invokeExact(
                  descriptor, message, (long) content.length, MSG_NOSIGNAL, address, addressBytes);
      return sent == content.length;
    } catch (Throwable e) {
      throw new IllegalStateException("sendto cannot be called", e);
    }
  }
}
