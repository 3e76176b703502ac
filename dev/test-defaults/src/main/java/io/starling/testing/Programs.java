package io.starling.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Programs that some tests need, and that the README does not ask for. */
public final class Programs {

  private Programs() {}

  /** Skips the test unless the program is on the path. CI counts such a skip as a failure. */
  public static void assumeInstalled(String name) {
    TierGuard.requireTier(name);
    String[] folders = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1);
    assumeTrue(
        Stream.of(folders).anyMatch(folder -> Files.isExecutable(Path.of(folder, name))),
        name + " is not installed");
  }
}
