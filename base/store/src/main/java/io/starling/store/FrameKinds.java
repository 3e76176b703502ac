package io.starling.store;

/** The kinds of frames in the store's log and checkpoints. The numbers are on disk. */
final class FrameKinds {

  static final int TRANSACTION = 1;

  static final int FACTS = 2;
  static final int ENTRIES = 3;

  /** Parts of a transaction, which counts when the last of them is there. */
  static final int FIRST_PART = 4;

  static final int NEXT_PART = 5;
  static final int LAST_PART = 6;

  /** What another node had. */
  static final int MERGE = 7;

  /** The same, and what is not among it is gone. */
  static final int REPLACEMENT = 8;

  private FrameKinds() {}
}
