package io.starling.security.directory;

/**
 * What the store records about a user name. Times are milliseconds since 1970, or 0 if unknown.
 *
 * @param createdMillis when the name's holder was created
 * @param deletedMillis when a user of this name was last deleted
 * @param writtenMillis the last write of a user with this name, even if it has lost a merge
 */
public record NameHistory(long createdMillis, long deletedMillis, long writtenMillis) {

  /** The history of a name that the store does not know. */
  public static final NameHistory NONE = new NameHistory(0, 0, 0);

  /** Returns since when the name has belonged to its holder. */
  public long heldSinceMillis() {
    return Math.max(createdMillis, deletedMillis);
  }

  /** Returns whether the name has changed hands, or was given up, after the given time. */
  public boolean isNewerThan(long sinceMillis) {
    return heldSinceMillis() > sinceMillis;
  }

  /**
   * Returns the status of the user who has had the name since the given time.
   *
   * @param hasAllChanges whether this node has fetched the stores of all other members
   */
  public UserStatus statusOf(long sinceMillis, boolean hasAllChanges) {
    if (sinceMillis == heldSinceMillis()) {
      return UserStatus.CURRENT;
    }
    if (isNewerThan(sinceMillis)) {
      boolean isCertain = hasAllChanges || deletedMillis > sinceMillis;
      return isCertain ? UserStatus.DELETED : UserStatus.POSSIBLY_DELETED;
    }
    if (!hasAllChanges || writtenMillis < sinceMillis) {
      return UserStatus.AWAITED;
    }
    // The holder still existed when the newer user was created, so the two were concurrent.
    return createdMillis > deletedMillis ? UserStatus.MERGED : UserStatus.OVERRULED;
  }
}
