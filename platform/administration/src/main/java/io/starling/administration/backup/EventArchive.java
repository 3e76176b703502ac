package io.starling.administration.backup;

import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Provides the stored events for backups, as a stream of opaque chunks.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public interface EventArchive {

  /** Takes the chunks in order. */
  @FunctionalInterface
  interface Sink {
    /** Takes the next chunk. */
    void write(byte[] chunk) throws IOException;
  }

  /** The number of things of one kind, such as retained events. */
  record Count(String kind, long number) {}

  /**
   * What was written.
   *
   * @param counts whose kinds are the keys in the result of {@code starling.backup.create}
   * @param warnings name the events that may be missing
   * @param gaps name the data that the cluster has, but could not reach. They make a backup
   *     incomplete
   */
  record Outcome(List<Count> counts, List<String> warnings, List<String> gaps) {
    /** Creates an outcome without known gaps. */
    public Outcome(List<Count> counts, List<String> warnings) {
      this(counts, warnings, List.of());
    }
  }

  /** Returns "1 task" or "2 tasks" for {@link #survey}, and nothing for 0. */
  static List<String> counted(long number, String noun) {
    return number == 0 ? List.of() : List.of(number + " " + noun + (number == 1 ? "" : "s"));
  }

  /**
   * Names what is deleted with a realm, apart from the events of its histories.
   *
   * @throws io.starling.administration.AdminException if this node cannot find out
   */
  default List<String> survey(Uri realm) {
    return List.of();
  }

  /** Names a realm's data that may be stored only on members that do not answer. */
  default List<String> unreachable(Uri realm) {
    return List.of();
  }

  /** Gives this node's store a few seconds to catch up, if it lacks changes of other members. */
  default void awaitStore() {}

  /** Returns why this node's store, which is the body of every backup, may be out of date. */
  default List<String> storeGaps() {
    return List.of();
  }

  /** Writes the events that these realms have now, on all nodes. */
  Outcome write(Collection<Uri> realms, Sink sink) throws IOException;
}
