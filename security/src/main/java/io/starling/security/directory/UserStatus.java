package io.starling.security.directory;

/**
 * What has become of the user who owns some stored data. Such data names its user together with a
 * {@linkplain SecurityDirectory#createdMillis creation time}, because names are reused. Both sides
 * of a network partition can also create one name, and the earlier user wins the merge.
 */
public enum UserStatus {
  /** The user still has the name. */
  CURRENT,
  /** The user has lost a merge to the name's holder, who takes over the data. */
  MERGED,
  /** The user was deleted, so the data can be discarded. */
  DELETED,
  /** A newer user has the name here, but may lose the merge with another node's store. */
  POSSIBLY_DELETED,
  /** The user is newer than the name's holder, and another node's store may explain why. */
  AWAITED,
  /** The user has lost to a holder who was deleted concurrently, or has no creation time. */
  OVERRULED
}
