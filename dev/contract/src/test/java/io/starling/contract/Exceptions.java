package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code exceptions.txt}, the only place where a subject can be exempted from a test. */
public final class Exceptions {

  private static final Path FILE = Path.of("exceptions.txt");
  private static final Pattern ENTRY = Pattern.compile("(.+?): +\\S.*");
  private static final Map<String, Set<String>> SECTIONS = read();

  private Exceptions() {}

  /** Returns a section's subjects. A missing section exempts nothing. */
  public static Set<String> in(String section) {
    return Set.copyOf(SECTIONS.getOrDefault(section, Set.of()));
  }

  /**
   * Fails unless each discovered subject is either tested or listed in the section. An exception
   * for a subject that is tested, or does not exist, fails too.
   */
  public static void assertCovered(
      String section, Collection<String> discovered, Collection<String> tested) {
    assertThat(Stream.concat(tested.stream().distinct(), in(section).stream()))
        .as("the tested subjects, and those under [%s] in %s", section, FILE)
        .containsExactlyInAnyOrderElementsOf(Set.copyOf(discovered));
  }

  /** Returns the names of the sections that start with a prefix, without it. */
  static List<String> sectionsAfter(String prefix) {
    return SECTIONS.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  private static Map<String, Set<String>> read() {
    try {
      return parse(Files.readString(FILE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<String, Set<String>> parse(String text) {
    Map<String, Set<String>> sections = new HashMap<>();
    Set<String> section = null;
    for (String line : text.replaceAll("\\R +", " ").lines().toList()) {
      if (line.matches("\\[.+]")) {
        section =
            sections.computeIfAbsent(line.substring(1, line.length() - 1), _ -> new HashSet<>());
      } else if (!line.isBlank() && !line.startsWith("#")) {
        Matcher entry = ENTRY.matcher(line);
        if (section == null || !entry.matches()) {
          throw new IllegalArgumentException("an exception needs a section and a reason: " + line);
        }
        section.addAll(List.of(entry.group(1).split(", ", -1)));
      }
    }
    return sections;
  }
}
