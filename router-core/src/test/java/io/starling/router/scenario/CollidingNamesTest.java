package io.starling.router.scenario;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Names with equal hash codes do not make a request take quadratic time on the loop. */
@FullTier
class CollidingNamesTest {

  private static final int COUNT = 1 << 15;

  @Test
  void rolesInASessionFilter() {
    assertFast(
        """
        A joins realm1 as a/user
        A -> [48, 1, {}, 'wamp.session.count', [['user', %s]]]
        A <- [8, 48, 1, {}, 'wamp.error.invalid_argument', ...]
        """
            .formatted(names("'%s'")));
  }

  @Test
  void attributesOfAForcedRegistration() {
    assertFast(
        """
        A joins
        A -> [64, 1, {'force_reregister': true, %s}, 'com.a b']
        A <- [8, 64, 1, {}, 'wamp.error.invalid_uri', ...]
        """
            .formatted(names("'x_%s': true")));
  }

  /** "Aa" and "BB" have the same hash code. */
  private static String names(String format) {
    return IntStream.range(COUNT, 2 * COUNT)
        .mapToObj(i -> Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB"))
        .map(format::formatted)
        .collect(joining(", "));
  }

  private static void assertFast(String script) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = threads.getCurrentThreadCpuTime();
    try (Scenario scenario = new Scenario(Topology.TWO_LOOPS, Limits.DEFAULT)) {
      scenario.play(script);
    }
    assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - start))
        .isLessThan(Duration.ofSeconds(10));
  }
}
