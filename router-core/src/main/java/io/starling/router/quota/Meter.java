package io.starling.router.quota;

import io.starling.router.port.Quota;
import io.starling.router.port.Quota.Unit;

/** One rate limit on a session's messages, with its bucket. */
record Meter(Quota quota, Rate rate, Bucket bucket) {

  /** Charges a message if the rate allows it; see {@link Bucket#take}. */
  long take(long now, long payload) {
    return isFree(payload) ? 0 : bucket.take(rate, now, cost(payload));
  }

  /** Charges a message unconditionally; see {@link Bucket#charge}. */
  long charge(long now, long payload) {
    return isFree(payload) ? 0 : bucket.charge(rate, now, cost(payload));
  }

  private boolean isFree(long payload) {
    return payload == 0 && quota.unit() == Unit.BYTES;
  }

  private long cost(long payload) {
    return quota.unit() == Unit.BYTES ? rate.cost(payload) : rate.unit();
  }
}
