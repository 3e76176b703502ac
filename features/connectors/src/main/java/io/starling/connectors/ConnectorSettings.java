package io.starling.connectors;

import io.starling.settings.Key;

/** The section {@code connectors}. */
public record ConnectorSettings(
    @Key(
            fallback = "1000",
            min = "1",
            max = "100000",
            doc = "Maximum number of [connectors](connectors.md) and webhooks in a realm.")
        int perRealm,
    @Key(
            bytes = true,
            fallback = "0",
            min = "64KiB",
            max = "16GiB",
            zero = "a sixteenth of the heap",
            doc =
                "Memory for one realm's connector documents. The limit for all realms together is"
                    + " three times this size.")
        long sizePerRealm) {

  private static final int REALMS_AT_LIMIT = 3;

  long realmBytes() {
    return sizePerRealm == 0 ? Runtime.getRuntime().maxMemory() / 16 : sizePerRealm;
  }

  long nodeBytes() {
    return REALMS_AT_LIMIT * realmBytes();
  }
}
