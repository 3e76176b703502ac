package io.starling.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** One run of a packaged node. It needs only the JDK, because trials use it without JUnit. */
public record PackagedNode(Process process, Path readyFile, Path log) {
  private static final Duration STARTUP = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(10);

  /** The listeners' addresses are the only string values in a ready file. */
  private static final Pattern LISTENER = Pattern.compile("\"([^\"]+)\":\"([^\"]+)\"");

  /** Runs a {@code starling start} command whose standard error is redirected to a file. */
  public static PackagedNode start(ProcessBuilder command) throws IOException {
    File log = command.redirectError().file();
    Path readyFile = Path.of(log.getAbsolutePath() + ".ready");
    Files.deleteIfExists(readyFile); // A killed node leaves it.
    List<String> line = new ArrayList<>(command.command());
    line.add("--ready-file=" + readyFile);
    return new PackagedNode(command.command(line).start(), readyFile, log.toPath());
  }

  /** Waits until the node is ready, and returns the address of each listener by its name. */
  public Map<String, String> awaitListeners() {
    long began = System.nanoTime();
    try {
      while (!Files.exists(readyFile) || !process.isAlive()) {
        if (process.waitFor(POLL) || System.nanoTime() - began > STARTUP.toNanos()) {
          throw new IllegalStateException(
              "the node is not ready: " + process + "\n" + Files.readString(log));
        }
      }
      Map<String, String> listeners = new LinkedHashMap<>();
      LISTENER
          .matcher(Files.readString(readyFile))
          .results()
          .forEach(match -> listeners.put(match.group(1), match.group(2)));
      return listeners;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the node was starting", e);
    }
  }
}
