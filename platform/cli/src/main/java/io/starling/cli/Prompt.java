package io.starling.cli;

import io.starling.settings.VisibleText;
import java.io.BufferedReader;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Questions on the terminal. */
public final class Prompt {
  /** The controlling terminal, even if standard input and output are redirected. */
  private static final Path TERMINAL = Path.of("/dev/tty");

  private Prompt() {}

  /** Standard input and output, if they are the terminal. */
  @SuppressWarnings("SystemConsoleNull") // It can be null without jdk.internal.le.
  private static @Nullable Console console() {
    Console console = System.console();
    return console != null && console.isTerminal() ? console : null;
  }

  /** Returns whether standard input and output are a terminal. */
  static boolean isPossible() {
    return console() != null;
  }

  /** Returns whether the answer to a question is yes. */
  static boolean confirms(String question) {
    Console console = console();
    String answer =
        console == null
            ? null
            : console.readLine(Locale.ROOT, "%s [y/N] ", VisibleText.lines(question));
    return answer != null && answer.strip().matches("(?i)y|yes");
  }

  /**
   * Asks for a secret.
   *
   * @return null without a terminal, because a script must not block
   */
  static @Nullable String secret(String whose) {
    Console console = console();
    char[] typed = console == null ? null : console.readPassword("Secret of %s: ", whose);
    return typed == null ? null : new String(typed);
  }

  /**
   * Asks for a new password, twice.
   *
   * @throws CommandFailure when there is no terminal, or the answers differ
   */
  public static String newPassword() {
    Console console = console();
    List<String> answers =
        console == null
            ? askedOnTerminal("New password: ", "Again: ")
            : List.of(read(console, "New password: "), read(console, "Again: "));
    if (!answers.getFirst().equals(answers.getLast())) {
      throw new CommandFailure("starling: the two passwords differ");
    }
    return answers.getFirst();
  }

  private static String read(Console console, String question) {
    char[] typed = console.readPassword("%s", question);
    return typed == null ? "" : new String(typed);
  }

  private static List<String> askedOnTerminal(String... questions) {
    List<String> answers = new ArrayList<>();
    Thread restoring = new Thread(() -> echo("echo"));
    try (OutputStream out = Files.newOutputStream(TERMINAL);
        BufferedReader in = Files.newBufferedReader(TERMINAL)) {
      Runtime.getRuntime().addShutdownHook(restoring); // Restores the echo after Ctrl-C.
      if (!echo("-echo")) {
        throw new IOException("stty could not turn off the terminal's echo");
      }
      for (String question : questions) {
        answers.add(answer(out, in, question));
      }
      return answers;
    } catch (IOException e) {
      throw new CommandFailure(
          "starling: there is no terminal to ask for the password; give it with --password-file");
    } finally {
      if (Runtime.getRuntime().removeShutdownHook(restoring)) {
        echo("echo");
      }
    }
  }

  private static String answer(OutputStream out, BufferedReader in, String question)
      throws IOException {
    out.write(question.getBytes(StandardCharsets.UTF_8));
    String line = in.readLine();
    out.write('\n');
    if (line == null) {
      throw new IOException("the terminal was closed");
    }
    return line;
  }

  /** Turns the terminal's echo on or off, and returns whether that succeeded. */
  private static boolean echo(String mode) {
    try {
      return new ProcessBuilder("stty", mode)
              .redirectInput(new File(TERMINAL.toString()))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
