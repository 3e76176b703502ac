package io.starling.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test during which a node has repaired a route, so that the repair hides no bug. The
 * cluster's {@code RouteRepairs} records the repair.
 */
public final class RouteRepairCheck implements AfterEachCallback, AfterAllCallback {

  /** Returns the latest repair, if any, and accepts it. For tests that damage routes. */
  public static @Nullable String accept() {
    return System.clearProperty("starling.route-repair");
  }

  @Override
  public void afterEach(ExtensionContext context) {
    verify();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    verify();
  }

  private static void verify() {
    String repair = accept();
    if (repair != null) {
      throw new AssertionError(repair);
    }
  }
}
