package io.starling.testing;

import java.util.Locale;

/** The tier that is running, for tests that run in several tiers at different sizes. */
public enum Tier {
  QUICK,
  FULL,
  LONG;

  /** Returns the tier that Maven runs. A test that is started by name has the full tier's size. */
  public static Tier current() {
    return valueOf(System.getProperty("starling.tier", "full").toUpperCase(Locale.ROOT));
  }
}
