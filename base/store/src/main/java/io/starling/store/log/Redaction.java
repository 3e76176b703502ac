package io.starling.store.log;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes content from a journal's entries. A journal applies it to everything that is appended or
 * read, and {@link Journal#purge} applies it to the files. It can cover more entries over time.
 *
 * <p>Threads: safe for all.
 */
public interface Redaction {

  /** Leaves all entries unchanged. */
  Redaction NONE =
      new Redaction() {
        @Override
        public JournalEntry apply(JournalEntry entry) {
          return entry;
        }

        @Override
        public long version() {
          return 0;
        }

        @Override
        public Collection<Long> idsSince(long version) {
          return List.of();
        }
      };

  /**
   * Returns a replacement with the same id, time and length. Returns the same object if the entry
   * needs no change.
   */
  JournalEntry apply(JournalEntry entry);

  /** Identifies what is redacted now, across restarts; 0 if nothing is. */
  long version();

  /**
   * Returns the ids of the entries that are redacted now, but may not have been in an earlier
   * version. Returns null if entries with any id can be affected.
   */
  @Nullable Collection<Long> idsSince(long version);
}
