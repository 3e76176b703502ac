package io.starling.security.authentication;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.security.password.Improvement;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades password records after a login with the plain password. The upgrade runs after the
 * response, on the hashing threads, and is skipped if they are overloaded.
 *
 * <p>Threads: safe for all.
 */
final class PasswordUpgrades {

  private static final Logger LOG = LoggerFactory.getLogger(PasswordUpgrades.class);

  /** More than the upgrades that can happen during one login. */
  private static final int REMEMBERED = 1_000;

  private final SecurityDirectory directory;
  private final Improvement improvement;
  private final RecordUpgrade upgrade;
  private final LoginPool pool;
  private final LoginCounters counters;

  /** Maps replaced records to their upgrades, oldest first. */
  private final SequencedMap<List<PasswordRecord>, List<PasswordRecord>> latest =
      new LinkedHashMap<>();

  PasswordUpgrades(
      SecurityDirectory directory,
      Improvement improvement,
      RecordUpgrade upgrade,
      LoginPool pool,
      LoginCounters counters) {
    this.directory = directory;
    this.improvement = improvement;
    this.upgrade = upgrade;
    this.pool = pool;
    this.counters = counters;
  }

  /**
   * Returns whether {@code now} is an upgrade of {@code then}. A proof that was requested before an
   * upgrade is still valid after it.
   */
  synchronized boolean isUpgrade(List<PasswordRecord> then, List<PasswordRecord> now) {
    return now.equals(latest.get(then));
  }

  private synchronized void remember(List<PasswordRecord> then, List<PasswordRecord> now) {
    latest.put(then, now);
    if (latest.size() > REMEMBERED) {
      latest.pollFirstEntry();
    }
  }

  /**
   * Queues an upgrade if the records need one.
   *
   * @param password the verified password
   */
  void consider(Realm realm, Identity identity, String password) {
    if (improvement.isNeeded(identity.passwords(), realm.effectiveMethods())) {
      pool.tidy(() -> improve(realm, identity, password));
    }
  }

  private void improve(Realm realm, Identity identity, String password) {
    Uri keeper = identity.keeperRealm(realm);
    String username = identity.keeper().username();
    List<PasswordRecord> stored = identity.passwords();
    Realm keeping = directory.realm(keeper);
    User now = keeping == null ? null : keeping.user(username);
    if (now == null || !now.passwords().equals(stored)) {
      return; // Another login was faster, or the password was changed.
    }
    List<PasswordRecord> improved = improvement.of(password, stored, realm.effectiveMethods());
    if (improved.equals(stored)) {
      return; // The password cannot be stored in the missing form.
    }
    remember(stored, improved);
    try {
      if (upgrade.replace(keeper, username, stored, improved)) {
        counters.upgraded();
        LOG.atInfo()
            .addKeyValue("realm", keeper)
            .addKeyValue("user", username)
            .log("the stored hashes of a password were upgraded");
      }
    } catch (RuntimeException e) {
      LOG.atWarn()
          .setCause(e)
          .addKeyValue("realm", keeper)
          .addKeyValue("user", username)
          .log("the upgraded hashes of a password could not be saved");
    }
  }
}
