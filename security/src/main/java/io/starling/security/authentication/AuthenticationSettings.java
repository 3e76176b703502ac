package io.starling.security.authentication;

import io.starling.security.password.PasswordSettings;
import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * How logins are checked.
 *
 * @param passwords how stored forms of passwords are made
 * @param passwordAsTicket whether the method {@code ticket} takes passwords
 * @param hashingThreads zero for half of the processors
 * @param waitingSize bytes, zero for a 32nd of the heap
 */
public record AuthenticationSettings(
    @Key(fallback = "true", doc = "The method `ticket` accepts the user's password.")
        boolean passwordAsTicket,
    @Key(
            fallback = "false",
            doc =
                "Adds the method `scram` of [Autobahn and"
                    + " Crossbar.io](logins.md#autobahns-scram), which is not"
                    + " `wamp-scram`.")
        boolean autobahnScram,
    @Key(inline = true, doc = "How stored forms of passwords are made.") PasswordSettings passwords,
    @Key(
            fallback = "0",
            min = "1",
            max = "64",
            zero = "half of the processors",
            doc =
                "Threads that check passwords. There is one more for users at"
                    + " addresses where they have logged in before.")
        int hashingThreads,
    @Key(
            fallback = "200",
            min = "1",
            max = "100000",
            doc =
                "Logins that may [wait for a password"
                    + " check](passwords.md#serve-many-logins-at-once) in any case; more"
                    + " wait within `waiting-size`. There are two such queues: one for"
                    + " users at addresses where they have logged in before, one for all"
                    + " others.")
        int hashingQueue,
    @Key(
            fallback = "1000",
            min = "1",
            max = "100000",
            doc = "The same for the signature check of tickets and tokens.")
        int signatureQueue,
    @Key(
            bytes = true,
            fallback = "0",
            min = "1KiB",
            max = "64GiB",
            zero = "a 32nd of the heap",
            doc =
                "Memory of the logins in one queue, from which on no more than"
                    + " `hashing-queue` or `signature-queue` may wait. Others are to [come"
                    + " again](logins.md#when-nobody-can-log-in). A login takes 2 KiB, or"
                    + " more if it says much.")
        long waitingSize,
    @Key(
            fallback = "true",
            doc =
                "[Replaces weak stored"
                    + " forms](passwords.md#how-stored-forms-get-better) of a password"
                    + " when a client logs in with the password itself.")
        boolean upgradePasswords,
    @Key(
            fallback = "256",
            min = "1",
            max = "2000",
            doc =
                "[Refused logins](errors.md#refused-logins) that a node remembers for `starling"
                    + " why login` and the console. Those that fail in the same way count as"
                    + " one.")
        int refusedLoginsKept,
    @Key(doc = "When logins are refused because too many have failed.") LockoutSettings lockout) {

  /** The defaults. */
  public static final AuthenticationSettings DEFAULT =
      Schema.defaults(AuthenticationSettings.class);

  /** Returns the same settings with other locks. */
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

  /** Returns how many threads derive keys from passwords. */
  int hashingThreadsMax() {
    return hashingThreads == 0
        ? Math.max(1, Runtime.getRuntime().availableProcessors() / 2)
        : hashingThreads;
  }

  /** Returns the bytes that logins of one queue take when more wait than these in any case. */
  long waitingMax() {
    return waitingSize == 0 ? Runtime.getRuntime().maxMemory() / 32 : waitingSize;
  }
}
