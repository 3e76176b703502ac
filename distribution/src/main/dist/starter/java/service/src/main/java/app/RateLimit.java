package app;

import io.starling.client.WampException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/** Limits the calls of each user. Each copy of the service counts separately. */
@Component
class RateLimit {
  private static final int CALLS_PER_MINUTE = 30;

  private final Map<String, Integer> calls = new HashMap<>();
  private long minuteStart = System.nanoTime();

  /** Counts a user's call, and throws if they have made too many. */
  synchronized void count(String user) {
    long now = System.nanoTime();
    if (now - minuteStart >= TimeUnit.MINUTES.toNanos(1)) {
      minuteStart = now;
      calls.clear();
    }
    if (calls.merge(user, 1, Integer::sum) > CALLS_PER_MINUTE) {
      throw new WampException(
          "app.error.too_fast", "That was too fast. Please try again in a minute.");
    }
  }
}
