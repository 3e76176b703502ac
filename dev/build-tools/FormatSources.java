import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Checks or applies google-java-format over every Java file of the repository. The pom here starts
 * it in JDK 25 with the formatter on the class path: {@code FormatSources check|apply DIRECTORY}.
 */
final class FormatSources {
  private static final Set<String> SKIPPED = Set.of("target", "node_modules");
  private static final ToolProvider FORMATTER =
      ToolProvider.findFirst("google-java-format").orElseThrow();
  private static final PrintWriter OUT = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
  private static final PrintWriter ERR = new PrintWriter(System.err, true, StandardCharsets.UTF_8);

  private FormatSources() {}

  public static void main(String[] args) throws IOException {
    boolean apply =
        switch (args[0]) {
          case "apply" -> true;
          case "check" -> false;
          default -> throw new IllegalArgumentException("check or apply, not " + args[0]);
        };
    List<String> options =
        apply ? List.of("--replace") : List.of("--dry-run", "--set-exit-if-changed");

    // Given all files at once, the formatter starts 20 threads, which starve the rest of the build.
    int status =
        sources(Path.of(args[1])).parallelStream()
            .mapToInt(source -> format(options, source))
            .max()
            .orElse(0);
    if (status != 0 && !apply) {
      ERR.println("Format the files above with: ./mvnw -pl dev/build-tools verify -Dformat=apply");
    }
    System.exit(status);
  }

  /** Runs the formatter on one file, and returns its exit status. */
  private static int format(List<String> options, String source) {
    String[] arguments = Stream.concat(options.stream(), Stream.of(source)).toArray(String[]::new);
    return FORMATTER.run(OUT, ERR, arguments);
  }

  private static List<String> sources(Path root) throws IOException {
    List<String> sources = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            String name = directory.getFileName().toString();
            boolean skip =
                !directory.equals(root) && (name.startsWith(".") || SKIPPED.contains(name));
            return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.toString().endsWith(".java")) {
              sources.add(file.toString());
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return sources;
  }
}
