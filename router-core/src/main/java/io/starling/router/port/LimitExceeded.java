package io.starling.router.port;

import java.util.concurrent.TimeUnit;

/**
 * A refusal because of a limit.
 *
 * @param max the limit's value
 * @param waitNanos the time until a rate limit would allow the request; 0 for other limits
 */
public record LimitExceeded(Quota quota, long max, long waitNanos) {

  /** Returns the wait in milliseconds, rounded up. */
  public long waitMillis() {
    return TimeUnit.NANOSECONDS.toMillis(waitNanos + 999_999);
  }

  /** Returns the error message. */
  public String text() {
    String whose =
        switch (quota.scope()) {
          case SESSION -> "a session";
          case ADDRESS -> "an address";
          case USER -> "a user";
          case REALM -> "the realm";
          case NODE -> "the node";
        };
    return switch (quota.unit()) {
      case MESSAGES -> whose + " is limited to " + max + " messages per second";
      case BYTES -> whose + " is limited to " + max + " payload bytes per second";
      case SIZE -> "a payload is limited to " + max + " bytes";
      case NUMBER -> whose + " is limited to " + max + " " + noun();
      case MEMORY ->
          whose
              + " is limited to "
              + max
              + " bytes for subscriptions, registrations and open calls, and the share of this"
              + " session is used up: limits.routing-size";
    };
  }

  private String noun() {
    for (Resource resource : Resource.values()) {
      if (resource.isBoundBy(quota)) {
        return resource.noun();
      }
    }
    throw new IllegalStateException(quota + " bounds nothing");
  }
}
