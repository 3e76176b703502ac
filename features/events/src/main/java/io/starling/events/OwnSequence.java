package io.starling.events;

import io.starling.store.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Which sequence a node's own events are, by the name of an empty file beside them.
 *
 * <p>A log that was damaged opens as another sequence, since others may know what it has lost. What
 * is left of it has been read as the old one, and must not come again. So it becomes a copy of the
 * old sequence, like those on other nodes, and the node begins a new log.
 *
 * <pre>
 *   log-*, sequence-S  ->  ended-S/  ->  copy-S/
 * </pre>
 *
 * @param folder of the node's own log
 * @param copies tells the folder of a copy by its sequence
 */
record OwnSequence(Path folder, LongFunction<Path> copies) {

  private static final String NOTE = "sequence-";
  private static final String ENDED = "ended-";

  /**
   * Notes the sequence of a log that was just opened.
   *
   * @return false when its events were written as another one: then it is to be closed, and to
   *     {@link #end}
   */
  boolean note(EventLog log) throws IOException {
    List<Long> noted = sequences(NOTE);
    if (noted.contains(log.sequence())) {
      return true;
    }
    if (!noted.isEmpty() && log.size() > 0) {
      return false;
    }
    forget();
    Files.createFile(path(NOTE, log.sequence()));
    FileDisk.sync(folder);
    return true;
  }

  /**
   * Returns whether the copy in a folder is a log of this node that has {@linkplain #end ended}.
   */
  static boolean wasOwn(Path copy) throws IOException {
    return !HistoryFolders.behind(NOTE, copy).isEmpty();
  }

  /** Lets the events pass for whatever sequence their log has when it is opened next. */
  void forget() throws IOException {
    for (long sequence : sequences(NOTE)) {
      Files.delete(path(NOTE, sequence));
      FileDisk.sync(folder);
    }
  }

  /** Makes the events a copy of the sequence that they were written as. */
  void end() throws IOException {
    Files.createDirectory(path(ENDED, sequences(NOTE).getFirst()));
    FileDisk.sync(folder);
    finishEnding();
  }

  /** Finishes what {@link #end} has begun, if anything; before the log is opened. */
  void finishEnding() throws IOException {
    for (long sequence : sequences(ENDED)) {
      Path ended = path(ENDED, sequence);
      for (Path file : contents()) {
        if (Files.isRegularFile(file)) {
          Files.move(file, ended.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
      }
      FileDisk.sync(ended);
      FileDisk.sync(folder);
      HistoryFolders.delete(copies.apply(sequence)); // Files were restored, and damaged again.
      Files.move(ended, copies.apply(sequence));
      FileDisk.sync(folder);
    }
  }

  private Path path(String prefix, long sequence) {
    return folder.resolve(prefix + HexFormat.of().toHexDigits(sequence));
  }

  private List<Long> sequences(String prefix) throws IOException {
    return HistoryFolders.behind(prefix, folder).stream()
        .map(HexFormat::fromHexDigitsToLong)
        .toList();
  }

  private List<Path> contents() throws IOException {
    try (Stream<Path> contents = Files.list(folder)) {
      return contents.toList();
    }
  }
}
