package io.starling.mqtt.persistent.state;

/** One change to the session table. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface Change {

  /** Replaces a session's record, unless that has a higher version. */
  record Update(long id, SessionRecord record) implements Change {}

  /**
   * Adds a message to the queues of sessions and groups.
   *
   * @param hasContent false if the change has only the message's index entry
   */
  record Enqueue(StoredMessage message, long[] targets, boolean hasContent) implements Change {

    /** Creates a change that has the message's content. */
    public Enqueue(StoredMessage message, long[] targets) {
      this(message, targets, true);
    }

    /** Returns the change for a node that does not need the content. */
    public Enqueue withoutContent() {
      return new Enqueue(message, targets, false);
    }
  }

  /**
   * Removes messages from a queue.
   *
   * @param done the last message of each origin to remove, even if it has not arrived yet
   */
  record Advance(long id, VersionVector done, Progress progress) implements Change {}
}
