package io.starling.cluster.wire;

/** The type codes and flags of lane frames. The package documentation has the layout. */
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

  /** On any connection, a node may ignore unknown types from this one up. */
  static final int MAY_BE_IGNORED = 0x80;

  // Flags, by frame type.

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

  /** The number of name slots at a lane's receiver. */
  static final int SLOTS = 1 << 12;

  /** Added to a slot: the name follows, and is stored there. */
  static final int SLOT_GIVEN = 0x1000;

  /** Instead of a slot: the name follows, and is not stored. */
  static final int NO_SLOT = 0x2000;

  /** The maximum size of a name that gets a slot. */
  static final int SLOT_BYTES_MAX = 768;

  static int flag(int bit, boolean there) {
    return there ? bit : 0;
  }

  private Frames() {}
}
