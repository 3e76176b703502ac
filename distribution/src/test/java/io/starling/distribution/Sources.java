package io.starling.distribution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java files of all modules that the root pom lists, for tests that search the code. */
public final class Sources {

  private static final Path ROOT = Path.of("..");
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private Sources() {}

  /** Returns the files of the product. */
  public static List<Path> main() {
    return below("src/main/java");
  }

  /** Returns the files of the tests. */
  public static List<Path> tests() {
    return below("src/test/java");
  }

  /** Returns the folders of the modules, relative to the root. */
  public static List<String> modules() {
    return MODULE.matcher(read(ROOT.resolve("pom.xml"))).results().map(it -> it.group(1)).toList();
  }

  /** Returns the content of a file. */
  public static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> below(String folder) {
    List<Path> found = new ArrayList<>();
    for (String module : modules()) {
      Path sources = ROOT.resolve(module).resolve(folder);
      try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.of()) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(found::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found;
  }
}
