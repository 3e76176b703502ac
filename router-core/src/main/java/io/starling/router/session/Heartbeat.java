package io.starling.router.session;

import io.starling.router.port.BuiltInProcedure;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.util.concurrent.TimeUnit;

/**
 * The allowance of one session for {@code starling.session.ping}, with which a browser checks its
 * connection. Pings within it bypass permissions, quotas and statistics. Any others are ordinary
 * calls, so a client cannot use pings to evade its rate limit.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Heartbeat {

  private static final int FREE_PER_SECOND = 10;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long INTERVAL = SECOND / FREE_PER_SECOND;

  /** The time at which the whole allowance is available again. */
  private long refilledAt;

  Heartbeat(long now) {
    this.refilledAt = now;
  }

  static boolean isPing(Call call) {
    return BuiltInProcedure.SESSION_PING.uri().equals(call.procedure())
        && !call.options().progress()
        && hasNoArguments(call.payload());
  }

  /** Some libraries send an empty list and an empty dictionary instead of omitting them. */
  private static boolean hasNoArguments(Payload payload) {
    if (payload instanceof EncodedPayload encoded) {
      int emptyLength = encoded.format() == SerializerFormat.JSON ? "[]".length() : 1;
      return encoded.argsLength() <= emptyLength && encoded.kwargsLength() <= emptyLength;
    }
    return payload.isEmpty();
  }

  /** Charges one ping, unless the allowance is used up. */
  boolean admit(long now) {
    long debt = Math.max(0, refilledAt - now) + INTERVAL;
    if (debt > SECOND) {
      return false;
    }
    refilledAt = now + debt;
    return true;
  }
}
