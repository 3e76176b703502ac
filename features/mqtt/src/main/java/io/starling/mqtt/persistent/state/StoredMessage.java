package io.starling.mqtt.persistent.state;

import org.jspecify.annotations.Nullable;

/** The index entry of a queued message. All queues that contain the message share it. */
public final class StoredMessage {

  private static final long LOST = -1;

  private final String realm;
  private final long origin;
  private final long sequence;
  private final long stamp;
  private final long millis;
  private final int size;
  private int queues;
  private long entry;
  private boolean isAbsent;
  private @Nullable Content content;

  /**
   * Creates an entry that is in no queue.
   *
   * @param stamp orders the messages of different origins
   * @param millis when the message was published
   * @param size the message's size for quotas, in bytes
   */
  public StoredMessage(
      String realm, long origin, long sequence, long stamp, long millis, int size) {
    this.realm = realm;
    this.origin = origin;
    this.sequence = sequence;
    this.stamp = stamp;
    this.millis = millis;
    this.size = size;
  }

  /** Returns the realm's URI. */
  public String realm() {
    return realm;
  }

  /** Returns the process on which the message was published. */
  public long origin() {
    return origin;
  }

  /** Returns the message's position among the changes of its origin. */
  public long sequence() {
    return sequence;
  }

  /** Returns the logical time of the publication. */
  public long stamp() {
    return stamp;
  }

  /** Returns when the message was published. */
  public long millis() {
    return millis;
  }

  /** Returns the message's size for quotas, in bytes. */
  public int size() {
    return size;
  }

  /** Returns whether any queue contains the message. */
  public boolean isQueued() {
    return queues > 0;
  }

  /** Returns the new number of queues that contain the message. */
  int addQueues(int difference) {
    queues += difference;
    return queues;
  }

  /** Returns the number of the journal entry with the content. */
  public long entry() {
    return entry;
  }

  /** Sets the number of the journal entry with the content. */
  public void setEntry(long number) {
    entry = number;
  }

  /** Returns whether the content has been written to this node's journal. */
  public boolean isWritten() {
    return entry > 0;
  }

  /** Returns whether this node stores only the index entry. It can still cache the content. */
  public boolean isAbsent() {
    return isAbsent;
  }

  void setAbsent(boolean absent) {
    isAbsent = absent;
  }

  /** Returns whether the content is damaged, and no other node has it. */
  public boolean isLost() {
    return entry == LOST;
  }

  /** Records that the content cannot be restored. */
  public void markLost() {
    entry = LOST;
  }

  /** Returns the content if it is in memory. */
  public @Nullable Content content() {
    return content;
  }

  /** Keeps the content in memory, or frees it. */
  public void setContent(@Nullable Content cached) {
    content = cached;
  }
}
