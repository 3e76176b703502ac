import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes the console, a web page that is packaged with the node: {@code BuildConsole CONSOLE}. That
 * takes Node.js with npm. Without them, or without the packages that npm fetches, it says that the
 * console is left out, which fails the build only with {@code STARLING_REQUIRE_NPM=true}.
 *
 * <p>A console that is newer than all that it was made from is kept.
 */
final class BuildConsole {

  private final Path console;
  private final Path made;

  private BuildConsole(Path console) {
    this.console = console;
    this.made = console.resolve("target/classes");
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    BuildConsole build = new BuildConsole(Path.of(args[0]).toRealPath());
    if (build.isNewest()) {
      return;
    }
    delete(build.made);
    // Maven has copied it there, and takes nothing away.
    delete(build.console.resolve("../../distribution/target/classes/starling-console"));
    try {
      build.make();
    } catch (IOException failed) {
      System.err.println("The console is left out: " + failed.getMessage());
      if ("true".equals(System.getenv("STARLING_REQUIRE_NPM"))) {
        System.exit(1);
      }
    }
  }

  private boolean isNewest() throws IOException {
    Path page = made.resolve("starling-console/index.html");
    if (Files.notExists(page)) {
      return false;
    }
    FileTime time = timeOf(page);
    try (Stream<Path> beside = Files.list(console);
        Stream<Path> sources = Files.walk(console.resolve("src"));
        Stream<Path> others = Files.walk(console.resolve("public"))) {
      return Stream.of(beside, sources, others, Stream.of(console.resolve("../../docs/alarms.md")))
          .flatMap(files -> files)
          .filter(Files::isRegularFile)
          .allMatch(source -> timeOf(source).compareTo(time) < 0);
    }
  }

  private static FileTime timeOf(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      List<Path> files;
      try (Stream<Path> all = Files.walk(folder)) {
        files = all.sorted(Comparator.reverseOrder()).toList();
      }
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  private void make() throws IOException, InterruptedException {
    Path installed = console.resolve("node_modules/.package-lock.json");
    if (Files.notExists(installed)
        || timeOf(installed).compareTo(timeOf(console.resolve("package-lock.json"))) < 0) {
      run("npm", "ci");
    }
    run("npm", "run", "--silent", "build");
  }

  private void run(String... command) throws IOException, InterruptedException {
    int code;
    try {
      code = new ProcessBuilder(command).directory(console.toFile()).inheritIO().start().waitFor();
    } catch (IOException missing) {
      throw new IOException("there is no Node.js with npm", missing);
    }
    if (code != 0) {
      throw new IOException(String.join(" ", command) + " has ended with " + code);
    }
  }
}
