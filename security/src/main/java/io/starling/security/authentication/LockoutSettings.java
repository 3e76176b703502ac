package io.starling.security.authentication;

import io.starling.security.model.Cidr;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.List;

/**
 * The section {@code security.lockout}: lock-outs after too many failed logins.
 *
 * @param failuresPerUserAndAddress zero disables this lock
 * @param failuresPerUser across all addresses; zero disables this lock
 * @param failuresPerAddress across all users; zero disables this lock
 * @param first doubled by each further failure
 * @param longest not less than {@code first}
 * @param forget how long counts last after the last failure and its lock
 * @param entries of each kind
 * @param trustedAddresses never locked as a whole
 */
public record LockoutSettings(
    @Key(
            fallback = "10",
            min = "1",
            max = "1000000",
            zero = "off",
            doc =
                "Failed logins for one user at one address before a"
                    + " [lock-out](logins.md#lock-outs).")
        int failuresPerUserAndAddress,
    @Key(
            fallback = "100",
            min = "1",
            max = "1000000",
            zero = "off",
            doc =
                "Failed logins for one user, across all addresses, before a lock-out. Addresses"
                    + " from which the user has logged in before are exempt.")
        int failuresPerUser,
    @Key(
            fallback = "50",
            min = "1",
            max = "1000000",
            zero = "off",
            doc =
                "Failed logins from one address, across all users, before a lock-out. An IPv6"
                    + " /64 network counts as one address.")
        int failuresPerAddress,
    @Key(
            fallback = "1s",
            min = "1ms",
            max = "1d",
            doc = "Duration of the first lock-out. Each further failure doubles it.")
        Duration first,
    @Key(fallback = "15m", min = "1ms", max = "1d", doc = "Maximum duration of a lock-out.")
        Duration longest,
    @Key(
            fallback = "1h",
            min = "1s",
            max = "30d",
            doc = "How long failed logins are remembered after a lock-out ends.")
        Duration forget,
    @Key(
            fallback = "50000",
            min = "100",
            max = "10000000",
            doc = "Maximum number of tracked entries of each kind. The oldest are evicted.")
        int entries,
    @Key(
            fallback = "[127.0.0.0/8, \"::1/128\"]",
            doc =
                "Networks that many clients share. Their addresses are never locked out as a"
                    + " whole, but individual users there can be.")
        List<Cidr> trustedAddresses) {

  public static final LockoutSettings DEFAULT = Schema.defaults(LockoutSettings.class);

  /** No locks. */
  public static final LockoutSettings OFF =
      new LockoutSettings(0, 0, 0, Duration.ZERO, Duration.ZERO, Duration.ZERO, 1, List.of());

  public LockoutSettings {
    trustedAddresses = List.copyOf(trustedAddresses);
    if (longest.compareTo(first) < 0) {
      throw ConfigException.of("longest", "must not be less than the setting 'first'");
    }
  }
}
