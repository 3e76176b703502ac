import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway: {@code AnalyzeSources ROOT}. Any warning fails the build. Sources
 * that have passed are skipped until Maven compiles them again.
 *
 * <p>The analysis takes several times as long as the compilation. As a plugin of Maven's compiler,
 * it would delay all tests, and Error Prone would be loaded twice per module.
 */
final class AnalyzeSources {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final int MAX_THREADS = 4;

  private enum Scope {
    MAIN(
        "main",
        "classes",
        "-Xep:MissingSummary:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:JSpecifyMode=true"
            + " -XepOpt:NullAway:AnnotatedPackages=io.starling"),
    TEST("test", "test-classes", "-XepDisableAllWarnings -Xep:NullAway:OFF");

    private final String sources;
    private final String classes;
    private final String checks;

    Scope(String sources, String classes, String checks) {
      this.sources = sources;
      this.classes = classes;
      this.checks = checks;
    }
  }

  private AnalyzeSources() {}

  public static void main(String[] args)
      throws IOException, InterruptedException, ExecutionException {
    List<Path> modules = modules(Path.of(args[0]));
    int cores = Runtime.getRuntime().availableProcessors();
    List<Analysis> analyses = outdatedAnalyses(modules);
    // The largest start first, so that all threads finish at about the same time.
    analyses.sort(Comparator.comparingInt((Analysis each) -> each.sources().size()).reversed());
    // The JIT compiler needs the other cores.
    int threads = Math.clamp(cores / 2, 1, MAX_THREADS);
    boolean hasFindings = false;
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (Future<String> result : pool.invokeAll(analyses)) {
        String findings = result.get();
        System.err.print(findings);
        hasFindings |= !findings.isEmpty();
      }
    }
    System.exit(hasFindings ? 1 : 0);
  }

  private static List<Path> modules(Path root) throws IOException {
    return MODULE
        .matcher(Files.readString(root.resolve("pom.xml")))
        .results()
        .map(match -> root.resolve(match.group(1)))
        .toList();
  }

  private static List<Analysis> outdatedAnalyses(List<Path> modules) throws IOException {
    List<Analysis> analyses = new ArrayList<>();
    for (Path module : modules) {
      for (Scope scope : Scope.values()) {
        List<Path> sources = files(module.resolve("src/" + scope.sources + "/java"), ".java");
        sources.removeIf(file -> file.endsWith("module-info.java"));
        Analysis analysis = new Analysis(module.resolve("target"), scope, sources);
        if (!sources.isEmpty() && !analysis.hasPassed()) {
          analyses.add(analysis);
        }
      }
    }
    return analyses;
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    if (!Files.isDirectory(directory)) {
      return new ArrayList<>();
    }
    try (Stream<Path> all = Files.walk(directory)) {
      return new ArrayList<>(all.filter(file -> file.toString().endsWith(suffix)).toList());
    }
  }

  /** Analyzes a module's main or test sources, and returns the findings, if any. */
  private record Analysis(Path target, Scope scope, List<Path> sources)
      implements Callable<String> {

    /** Records the configuration with which the sources last passed. */
    private Path marker() {
      return target.resolve(scope.classes + ".analyzed");
    }

    boolean hasPassed() throws IOException {
      if (!Files.exists(marker()) || !Files.readString(marker()).equals(configuration())) {
        return false;
      }
      FileTime passed = Files.getLastModifiedTime(marker());
      for (Path file : files(target.resolve(scope.classes), ".class")) {
        if (Files.getLastModifiedTime(file).compareTo(passed) >= 0) {
          return false;
        }
      }
      return true;
    }

    /** The jar names contain the versions of the analyzers. */
    private String configuration() {
      return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> entry.endsWith(".jar"))
          .collect(Collectors.joining("\n", scope.checks + "\n", ""));
    }

    @Override
    public String call() throws IOException {
      StringWriter findings = new StringWriter();
      DiagnosticListener<JavaFileObject> listener =
          finding -> {
            if (finding.getKind() != Diagnostic.Kind.NOTE) {
              findings.write(finding + "\n");
            }
          };
      JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
      try (StandardJavaFileManager files =
          compiler.getStandardFileManager(listener, null, StandardCharsets.UTF_8)) {
        // With an empty processor path, the plugins come from this program's class path.
        files.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
        var units = files.getJavaFileObjectsFromPaths(sources);
        var task = (JavacTask) compiler.getTask(findings, files, listener, options(), null, units);
        task.analyze();
      }
      if (findings.getBuffer().isEmpty()) {
        Files.writeString(marker(), configuration());
      }
      return findings.toString();
    }

    private List<String> options() throws IOException {
      String libraries = Files.readString(target.resolve("analysis.classpath")).strip();
      return List.of(
          "-cp",
          target.resolve(Scope.MAIN.classes) + File.pathSeparator + libraries,
          "-proc:none",
          "-Xlint:-classfile",
          "-XDcompilePolicy=simple",
          "--should-stop=ifError=FLOW",
          "-Xplugin:ErrorProne " + scope.checks);
    }
  }
}
