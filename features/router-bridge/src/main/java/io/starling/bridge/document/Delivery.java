package io.starling.bridge.document;

/** The handling of events that are published while a bridge is down. */
public enum Delivery {
  /** They are not forwarded. */
  LIVE,
  /** Each topic's last event is forwarded later, and retained at the destination. */
  RETAINED,
  /** All are forwarded later, from the source's durable history. */
  DURABLE
}
