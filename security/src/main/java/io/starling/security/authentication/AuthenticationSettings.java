package io.starling.security.authentication;

import io.starling.security.password.PasswordSettings;
import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * How logins are checked.
 *
 * @param passwords how passwords are hashed
 * @param passwordAsTicket whether the method {@code ticket} accepts passwords
 * @param hashingThreads zero for half of the processors
 * @param waitingSize bytes, zero for a 32nd of the heap
 */
public record AuthenticationSettings(
    @Key(fallback = "true", doc = "Lets the method `ticket` accept the user's password.")
        boolean passwordAsTicket,
    @Key(
            fallback = "false",
            doc =
                "Enables the method `scram` used by [Autobahn and"
                    + " Crossbar.io](logins.md#autobahns-scram), which differs from"
                    + " `wamp-scram`.")
        boolean autobahnScram,
    @Key(inline = true, doc = "How passwords are hashed.") PasswordSettings passwords,
    @Key(
            fallback = "0",
            min = "1",
            max = "64",
            zero = "half of the processors",
            doc =
                "Number of threads that check passwords. One additional thread is"
                    + " reserved for users who have logged in from the same address before.")
        int hashingThreads,
    @Key(
            fallback = "200",
            min = "1",
            max = "100000",
            doc =
                "Guaranteed capacity of the queue of logins that [wait for a password"
                    + " check](logins.md#serve-many-logins-at-once). The queue can grow"
                    + " further, up to `waiting-size`. Users who have logged in from the same"
                    + " address before have a separate queue.")
        int hashingQueue,
    @Key(
            fallback = "1000",
            min = "1",
            max = "100000",
            doc =
                "Guaranteed capacity of the queue of logins that wait for a ticket or"
                    + " token signature check.")
        int signatureQueue,
    @Key(
            bytes = true,
            fallback = "0",
            min = "1KiB",
            max = "64GiB",
            zero = "a 32nd of the heap",
            doc =
                "Memory limit for a login queue that grows beyond `hashing-queue` or"
                    + " `signature-queue`. Further clients are [disconnected and"
                    + " retry](logins.md#temporary-login-failures). A login takes 2 KiB, or"
                    + " more if its HELLO is large.")
        long waitingSize,
    @Key(
            fallback = "true",
            doc =
                "[Upgrades weak password records](logins.md#password-record-upgrades) when a"
                    + " client logs in with a method that sends the plain password.")
        boolean upgradePasswords,
    @Key(
            fallback = "256",
            min = "1",
            max = "2000",
            doc =
                "Number of [refused logins](errors.md#refused-logins) that a node keeps for"
                    + " `starling why login` and the console. Identical failures count as one.")
        int refusedLoginsKept,
    @Key(doc = "Lock-outs after failed logins.") LockoutSettings lockout) {

  public static final AuthenticationSettings DEFAULT =
      Schema.defaults(AuthenticationSettings.class);

  public AuthenticationSettings withLockout(LockoutSettings other) {
    return new AuthenticationSettings(
        passwordAsTicket,
        autobahnScram,
        passwords,
        hashingThreads,
        hashingQueue,
        signatureQueue,
        waitingSize,
        upgradePasswords,
        refusedLoginsKept,
        other);
  }

  /** Returns the number of password hashing threads. */
  int hashingThreadsMax() {
    return hashingThreads == 0
        ? Math.max(1, Runtime.getRuntime().availableProcessors() / 2)
        : hashingThreads;
  }

  /** Returns the byte limit of a login queue that exceeds its guaranteed capacity. */
  long waitingMax() {
    return waitingSize == 0 ? Runtime.getRuntime().maxMemory() / 32 : waitingSize;
  }
}
