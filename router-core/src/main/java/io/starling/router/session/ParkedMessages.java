package io.starling.router.session;

import io.starling.router.heap.Account;
import io.starling.router.heap.Lease;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Yield;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client's messages that wait for a decision, such as a login, an authorization or a validation.
 * This is the only place that copies a whole message, and it charges each one.
 *
 * <p>Threads: belongs to the connection's home loop.
 */
final class ParkedMessages {

  /** A few ordinary messages can always wait, even if other clients have used up the memory. */
  private static final int PREPAID_BYTES = 4 << 10;

  private final Account account;
  private final Deque<Lease<Message>> parked = new ArrayDeque<>(1);
  private long bytes;

  ParkedMessages(Account account) {
    this.account = account;
  }

  /** Keeps a copy of a message. Returns false if the account has no room for it. */
  boolean add(Message message) {
    Message copy = copyOf(message);
    Lease<Message> lease = Lease.of(copy, Math.max(0, PREPAID_BYTES - bytes), account);
    if (lease == null) {
      copy.payload().release();
      return false;
    }
    parked.add(lease);
    bytes += lease.size();
    return true;
  }

  /** Moves all messages of another queue to the end of this one. */
  void takeOver(ParkedMessages other) {
    parked.addAll(other.parked);
    bytes += other.bytes;
    other.parked.clear();
    other.bytes = 0;
  }

  int count() {
    return parked.size();
  }

  /** Returns the messages' size in memory. */
  long bytes() {
    return bytes;
  }

  Stream<Message> stream() {
    return parked.stream().map(Lease::value);
  }

  /** Removes the first message, or returns null. The caller releases its payload. */
  @Nullable Message poll() {
    Lease<Message> first = parked.poll();
    if (first == null) {
      return null;
    }
    first.release();
    bytes -= first.size();
    return first.value();
  }

  /** Removes all messages. The caller releases their payloads. */
  List<Message> takeAll() {
    List<Message> taken = new ArrayList<>();
    for (Message next = poll(); next != null; next = poll()) {
      taken.add(next);
    }
    return taken;
  }

  /** Returns a message that owns its payload. */
  private static Message copyOf(Message message) {
    return switch (message) {
      case Call m -> new Call(m.request(), m.options(), m.procedure(), m.payload().copy());
      case Publish m -> new Publish(m.request(), m.options(), m.topic(), m.payload().copy());
      case Yield m -> new Yield(m.request(), m.options(), m.payload().copy());
      case Error m ->
          new Error(m.requestType(), m.request(), m.details(), m.error(), m.payload().copy());
      default -> {
        message.payload().retain();
        yield message;
      }
    };
  }

  /** Releases the payloads of removed messages. */
  static void release(List<Message> messages) {
    messages.forEach(message -> message.payload().release());
  }
}
