import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Writes the Javadoc that the distribution includes: {@code BuildJavadoc FOLDER CLASS_PATH
 * PACKAGE_FOLDER...}. It does nothing if the sources are unchanged, whereas Maven's plugin would
 * cost every build its download and a run.
 */
final class BuildJavadoc {
  private static final String OPTIONS = "-quiet -notimestamp --no-fonts -Xdoclint:none";

  private BuildJavadoc() {}

  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    List<String> arguments = new ArrayList<>(List.of(OPTIONS.split(" ")));
    arguments.addAll(List.of("-d", args[0], "-classpath", args[1]));
    StringBuilder versions = new StringBuilder();
    for (Path source : sourcesIn(List.of(args).subList(2, args.length))) {
      arguments.add(source.toString());
      versions.append(source + " " + Files.getLastModifiedTime(source) + "\n");
    }
    Path stamp = Path.of(folder + ".made-from");
    if (Files.exists(stamp) && Files.readString(stamp).contentEquals(versions)) {
      return;
    }

    Files.deleteIfExists(stamp);
    delete(folder);
    ToolProvider javadoc = ToolProvider.findFirst("javadoc").orElseThrow();
    int status = javadoc.run(System.out, System.err, arguments.toArray(String[]::new));
    if (status != 0) {
      System.exit(status);
    }
    Files.writeString(stamp, versions);
  }

  private static List<Path> sourcesIn(List<String> packageFolders) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String folder : packageFolders) {
      try (Stream<Path> files = Files.list(Path.of(folder))) {
        files.filter(file -> file.toString().endsWith(".java")).sorted().forEach(sources::add);
      }
    }
    return sources;
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
