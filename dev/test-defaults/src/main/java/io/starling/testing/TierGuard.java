package io.starling.testing;

import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Lets an expensive fixture refuse a test that has not chosen its tier, so that the quick tier
 * cannot grow by accident. Outside JUnit, for example in a benchmark, it refuses nothing.
 */
public final class TierGuard
    implements TestInstancePreConstructCallback,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback {

  // The root pom selects tests by these tags.
  static final String QUICK = "quick";
  static final String FULL = "full";
  static final String LONG = "long";
  static final String SWEEP = "sweep";

  /** The running class and its running methods. Fixtures also ask from other threads. */
  private static final Set<ExtensionContext> RUNNING = ConcurrentHashMap.newKeySet();

  /**
   * Fails unless the running test or its class has a tier annotation.
   *
   * @param started what the fixture starts, such as "a Kafka broker"
   */
  public static void requireTier(String started) {
    require(
        Set.of(QUICK, FULL, LONG),
        "A test that starts " + started + " needs @FullTier, @LongTier or @QuickTier.");
  }

  static void requireSweep() {
    require(Set.of(SWEEP), "A sweep needs @Sweep, or no tier runs it with more seeds.");
  }

  private static void require(Set<String> anyOfTags, String message) {
    if (!RUNNING.isEmpty()
        && RUNNING.stream().allMatch(test -> Collections.disjoint(test.getTags(), anyOfTags))) {
      throw new IllegalStateException(message + " See 'Test tiers' in CONTRIBUTING.md.");
    }
  }

  /** With one instance per class, the constructor runs before {@link #beforeAll}. */
  @Override
  public void preConstructTestInstance(
      TestInstanceFactoryContext factory, ExtensionContext context) {
    RUNNING.add(context);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    RUNNING.add(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    RUNNING.add(context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    RUNNING.remove(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    RUNNING.remove(context);
  }
}
