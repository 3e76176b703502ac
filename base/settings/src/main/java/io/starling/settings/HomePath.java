package io.starling.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Paths as people write them: {@code ~/} is their home folder, as in a shell. */
public final class HomePath {
  private static final String HOME = "~/";

  private HomePath() {}

  /** Returns the home folder of the user who runs this process. */
  public static Path home() {
    String home = System.getenv().getOrDefault("HOME", "");
    return Path.of(home.isEmpty() ? System.getProperty("user.home") : home);
  }

  /** Returns the folder {@code .starling}, which the user's commands and nodes share. */
  public static Path userFolder() {
    return home().resolve(".starling");
  }

  /** Returns a path, which is taken word for word where there is such a file or folder. */
  public static Path of(String text) {
    return of(text, Files::exists);
  }

  static Path of(String text, Predicate<Path> exists) {
    Path literal = Path.of(text);
    return text.startsWith(HOME) && !exists.test(literal)
        ? home().resolve(text.substring(HOME.length()))
        : literal;
  }
}
