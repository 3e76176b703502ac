package io.starling.distribution.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import io.starling.cli.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A new project: the templates in an installation's folder {@code starter}, and its clients. */
final class Starter {
  /** The language of the project's service. */
  enum Language {
    TYPESCRIPT,
    PYTHON
  }

  private final Map<Path, byte[]> files = new TreeMap<>();

  Starter(Path home, Language language) throws IOException {
    Map<String, String> placeholders = new HashMap<>();
    placeholders.put("@HOME@", home.toString());
    placeholders.put("@TYPESCRIPT_CLIENT@", addClient(home, ".tgz"));
    if (language == Language.PYTHON) {
      placeholders.put("@PYTHON_CLIENT@", addClient(home, ".whl"));
    }
    for (String part : List.of("common", language.name().toLowerCase(Locale.ROOT))) {
      Path templates = home.resolve("starter").resolve(part);
      for (Path template : filesIn(templates)) {
        String text = Files.readString(template);
        for (var placeholder : placeholders.entrySet()) {
          text = text.replace(placeholder.getKey(), placeholder.getValue());
        }
        // Build tools leave out a file that is named .gitignore.
        String name = templates.relativize(template).toString().replaceFirst("^_", ".");
        files.put(Path.of(name), text.getBytes(UTF_8));
      }
    }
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
            + "The container image cannot create projects, because a project starts its own node"
            + " on your machine. Install Starling's archive or Debian package there, and run its"
            + " 'starling init'.\n"
            + "If you have built Starling yourself, install Node.js and build it again.");
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Writes the project. If any existing file is in the way, it writes nothing. */
  void writeTo(Path folder) throws IOException {
    Set<String> conflicts = new TreeSet<>();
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
      Path path = folder.resolve(file.getKey()).toAbsolutePath();
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue(), CREATE_NEW);
    }
  }
}
