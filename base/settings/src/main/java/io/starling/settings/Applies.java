package io.starling.settings;

/** When a running node uses the new value of a {@link Key}. */
public enum Applies {
  /** After a restart. That includes the content of the file that the key names. */
  AT_RESTART,
  /**
   * After a restart, and until then the rest of its section keeps its values too. This is for a
   * partner's address, so that the credentials of one server are never sent to another.
   */
  AT_RESTART_WITH_SECTION,
  /** Another path needs a restart, but the node follows the content of the file. */
  TO_FILE_CONTENT,
  /** At a reload. That includes all keys below this one, and the content of their files. */
  AT_RELOAD;

  /** Returns when a key applies that is below a key with this declaration. */
  public Applies below(Key key) {
    return this == AT_RELOAD ? this : key.applies();
  }
}
