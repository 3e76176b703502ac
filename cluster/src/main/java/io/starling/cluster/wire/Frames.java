package io.starling.cluster.wire;

/** The numbers of frames on lanes; the package says what stands where. */
final class Frames {

  static final int PUBLISHED = 1;
  static final int OFFERED = 2;
  static final int CONTINUED = 3;
  static final int RELEASED = 4;
  static final int ACCEPTED = 5;
  static final int REJECTED = 6;
  static final int YIELDED = 7;
  static final int FAILED = 8;
  static final int ASKED = 9;
  static final int REPLIED = 10;
  static final int RELAYED = 11;
  static final int COMPRESSED = 12;

  /** The least type that a node may ignore, of frames of all connections. */
  static final int MAY_BE_IGNORED = 0x80;

  // Flags of single types.

  static final int TOLD = 1;
  static final int RECEIVERS = 2;
  static final int RETAINED = 4;
  static final int AWAITED = 8;
  static final int DURABLE_EXCLUSION = 16;
  static final int PROCEDURE = 2;
  static final int TIMEOUT = 4;
  static final int RECEIVE_PROGRESS = 8;
  static final int MORE = 16;
  static final int INTERRUPT = 1;
  static final int PASSTHRU = 1;
  static final int PROGRESS = 2;
  static final int ERROR = 1;
  static final int NEWS = 1;
  static final int TO_CLIENT = 1;

  /** The slots for names that the receiver of a lane has. */
  static final int SLOTS = 1 << 12;

  /** Beside a slot: it gets the name that follows. */
  static final int SLOT_GIVEN = 0x1000;

  /** In place of a slot: the name that follows gets none. */
  static final int NO_SLOT = 0x2000;

  /** The most bytes of a name that gets a slot. */
  static final int SLOT_BYTES_MAX = 768;

  /** Returns the bit of something that is there, else 0. */
  static int flag(int bit, boolean there) {
    return there ? bit : 0;
  }

  private Frames() {}
}
