package io.starling.graphql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A schema that consists of several files. They are joined, with a comment before each. */
final class SchemaFiles {

  private static final String HEADING = "# file: ";
  private static final Pattern NAME = Pattern.compile("[^.].*\\.(graphqls?|gql)");
  private static final Pattern LINE = Pattern.compile("^line (\\d{1,9}):");

  /** Reads one file as text. */
  interface Reader {
    String read(Path file) throws IOException;
  }

  private SchemaFiles() {}

  /** Returns the schema files below a folder as one schema, in the order of their paths. */
  static String join(Path folder, Reader reader) throws IOException {
    StringBuilder schema = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(SchemaFiles::isSchema).sorted().toList()) {
        schema.append(HEADING).append(folder.relativize(file)).append('\n');
        schema.append(reader.read(file).stripTrailing()).append('\n');
      }
    }
    if (schema.isEmpty()) {
      throw new IOException("it has no .graphql, .graphqls or .gql files");
    }
    return schema.toString();
  }

  private static boolean isSchema(Path file) {
    return NAME.matcher(String.valueOf(file.getFileName())).matches() && Files.isRegularFile(file);
  }

  /** Maps an error's line in a joined schema back to its original file and line. */
  static String locate(String error, String schema) {
    Matcher line = LINE.matcher(error);
    if (!schema.startsWith(HEADING) || !line.find()) {
      return error;
    }
    List<String> before = schema.lines().limit(Long.parseLong(line.group(1))).toList().reversed();
    int own = (int) before.stream().takeWhile(text -> !text.startsWith(HEADING)).count();
    return own == before.size()
        ? error
        : before.get(own).substring(HEADING.length())
            + ", line "
            + own
            + ":"
            + error.substring(line.end());
  }
}
