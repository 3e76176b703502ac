package io.starling.router.meta;

import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a call to another module's service. Large ones are decoded lazily by the thread
 * that needs them, so that they do not block the loop.
 *
 * <p>Threads: safe for all.
 */
@SuppressWarnings("NullAway") // Decoded values may be null, which their type does not show.
final class ServiceArguments {

  private static final int LONG = 64 << 10;

  /** Null once decoded. */
  private @Nullable Payload unread;

  private final ValueMemory.Share memory;
  private List<@Nullable Object> args = List.of();
  private Map<String, @Nullable Object> kwargs = Map.of();

  private ServiceArguments(@Nullable Payload unread, ValueMemory.Share memory) {
    this.unread = unread;
    this.memory = memory;
  }

  /**
   * Wraps a call's arguments.
   *
   * @param reader the reader of the call's loop
   * @param memory is charged for them, until {@link #forget}
   * @throws ProtocolViolation if a small payload has a value that cannot be decoded
   */
  static ServiceArguments of(Payload payload, PayloadReader reader, ValueMemory.Share memory) {
    if (payload.size() > LONG) {
      memory.accept(payload.size()); // Many calls may be waiting to be decoded.
      return new ServiceArguments(payload.onHeap(), memory);
    }
    ServiceArguments arguments = new ServiceArguments(null, memory);
    try {
      arguments.read(payload, reader);
    } catch (ProtocolViolation | ValueMemory.Refusal unsound) {
      memory.close();
      throw unsound;
    }
    return arguments;
  }

  private void read(Payload payload, PayloadReader reader) {
    args = reader.args(payload, memory);
    kwargs = reader.kwargs(payload, memory);
  }

  private synchronized ServiceArguments read() {
    Payload present = unread;
    if (present != null) {
      try {
        read(present, new PayloadReader(Serializers.NESTING_LIMIT));
      } catch (ProtocolViolation impossible) {
        throw new IllegalArgumentException(impossible.text(), impossible);
      }
      unread = null;
    }
    return this;
  }

  /** Returns whether they are still undecoded. */
  synchronized boolean isLong() {
    return unread != null;
  }

  /** Releases the memory once the call is answered. */
  synchronized void forget() {
    unread = null;
    memory.close();
  }

  synchronized @Nullable String firstString() {
    return new PayloadReader(Serializers.NESTING_LIMIT)
        .firstString(unread == null ? Payload.of(args, Map.of()) : unread);
  }

  List<@Nullable Object> args() {
    return read().args;
  }

  Map<String, @Nullable Object> kwargs() {
    return read().kwargs;
  }
}
