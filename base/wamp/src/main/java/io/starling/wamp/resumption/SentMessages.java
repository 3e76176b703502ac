package io.starling.wamp.resumption;

import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.MessageType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The replay buffer of a session's unacknowledged messages, numbered from 1. It evicts the oldest
 * messages when it is full.
 *
 * <p>Threads: belongs to one thread at a time.
 */
public final class SentMessages {

  /** The memory overhead of each kept message. */
  private static final long MESSAGE_BYTES = 64;

  private final long bytesMax;
  private final Deque<EncodedMessage> kept = new ArrayDeque<>();
  private long forgotten;
  private long acknowledged;
  private long bytes;

  /** Creates an empty buffer with a size limit in bytes. */
  public SentMessages(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns the bytes that a kept message counts for. */
  public static long cost(EncodedMessage message) {
    return MESSAGE_BYTES + message.length();
  }

  /** The number of the message sent last, 0 before the first. */
  public long last() {
    return forgotten + kept.size();
  }

  /** Returns the number of the last message that was acknowledged or evicted. */
  public long forgotten() {
    return forgotten;
  }

  /** Returns the highest number that was acknowledged. */
  public long acknowledged() {
    return acknowledged;
  }

  /** Returns the number of kept messages. */
  public int size() {
    return kept.size();
  }

  /** Returns what the kept messages cost, in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns whether a message fits without evicting others. */
  public boolean hasRoomFor(EncodedMessage message) {
    return bytes + cost(message) <= bytesMax;
  }

  /** Adds a message, and evicts the oldest until the rest fit. That can include this message. */
  public void add(EncodedMessage message) {
    kept.add(message);
    bytes += cost(message);
    shrinkTo(bytesMax);
  }

  /** Evicts the oldest messages until the rest take at most {@code limit} bytes. */
  public void shrinkTo(long limit) {
    while (bytes > limit) {
      forgetOldest();
    }
  }

  /** Removes the messages up to a number, which the peer has received. */
  public void acknowledge(long number) {
    if (number > last()) {
      throw new IllegalArgumentException(
          number + " messages were reported as received, but only " + last() + " were sent");
    }
    acknowledged = Math.max(acknowledged, number);
    while (forgotten < number) {
      forgetOldest();
    }
  }

  private void forgetOldest() {
    bytes -= cost(kept.remove());
    forgotten++;
  }

  /** Returns whether a kept message of a type was sent after the message with a number. */
  public boolean hasAfter(long number, MessageType type) {
    return kept.stream().skip(Math.max(0, number - forgotten)).anyMatch(it -> it.type() == type);
  }

  /** Visits the kept messages in the order of sending. */
  public void forEach(Consumer<EncodedMessage> visitor) {
    kept.forEach(visitor);
  }

  /** Removes all messages, as if they were acknowledged. */
  public void clear() {
    acknowledge(last());
  }
}
