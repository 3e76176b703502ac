package io.starling.security.directory;

import io.starling.wamp.uri.Uri;

/** Receives the changes of a draft directory. */
public interface Edits {

  /** Ignores all changes. */
  Edits NONE =
      new Edits() {
        @Override
        public void updated(RealmUpdate update) {}

        @Override
        public void removed(Uri realm) {}
      };

  /** Called with only the objects that have changed. */
  void updated(RealmUpdate update);

  /** Called when a realm was removed, with all that belongs to it. */
  void removed(Uri realm);
}
