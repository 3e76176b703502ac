package io.starling.cli;

import io.starling.documents.InvalidDocumentException;
import io.starling.documents.Problem;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments, output and exit codes of every {@code check} command. */
public final class DocumentCheck {
  /** How a kind with its own syntax locates an error, in a file or in a folder of files. */
  private static final Pattern OWN_LINE = Pattern.compile("(?:([^:]+), )?line (\\d{1,9}): ");

  @Option(
      names = "--strict",
      description = "Treats warnings as errors; in a configuration, only unknown keys.")
  private boolean strict;

  @Option(names = "--json", description = "Prints results as JSON, for scripts.")
  private boolean json;

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "The files to check.")
  private List<Path> files = List.of();

  public DocumentCheck() {}

  /** Creates a check for a command that parses its own arguments. */
  public DocumentCheck(List<Path> files, boolean strict, boolean json) {
    this.files = files;
    this.strict = strict;
    this.json = json;
  }

  public boolean isStrict() {
    return strict;
  }

  /** Checks files of one kind, whose text {@code source} returns. */
  public int run(Terminal terminal, DocumentKind<?> kind, Function<Path, String> source) {
    return run(
        terminal,
        (file, warnings) -> {
          try {
            ParsedDocuments<?> parsed = ParsedDocuments.offline(kind, source.apply(file));
            List<Problem> found = parsed.warningProblems();
            if (strict && !parsed.warningProblems().isEmpty()) {
              throw new InvalidDocumentException(found);
            }
            found.forEach(warning -> warnings.add(locate(file, warning)));
          } catch (InvalidDocumentException e) {
            throw new ConfigException(e.problems().stream().map(it -> locate(file, it)).toList());
          } catch (IllegalArgumentException e) {
            throw new ConfigException(
                List.of(locate(file, new Problem(0, "", String.valueOf(e.getMessage())))));
          }
        });
  }

  /**
   * Checks every file, and returns the highest exit code.
   *
   * @param check adds a file's warnings to the list, and throws a {@link ConfigException} for
   *     errors
   */
  public int run(Terminal terminal, BiConsumer<Path, List<ConfigProblem>> check) {
    int code = ExitCode.DONE;
    List<Object> results = new ArrayList<>();
    for (Path file : files) {
      List<ConfigProblem> warnings = new ArrayList<>();
      List<ConfigProblem> errors = List.of();
      try {
        check.accept(file, warnings);
      } catch (ConfigException invalid) {
        errors = invalid.problems();
        code = ExitCode.USAGE;
      } catch (CommandFailure unreadable) {
        String reason =
            String.valueOf(unreadable.getMessage()).replace("starling: " + file + " ", "");
        errors = List.of(new ConfigProblem(null, "", reason));
        code = Math.max(code, ExitCode.FAILED);
      }
      if (json) {
        Map<String, Object> result =
            AdminOptions.given("file", file.toString(), "valid", errors.isEmpty());
        result.put("errors", errors.stream().map(it -> json(file, it)).toList());
        result.put("warnings", warnings.stream().map(it -> json(file, it)).toList());
        results.add(result);
      } else {
        warnings.forEach(warning -> terminal.complain("warning: " + text(file, warning)));
        errors.forEach(error -> terminal.complain(text(file, error)));
        if (errors.isEmpty()) {
          terminal.print(file + ": ok");
        }
      }
    }
    if (json) {
      terminal.print(Json.write(results));
    }
    return code;
  }

  /** A problem with the whole document is reported at its first line. */
  private static ConfigProblem locate(Path file, Problem problem) {
    Matcher own = OWN_LINE.matcher(problem.message());
    if (problem.line() == 0 && own.lookingAt()) {
      Path part = own.group(1) == null ? file : file.resolve(own.group(1));
      String message = problem.message().substring(own.end());
      return locate(part, new Problem(Integer.parseInt(own.group(2)), "", message));
    }
    Origin place = new Origin.InFile(file.toString(), Math.max(1, problem.line()), 0);
    return new ConfigProblem(place, problem.pointer(), problem.message());
  }

  private static String text(Path file, ConfigProblem problem) {
    boolean namesFile =
        problem.origin() instanceof Origin.InFile || problem.message().startsWith(file + ":");
    return namesFile ? problem.toString() : file + ": " + problem;
  }

  private static Map<String, Object> json(Path file, ConfigProblem problem) {
    Origin.InFile place = problem.origin() instanceof Origin.InFile known ? known : null;
    return AdminOptions.given(
        "file",
        place == null ? file.toString() : place.file(),
        "line",
        place == null ? null : place.line(),
        "path",
        problem.key(),
        "message",
        problem.message());
  }
}
