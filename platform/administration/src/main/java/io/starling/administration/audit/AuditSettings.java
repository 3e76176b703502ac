package io.starling.administration.audit;

import io.starling.settings.Key;
import java.time.Duration;

/**
 * The settings of the audit log.
 *
 * @param fileSize in bytes
 * @param keep zero to keep lines forever
 */
public record AuditSettings(
    @Key(
            name = "audit",
            fallback = "true",
            doc =
                "Writes administrative calls to the [audit" + " log](administration.md#audit-log).")
        boolean enabled,
    @Key(
            name = "audit-file-size",
            bytes = true,
            fallback = "64MiB",
            min = "64KiB",
            max = "4GiB",
            doc = "Size at which the audit log starts a new file.")
        long fileSize,
    @Key(
            name = "audit-keep",
            fallback = "off",
            min = "1d",
            max = "36500d",
            zero = "forever",
            doc =
                "Minimum time to keep audit log lines. A file is deleted once all of its lines"
                    + " are older.")
        Duration keep,
    @Key(
            name = "audit-failure",
            fallback = "continue",
            doc = "Whether to accept or refuse changes that cannot be written to the audit log.")
        OnFailure onFailure) {

  /** What is done when the audit log cannot be written. */
  public enum OnFailure {
    /** Changes are made, logged and counted. */
    CONTINUE,
    /** Changes are refused. */
    REFUSE
  }
}
