package io.starling.administration.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.durable.StoredDocuments;
import io.starling.store.Store;
import io.starling.store.ValueCodec;
import io.starling.store.View;
import io.starling.store.disk.OwnerOnly;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's backups, which are the files in one folder.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
public final class Backups {

  /** The allowed file names, which exclude path traversal. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,199}");

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String SUFFIX = ".backup";

  private final Path folder;
  private final Store store;
  private final ValueCodec codec;
  private final InstantSource clock;

  /**
   * Manages the backups in a folder.
   *
   * @param folder created with the first backup
   * @param codec the store's value codec
   */
  public Backups(Path folder, Store store, ValueCodec codec, InstantSource clock) {
    this.folder = folder;
    this.store = store;
    this.codec = codec;
    this.clock = clock;
  }

  /**
   * A file of the folder.
   *
   * @param bytes its size
   * @param made when it was last written
   */
  public record BackupFile(String filename, long bytes, Instant made) {}

  /**
   * Creates a backup, and verifies it by reading it as a restore would.
   *
   * @param filename null for a name with a timestamp
   * @param realms the realms to include; empty for all
   * @throws IllegalArgumentException if the name is not allowed
   * @throws IOException if it cannot be written or read back, or the file exists
   */
  public BackupFile create(@Nullable String filename, List<String> realms) throws IOException {
    return create(filename, realms, store.view(), null);
  }

  /** A backup with events, and what it contains of them. */
  public record WithEvents(BackupFile file, EventArchive.Outcome events) {}

  /**
   * Like {@link #create(String, List)}, with events. The store is read first, so the events reach
   * at least as far as the positions of consumers and bridges.
   */
  public WithEvents createWithEvents(
      @Nullable String filename, List<String> realms, EventArchive archive) throws IOException {
    archive.awaitStore();
    View view = store.view();
    List<Uri> uris = realmsIn(view, realms);
    List<EventArchive.Outcome> outcome = new ArrayList<>();
    Backup.Events events =
        sink -> {
          EventArchive.Outcome written = archive.write(uris, sink);
          for (String gap : written.gaps()) {
            CombinedArchive.named(Backup.GAPS, sink).write(gap.getBytes(UTF_8));
          }
          List<String> warnings = new ArrayList<>(written.warnings());
          warnings.addAll(deletionsSince(view, uris));
          outcome.add(new EventArchive.Outcome(written.counts(), warnings, written.gaps()));
        };
    return new WithEvents(create(filename, realms, view, events), outcome.getFirst());
  }

  /**
   * Returns a warning for each realm that was deleted.
   *
   * @throws IOException if a later realm had its name, because the events could be that realm's
   */
  private List<String> deletionsSince(View before, List<Uri> realms) throws IOException {
    View now = store.view();
    List<String> warnings = new ArrayList<>();
    for (Uri realm : realms) {
      int deletions = now.incarnation(realm.text()) - before.incarnation(realm.text());
      if (deletions == 1 && now.entries(realm.text()).findAny().isEmpty()) {
        warnings.add(
            "realm " + realm + " was deleted during the backup, which may lack its events");
      } else if (deletions != 0) {
        throw new IOException(
            "realm " + realm + " was deleted and created again during the backup");
      }
    }
    return warnings;
  }

  private static List<Uri> realmsIn(View view, List<String> names) {
    Stream<String> realms =
        names.isEmpty() ? view.entries().map(entry -> entry.key().realm()) : names.stream();
    return realms.distinct().filter(realm -> !realm.isEmpty()).map(Uri::of).toList();
  }

  private BackupFile create(
      @Nullable String filename, List<String> realms, View view, Backup.@Nullable Events events)
      throws IOException {
    Instant now = clock.instant();
    String name = filename == null ? "starling-" + STAMP.format(now) + SUFFIX : filename;
    Path file = file(name);
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder, OwnerOnly.folder());
    }
    Backup.write(file, view, realms, codec, now, events);
    try {
      Backup.check(file, codec, StoredDocuments::check);
    } catch (IOException | RuntimeException e) {
      Files.delete(file);
      throw new IOException(
          "the new backup was deleted, because it cannot be restored: " + e.getMessage(), e);
    }
    return described(file);
  }

  /** Returns the folder, which may not exist yet. */
  public Path folder() {
    return folder;
  }

  /** Returns the files of the folder, by name. */
  public List<BackupFile> list() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> found = files.filter(file -> !file.toString().endsWith(".tmp")).sorted().toList();
      List<BackupFile> described = new ArrayList<>();
      for (Path file : found) {
        described.add(described(file));
      }
      return described;
    }
  }

  /**
   * Reads and verifies a backup.
   *
   * @throws IOException with the reason, if it is damaged
   */
  public Backup read(String filename) throws IOException {
    return Backup.read(file(filename), codec);
  }

  private Path file(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a valid backup name: letters, digits, dots, _ and - are allowed");
    }
    return folder.resolve(name);
  }

  private static BackupFile described(Path file) throws IOException {
    return new BackupFile(
        String.valueOf(file.getFileName()),
        Files.size(file),
        Files.getLastModifiedTime(file).toInstant());
  }
}
