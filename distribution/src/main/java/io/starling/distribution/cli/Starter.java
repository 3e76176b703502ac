package io.starling.distribution.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import io.starling.cli.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A new project: the templates in an installation's folder {@code starter}, and its clients. */
final class Starter {
  /** The language of the project's service. */
  enum Language {
    TYPESCRIPT,
    PYTHON,
    JAVA
  }

  /** A project's extras, beyond its page and service. Each variant includes the previous one. */
  enum Variant {
    PLAIN,
    POSTGRES,
    ACCOUNTS;

    /** Returns the folders of templates. A later layer's file replaces one of the same name. */
    private List<String> layers() {
      return switch (this) {
        case PLAIN -> List.of("");
        case POSTGRES -> List.of("", "postgres");
        case ACCOUNTS -> List.of("", "postgres", "accounts");
      };
    }

    private Set<String> markers() {
      return switch (this) {
        case PLAIN -> Set.of("NO_ACCOUNTS");
        case POSTGRES -> Set.of("POSTGRES", "NO_ACCOUNTS");
        case ACCOUNTS -> Set.of("POSTGRES", "ACCOUNTS");
      };
    }
  }

  /** The project's folder for a copy of the program. */
  static final String PROGRAM = ".program";

  /** A template line that only the variants with its marker get, without the marking comment. */
  private static final Pattern MARKED_LINE =
      Pattern.compile(
          "(?m)^(.*) (?:#|//|--|<!--|/\\*) @(POSTGRES|ACCOUNTS|NO_ACCOUNTS)@(?: -->| \\*/)?\\R");

  private final Map<Path, byte[]> files = new TreeMap<>();

  /** The source of each file in {@link #PROGRAM}. */
  private final Map<Path, Path> programFiles = new TreeMap<>();

  Starter(Path home, Language language, Variant variant) throws IOException {
    Map<String, String> placeholders = new HashMap<>();
    placeholders.put("@HOME@", isImage(home) ? addProgram(home) : home.toString());
    placeholders.put("@TYPESCRIPT_CLIENT@", addClient(home, ".tgz"));
    if (language == Language.PYTHON) {
      placeholders.put("@PYTHON_CLIENT@", addClient(home, ".whl"));
    } else if (language == Language.JAVA) {
      placeholders.put("@JAVA_CLIENT_VERSION@", addMavenRepository(home));
    }
    for (Path templates : templateFolders(home, language, variant)) {
      for (Path template : filesIn(templates)) {
        String text =
            MARKED_LINE
                .matcher(Files.readString(template))
                .replaceAll(line -> variant.markers().contains(line.group(2)) ? "$1\n" : "");
        for (var placeholder : placeholders.entrySet()) {
          text = text.replace(placeholder.getKey(), placeholder.getValue());
        }
        // Build tools leave out a file that is named .gitignore.
        String name = templates.relativize(template).toString().replaceFirst("^_", ".");
        files.put(Path.of(name), text.getBytes(UTF_8));
      }
    }
  }

  /** Only the container image has this file, which replaces the launch script there. */
  private static boolean isImage(Path home) {
    return Files.exists(home.resolve("node.options"));
  }

  /**
   * Adds the program, because the project runs on the host, which cannot see the image's files.
   * Returns its path in the project. The class cache would not fit the copied jars.
   */
  private String addProgram(Path home) throws IOException {
    for (String part : List.of("bin", "legal", "lib", "runtime")) {
      for (Path file : filesIn(home.resolve(part))) {
        if (!file.toString().endsWith(".aot")) {
          programFiles.put(Path.of(PROGRAM).resolve(home.relativize(file)), file);
        }
      }
    }
    return PROGRAM;
  }

  /** Returns whether the project gets its own copy of the program. */
  boolean includesProgram() {
    return !programFiles.isEmpty();
  }

  /** Each layer has the folder {@code common}, and can have one for the service's language. */
  private static List<Path> templateFolders(Path home, Language language, Variant variant) {
    List<Path> folders = new ArrayList<>();
    for (String name : variant.layers()) {
      Path layer = home.resolve("starter").resolve(name);
      Path service = layer.resolve(language.name().toLowerCase(Locale.ROOT));
      folders.add(layer.resolve("common"));
      if (Files.isDirectory(service)) {
        folders.add(service);
      }
    }
    return folders;
  }

  /** Adds a client's package, and returns its path in the project. */
  private String addClient(Path home, String extension) throws IOException {
    Path clients = home.resolve("clients");
    for (Path client : Files.isDirectory(clients) ? filesIn(clients) : List.<Path>of()) {
      if (client.toString().endsWith(extension)) {
        String name = "vendor/" + client.getFileName();
        files.put(Path.of(name), Files.readAllBytes(client));
        return name;
      }
    }
    throw new CommandFailure(
        "starling: a project needs the client library "
            + clients.resolve("*" + extension)
            + ", which this installation lacks.\n"
            + "If you have built Starling yourself, install Node.js and build it again.");
  }

  /** Adds the repository with the Java client and the testkit, and returns their version. */
  private String addMavenRepository(Path home) throws IOException {
    Path clients = home.resolve("clients");
    for (Path file : filesIn(clients.resolve("maven"))) {
      files.put(Path.of("vendor").resolve(clients.relativize(file)), Files.readAllBytes(file));
    }
    Path versions = clients.resolve("maven/io/starling/starling-client");
    return versions.relativize(filesIn(versions).getFirst()).getName(0).toString();
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Writes the project. If any existing file is in the way, it writes nothing. */
  void writeTo(Path folder) throws IOException {
    Set<String> conflicts = new TreeSet<>();
    if (includesProgram() && Files.exists(folder.resolve(PROGRAM), NOFOLLOW_LINKS)) {
      conflicts.add(folder.resolve(PROGRAM).toString());
    }
    for (Path name : files.keySet()) {
      Path file = folder.resolve(name);
      for (Path path = file; path != null; path = path.getParent()) {
        if (Files.exists(path, NOFOLLOW_LINKS) && (path.equals(file) || !Files.isDirectory(path))) {
          conflicts.add(path.toString());
        }
      }
    }
    if (!conflicts.isEmpty()) {
      throw new CommandFailure(
          "starling: nothing was written, because these files exist. Move them, or choose another"
              + " folder:\n  "
              + String.join("\n  ", conflicts));
    }
    for (var file : files.entrySet()) {
      Files.write(withParents(folder.resolve(file.getKey())), file.getValue(), CREATE_NEW);
    }
    for (var file : programFiles.entrySet()) {
      Files.copy(file.getValue(), withParents(folder.resolve(file.getKey())));
    }
  }

  private static Path withParents(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return file;
  }
}
