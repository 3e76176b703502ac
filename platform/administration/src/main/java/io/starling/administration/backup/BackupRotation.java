package io.starling.administration.backup;

import io.starling.store.disk.FileDisk;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduled backups in a folder. A file gets its final name only when it is complete and
 * verified, so a failure or a crash never displaces a good backup.
 *
 * <p>A copy of a data directory gives its backups the same names as its original. A file that
 * appears later is therefore ignored, unless this node has written it or another member has
 * {@linkplain #accept reported} it.
 *
 * <p>Threads: one creates backups; {@link #newest} is safe for all. Waits for the disk.
 */
public final class BackupRotation {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRotation.class);
  private static final String UNFINISHED = ".incomplete";

  /** Writes a backup into the folder. */
  @FunctionalInterface
  public interface Source {
    /** Returns the backup's {@linkplain EventArchive.Outcome#gaps gaps}. */
    List<String> write(String filename) throws IOException;
  }

  /** A backup was written, but has gaps. */
  public static final class Incomplete extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> gaps;

    private Incomplete(List<String> gaps) {
      super("the backup is incomplete: " + String.join("; ", gaps));
      this.gaps = List.copyOf(gaps);
    }

    /** Returns whether the {@link Source} has reported a gap. */
    public boolean hasGap(String gap) {
      return gaps.contains(gap);
    }
  }

  private final Path folder;
  private final Supplier<String> cluster;
  private final int keep;
  private final Source source;
  private final Instant started;
  private final Set<Instant> ofMembers = ConcurrentHashMap.newKeySet();

  /**
   * Creates a rotation that keeps a number of complete backups.
   *
   * @param cluster is part of each name, so that a cluster that has lost all its disks, or a
   *     restored copy, does not replace the backups of the original
   */
  public BackupRotation(
      Path folder, Supplier<String> cluster, int keep, Instant started, Source source) {
    this.started = started;
    this.folder = folder;
    this.cluster = cluster;
    this.keep = keep;
    this.source = source;
  }

  /** Returns the time of the newest complete backup, ignoring those after a limit. */
  public Optional<Instant> newest(Instant limit) throws IOException {
    return completeUpTo(limit).stream().findFirst();
  }

  /** Notes that a member of this cluster has created a backup at a time. */
  public void accept(Instant time) {
    ofMembers.removeIf(it -> it.isBefore(time) && Files.notExists(fileOf(it)));
    ofMembers.add(time.truncatedTo(ChronoUnit.SECONDS));
  }

  /**
   * Creates a backup, and then deletes the oldest ones.
   *
   * @throws IOException if it fails or is incomplete. An incomplete file stays until the next call
   */
  public void create(Instant now) throws IOException {
    for (Path leftover : find("scheduled-*" + suffix() + UNFINISHED + "{,.tmp}")) {
      Files.deleteIfExists(leftover);
    }
    String name = names().format(now);
    List<String> gaps = source.write(name + UNFINISHED);
    if (!gaps.isEmpty()) {
      throw new Incomplete(gaps);
    }
    if (Files.exists(fileOf(now))) {
      throw new IOException("another node has written " + name + " at the same time");
    }
    Files.move(
        folder.resolve(name + UNFINISHED), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    accept(now);
    FileDisk.sync(folder);
    for (Instant old : completeUpTo(now).stream().skip(keep).toList()) {
      Files.deleteIfExists(fileOf(old));
    }
    warnOfStrangers(now);
  }

  private void warnOfStrangers(Instant now) throws IOException {
    complete()
        .filter(time -> !isOurs(time) && !time.isAfter(now))
        .max(Comparator.naturalOrder())
        .ifPresent(
            time ->
                LOG.atWarn()
                    .addKeyValue("file", fileOf(time))
                    .log(
                        "no reachable member has reported this backup; if a copy of a data"
                            + " directory has written it, stop that copy and delete its backups"));
  }

  private boolean isOurs(Instant time) {
    return !time.isAfter(started) || ofMembers.contains(time);
  }

  private Path fileOf(Instant time) {
    return folder.resolve(names().format(time));
  }

  private Stream<Instant> complete() throws IOException {
    return find("scheduled-*.backup").stream().flatMap(this::timeOf);
  }

  /** Returns this cluster's backups, the newest first. */
  private List<Instant> completeUpTo(Instant limit) throws IOException {
    return complete()
        .filter(this::isOurs)
        .filter(time -> !time.isAfter(limit))
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private String suffix() {
    return "-" + cluster.get() + ".backup";
  }

  private DateTimeFormatter names() {
    return DateTimeFormatter.ofPattern("'scheduled-'yyyyMMdd-HHmmss'" + suffix() + "'", Locale.ROOT)
        .withZone(ZoneOffset.UTC);
  }

  private Stream<Instant> timeOf(Path file) {
    try {
      return Stream.of(names().parse(String.valueOf(file.getFileName()), Instant::from));
    } catch (DateTimeParseException _) {
      return Stream.empty(); // An operator or another cluster has chosen this name.
    }
  }

  private List<Path> find(String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    if (Files.exists(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
        files.forEach(found::add);
      }
    }
    return found;
  }
}
