package io.starling.node.config;

import io.starling.administration.backup.BackupSchedule;
import io.starling.security.durable.MergeRules;
import io.starling.security.sealing.KeyRing;
import io.starling.security.sealing.SealingCodec;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import io.starling.store.DiskSettings;
import io.starling.store.StoreSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code store}: how the node stores realms and their content.
 *
 * @param keys null for no encryption
 * @param backups null for the folder {@code backups} of the data directory
 */
public record StorageSettings(
    @Key(inline = true, doc = "The store's files.") DiskSettings disk,
    @Key(
            unset = "none, nothing is encrypted",
            doc =
                "Keys that [encrypt the store](backups.md#encryption), one per line, each 32"
                    + " random bytes in Base64. The first key encrypts, and all of them"
                    + " decrypt.")
        @Nullable Secret keys,
    @Key(unset = "the folder `backups` in the data directory", doc = "Folder for backups.")
        @Nullable Path backups,
    @Key(doc = "Backups that the cluster creates by itself.") BackupSchedule backupSchedule) {

  public StoreSettings settings() {
    return StoreSettings.defaults()
        .withDisk(disk)
        .withCodec(new SealingCodec(keyRing()))
        .withConflicts(new MergeRules());
  }

  /** Returns the store's encryption keys. */
  public KeyRing keyRing() {
    return keys == null ? KeyRing.EMPTY : KeyRing.parse(keys.reveal());
  }

  /** Refuses malformed keys, and a backup schedule without a folder. */
  public StorageSettings {
    if (backupSchedule.isEnabled() && backups == null) {
      throw ConfigException.of(
          "backups",
          "is required for scheduled backups; choose a folder on another disk than the data");
    }
    if (keys != null) {
      try {
        KeyRing.parse(keys.reveal());
      } catch (IllegalArgumentException e) {
        throw ConfigException.of("keys", String.valueOf(e.getMessage()));
      }
    }
  }
}
