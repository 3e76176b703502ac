package io.starling.mqtt.persistent.replica;

import io.starling.store.log.JournalEntry;

/** What an entry of the session journal contains. The low bits of the entry's id give its kind. */
enum EntryKind {
  /** The content of one message. */
  CONTENT(0),
  /** A batch. The contents of its messages are the entries just before it. */
  BATCH(1),
  /** A page of a checkpoint, encoded like a batch. */
  PAGE(2),
  /** The end of a checkpoint, with the number of its first entry. All have the same id. */
  CHECKPOINT(3);

  /** The first byte of a batch or a page. */
  static final int FORMAT = 2;

  /** Replaces {@link #FORMAT} if a content is omitted. */
  static final int PARTIAL_FORMAT = 3;

  private static final int BITS = 2;

  private final int code;

  EntryKind(int code) {
    this.code = code;
  }

  long idOf(long number) {
    return this == CHECKPOINT ? code : number << BITS | code;
  }

  boolean isKindOf(JournalEntry entry) {
    return (entry.id() & ((1 << BITS) - 1)) == code;
  }
}
