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
 * The arguments of a call that a module around the core answers. Long ones are read by the thread
 * that wants them: the loop has other clients.
 *
 * <p>Threads: safe for all.
 */
@SuppressWarnings("NullAway") // Values that were read may be null, which their type cannot tell.
final class ServiceArguments {

  private static final int LONG = 64 << 10;

  /** Null when they have been read. */
  private @Nullable Payload unread;

  private final ValueMemory.Share memory;
  private List<@Nullable Object> args = List.of();
  private Map<String, @Nullable Object> kwargs = Map.of();

  private ServiceArguments(@Nullable Payload unread, ValueMemory.Share memory) {
    this.unread = unread;
    this.memory = memory;
  }

  /**
   * Takes the arguments of a call.
   *
   * @param reader of the loop that has the call
   * @param memory for what they are; {@link #forget} gives it back
   * @throws ProtocolViolation when short ones have a value that cannot be made
   */
  static ServiceArguments of(Payload payload, PayloadReader reader, ValueMemory.Share memory) {
    if (payload.size() > LONG) {
      memory.accept(payload.size()); // Many may wait to be read.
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

  /** Returns whether the loop has left them unread. */
  synchronized boolean isLong() {
    return unread != null;
  }

  /** The call is answered. */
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
