package io.starling.store.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link Folder} of the file system, below the root of some {@link OpenFiles}. */
public record FileFolder(OpenFiles files, Path path) implements Folder {

  private static final Logger LOG = LoggerFactory.getLogger(FileFolder.class);

  @Override
  public Disk open() throws IOException {
    return files.open(path);
  }

  @Override
  public Folder subfolder(String name) {
    return new FileFolder(files, path.resolve(name));
  }

  @Override
  public boolean exists() {
    return Files.exists(path);
  }

  @Override
  public void create() throws IOException {
    FileDisk.make(path);
  }

  @Override
  public List<String> list() throws IOException {
    return list(path);
  }

  /** Lists any directory; see {@link Folder#list}. */
  public static List<String> list(Path directory) throws IOException {
    try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.of()) {
      return all.map(child -> String.valueOf(child.getFileName())).toList();
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  @Override
  public void moveFilesInto(String subfolder) throws IOException {
    Path target = path.resolve(subfolder);
    for (String name : list()) {
      if (Files.isRegularFile(path.resolve(name))) {
        Files.move(path.resolve(name), target.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    FileDisk.sync(target);
    FileDisk.sync(path);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(path.resolve(from), path.resolve(to));
    FileDisk.sync(path);
  }

  @Override
  public void delete() {
    delete(path);
  }

  /** Deletes any directory; see {@link Folder#delete}. */
  public static void delete(Path directory) {
    try {
      deleteOrThrow(directory);
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("folder", directory)
          .addKeyValue("error", failure)
          .log("a folder cannot be deleted");
    }
  }

  /** Deletes a directory with its contents, if it exists. */
  public static void deleteOrThrow(Path directory) throws IOException {
    try (Stream<Path> all = Files.exists(directory) ? Files.walk(directory) : Stream.of()) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
