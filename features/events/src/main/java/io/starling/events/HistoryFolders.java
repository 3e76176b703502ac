package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.router.port.TopicPattern;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.FileFolder;
import io.starling.store.disk.Folder;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder layout. A history is in {@code FOLDER/REALM/MATCH-URI}, with unsafe characters escaped
 * as {@code %XX}. A realm's retained events are in {@code FOLDER/REALM/retained}.
 */
record HistoryFolders(Path folder, FolderCase letterCase) {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryFolders.class);

  private static final String PLAIN =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";

  /** Cannot clash with a realm's folder, which never begins with a dot. */
  private static final String REMOVED = ".removed-";

  private static final String UNCOUNTED = ".uncounted-";
  private static final String CLOCK = ".clock";
  private static final String SEGMENT = "log-";
  private static final String RETAINED = "retained";

  /** The names that this class gives. Other folders, such as {@code lost+found}, are ignored. */
  private static final Pattern ENCODED = Pattern.compile("[\\w%-][\\w%.-]*(~\\p{XDigit}+)?");

  private static final Pattern HISTORY =
      Pattern.compile("(exact|prefix|wildcard)-[\\w%.-]*(~\\p{XDigit}+)?");

  private static final Pattern GENERATION_AND_HISTORY = Pattern.compile("(\\d{1,18})-(.+)");

  /** File systems limit names to 255 bytes. */
  private static final int NAME_MAX = 160;

  HistoryFolders(Path folder) {
    this(folder, FolderCase.of(folder));
  }

  /**
   * Renames the folders that were named for the other {@link FolderCase}, for example on another
   * machine. Call it before any folder is used.
   */
  void migrate() throws IOException {
    for (Uncounted events : uncounted()) {
      rename(events.folder(), new Uncounted(renamed(events.history), events.generation).folder());
    }
    for (Path realm : realms()) {
      for (Path history : historiesIn(realm)) {
        rename(history, renamed(history));
      }
      rename(realm, renamed(realm));
    }
  }

  private Path renamed(Path path) {
    return path.resolveSibling(withCase(FolderCase.decode(String.valueOf(path.getFileName()))));
  }

  private static void rename(Path from, Path to) throws IOException {
    if (!from.equals(to)) {
      move(from, to);
    }
  }

  /** A shortened name needs no suffix, because it ends with a hash. */
  private String withCase(String name) {
    return name.length() > NAME_MAX ? name : letterCase.encode(name);
  }

  /** Returns the folder of a realm. */
  Path of(Uri realm) {
    return folder.resolve(name(realm.text()));
  }

  /** Returns the folder of a history. */
  Path of(Name history) {
    return of(history.realm()).resolve(name(history.match().wireName() + "-" + history.uri()));
  }

  private record FolderPattern(MatchPolicy match, Uri uri) implements TopicPattern {}

  /**
   * Returns the pattern of the history in a folder. A shortened name gives one that is not in use.
   */
  static TopicPattern patternOf(Path history) {
    String name = FolderCase.decode(String.valueOf(history.getFileName()));
    String[] parts =
        (name.length() > NAME_MAX ? name : URLDecoder.decode(name, StandardCharsets.UTF_8))
            .split("-", 2);
    return new FolderPattern(Objects.requireNonNull(MatchPolicy.of(parts[0])), Uri.of(parts[1]));
  }

  /** Returns the folder of a realm's retained events. */
  Path retained(Uri realm) {
    return of(realm).resolve(RETAINED);
  }

  /** Renames a realm's folder for deletion, and returns its new path. */
  Path setAside(Uri realm) {
    Path aside = unusedName();
    try {
      if (Files.exists(of(realm))) {
        Files.move(of(realm), aside);
      }
    } catch (IOException failure) {
      LOG.atError()
          .addKeyValue("realm", realm)
          .addKeyValue("error", failure)
          .log("cannot delete the events of a deleted realm");
    }
    return aside;
  }

  /** Renames a folder, so that it is gone at once, even after a power cut. */
  Path setAside(Path history) throws IOException {
    return move(history, unusedName());
  }

  /** Renames a folder without waiting for the disk, so a power cut can bring it back. */
  Path discard(Path history) throws IOException {
    return Files.move(history, unusedName());
  }

  /** Moves the events of a deleted history to the folder in which they wait for their count. */
  void setAside(Uncounted events) throws IOException {
    move(events.history, events.folder());
  }

  private static Path move(Path from, Path to) throws IOException {
    Files.move(from, to);
    FileDisk.sync(from.resolveSibling("."));
    return to;
  }

  /**
   * The events of a deleted history whose loss has not been counted yet. They stay in their realm's
   * folder, so a new realm of the same name does not inherit the count.
   *
   * @param history the folder that they were in
   * @param generation the one that replaces them
   */
  record Uncounted(Path history, long generation) {

    Path folder() {
      return history.resolveSibling(UNCOUNTED + generation + "-" + history.getFileName());
    }
  }

  /** Returns the uncounted events of all realms. */
  List<Uncounted> uncounted() throws IOException {
    List<Uncounted> all = new ArrayList<>();
    for (Path realm : realms()) {
      for (String rest : Files.isReadable(realm) ? behind(UNCOUNTED, realm) : List.<String>of()) {
        Matcher name = GENERATION_AND_HISTORY.matcher(rest);
        if (name.matches()) {
          all.add(new Uncounted(realm.resolve(name.group(2)), Long.parseLong(name.group(1))));
        }
      }
    }
    return all;
  }

  private Path unusedName() {
    return folder.resolve(REMOVED + UUID.randomUUID());
  }

  /** Returns the file of the {@link RetentionClock}. */
  Path clock() {
    return folder.resolve(CLOCK);
  }

  /** Returns the folders that were set aside. */
  List<Path> removed() throws IOException {
    return behind(REMOVED, folder).stream().map(rest -> folder.resolve(REMOVED + rest)).toList();
  }

  /** Returns when any history was last written to, in milliseconds since 1970. */
  OptionalLong lastWrite() {
    try {
      return all().stream().flatMapToLong(history -> lastWrite(history).stream()).max();
    } catch (IOException unreadable) { // Opening a history reports it.
      return OptionalLong.empty();
    }
  }

  /** Returns when a log of one history was last written to, in milliseconds since 1970. */
  static OptionalLong lastWrite(Path history) {
    try (Stream<Path> files = Files.walk(history, 2)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).startsWith(SEGMENT))
          .mapToLong(file -> file.toFile().lastModified())
          .max();
    } catch (IOException | UncheckedIOException unreadable) { // Opening the history reports it.
      return OptionalLong.empty();
    }
  }

  /** Returns the folders of all histories. */
  List<Path> all() throws IOException {
    return realms().stream().flatMap(realm -> historiesIn(realm).stream()).toList();
  }

  private List<Path> realms() throws IOException {
    return inside(folder).stream()
        .filter(realm -> ENCODED.matcher(String.valueOf(realm.getFileName())).matches())
        .toList();
  }

  /** Returns the folders of a realm's histories. */
  List<Path> historiesOf(Uri realm) {
    return historiesIn(of(realm));
  }

  /** A folder that cannot be read does not keep other realms from being cleaned up. */
  private static List<Path> historiesIn(Path realm) {
    try {
      return inside(realm).stream()
          .filter(child -> HISTORY.matcher(String.valueOf(child.getFileName())).matches())
          .toList();
    } catch (IOException unreadable) {
      LOG.atWarn()
          .addKeyValue("folder", realm)
          .addKeyValue("error", unreadable)
          .log("a folder cannot be searched for unused histories");
      return List.of();
    }
  }

  /** Returns the suffixes of the file names in a folder that have a prefix. */
  static List<String> behind(String prefix, Path folder) throws IOException {
    return Folder.suffixes(prefix, FileFolder.list(folder));
  }

  private static List<Path> inside(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(parent)) {
      return children.filter(Files::isDirectory).toList();
    }
  }

  private String name(String text) {
    StringBuilder name = new StringBuilder();
    for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
      boolean isPlain =
          PLAIN.indexOf(octet) >= 0 || (octet == '.' && !name.isEmpty()); // Hidden otherwise.
      if (isPlain) {
        name.append((char) octet);
      } else {
        name.append('%').append(HexFormat.of().toHexDigits(octet));
      }
    }
    return withCase(name.length() <= NAME_MAX ? name.toString() : shortened(name.toString(), text));
  }

  private static String shortened(String name, String text) {
    return name.substring(0, NAME_MAX) + "%" + Hashes.sha256Hex(text);
  }
}
