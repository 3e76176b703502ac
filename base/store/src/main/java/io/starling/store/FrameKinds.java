package io.starling.store;

/** The kinds of frames in the store's log and checkpoints. The numbers are on disk. */
final class FrameKinds {

  static final int TRANSACTION = 1;

  static final int FACTS = 2;
  static final int ENTRIES = 3;

  /** Parts of a large transaction, which takes effect only with its last part. */
  static final int FIRST_PART = 4;

  static final int NEXT_PART = 5;
  static final int LAST_PART = 6;

  /** A delta from another node. */
  static final int MERGE = 7;

  /** A delta that also removes the entries that the other node no longer has. */
  static final int REPLACEMENT = 8;

  private FrameKinds() {}
}
