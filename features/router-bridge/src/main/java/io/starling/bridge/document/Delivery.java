package io.starling.bridge.document;

/** What becomes of events that are published while a bridge is down. */
public enum Delivery {
  /** They do not cross. */
  LIVE,
  /** The last one of each topic crosses later, and is retained where it arrives. */
  RETAINED,
  /** All cross later, from the disks of the side that they come from. */
  DURABLE
}
