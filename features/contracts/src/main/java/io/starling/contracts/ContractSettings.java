package io.starling.contracts;

import io.starling.settings.Key;

/** The section {@code contracts} of the configuration file. */
public record ContractSettings(
    @Key(
            bytes = true,
            fallback = "32MiB",
            min = "1MiB",
            max = "512MiB",
            doc =
                "Memory for [validating](contracts.md#validate-messages) one message. It is capped"
                    + " at a 16th of the heap. A message that needs more counts as a violation.")
        int checkSize) {

  /** Returns the bytes that validating one message may take. */
  long checkMax() {
    return Math.min(checkSize, Runtime.getRuntime().maxMemory() / 16);
  }
}
