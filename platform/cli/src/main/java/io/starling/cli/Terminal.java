package io.starling.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.settings.VisibleText;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A command's output streams. Output is UTF-8, and each line is flushed at once, so that a pipe
 * sees it. Control characters are made visible.
 *
 * <p>Threads: safe for all; a line is never torn.
 *
 * @param out results
 * @param err errors and notices
 * @param isWatched whether {@code err} is a terminal, so that progress is worth printing
 * @param isOfProcess whether {@code out} is the standard output of this process
 */
public record Terminal(PrintStream out, PrintStream err, boolean isWatched, boolean isOfProcess) {

  private static final int WIDTH = 80;
  private static final Size USUAL = new Size(24, WIDTH);

  /** Wraps streams other than this process's own. */
  public Terminal(PrintStream out, PrintStream err, boolean isWatched) {
    this(out, err, isWatched, false);
  }

  /** Returns the streams of this process. */
  public static Terminal ofProcess() {
    return new Terminal(
        stream(FileDescriptor.out), stream(FileDescriptor.err), isTerminal("/dev/stderr"), true);
  }

  /** The JDK can check only standard input and output. */
  private static boolean isTerminal(String device) {
    try {
      String file = Path.of(device).toRealPath().toString();
      return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty");
    } catch (IOException _) {
      return false;
    }
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** Prints a line of results. */
  public void print(String line) {
    out.print(VisibleText.lines(line) + '\n');
    out.flush();
  }

  /** Prints a part of a long result. */
  public void append(String text) {
    out.print(VisibleText.lines(text));
  }

  /** Returns the maximum line length of a table, which is unlimited for scripts. */
  public int width() {
    return isOfProcess && isTerminal("/dev/stdout") ? WIDTH : Integer.MAX_VALUE;
  }

  /** Returns whether results go to a terminal. */
  public boolean isScreen() {
    return isOfProcess && isTerminal("/dev/stdout");
  }

  /**
   * The size of a screen.
   *
   * @param height in lines
   * @param width in characters
   */
  public record Size(int height, int width) {}

  /** Returns the size of the screen now. */
  public Size size() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String[] size =
          new String(stty.getInputStream().readAllBytes(), US_ASCII).strip().split(" ", -1);
      int height = Integer.parseInt(size[0]);
      return height == 0 ? USUAL : new Size(height, Integer.parseInt(size[1]));
    } catch (IOException | RuntimeException _) {
      return USUAL; // Without stty, as in a container.
    }
  }

  /** Replaces the screen's content with these lines. */
  public void show(List<String> lines) {
    StringBuilder text = new StringBuilder("\u001b[H");
    lines.forEach(line -> text.append(VisibleText.line(line)).append("\u001b[K\n"));
    out.print(text.append("\u001b[J"));
    out.flush();
  }

  /** Returns whether a write has failed because the output is closed. */
  public boolean isUnread() {
    return out.checkError();
  }

  /** Runs the action when the output is closed, even if nothing is being printed. */
  public void onUnread(Runnable action) {
    if (isOfProcess) {
      StandardOutput.onUnread(action);
    }
  }

  /** Overwrites the progress line on a terminal. An empty string erases it. */
  void showProgress(String text) {
    if (isWatched) {
      err.print("\r" + VisibleText.line(text) + "\u001b[K");
      err.flush();
    }
  }

  /** Prints a line to standard error. */
  public void complain(String line) {
    err.print(VisibleText.lines(line) + '\n');
    err.flush();
  }
}
