package io.starling.cli.launch;

import io.starling.cli.CommandFailure;
import io.starling.cli.Contexts;
import io.starling.cli.ExitCode;
import io.starling.cli.KeptSessions;
import io.starling.cli.Terminal;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling -}. */
@Command(
    name = "-",
    description =
        "Runs commands from standard input in one process. This is much faster than"
            + " starting one process each. Write one command per line, with shell-style quotes and"
            + " # for comments. Stops at the first command that fails.")
final class ScriptCommand implements Callable<Integer> {
  private static final String MARK = "\uFEFF";

  private final CommandTree commands;
  private final Terminal terminal;
  private final ParserCache parsers = new ParserCache();

  @Spec private CommandSpec spec = CommandSpec.create();

  ScriptCommand(CommandSet commands, Terminal terminal, Contexts contexts) {
    this.commands = new CommandTree(commands, terminal, contexts);
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    InputStream input = System.in;
    System.setIn(InputStream.nullInputStream()); // Commands must not read the script.
    try {
      return KeptSessions.during(() -> run(lines(input)));
    } finally {
      System.setIn(input);
    }
  }

  /** No session is kept while the script waits for input, because anything can change by then. */
  private static BufferedReader lines(InputStream input) {
    InputStream watched =
        new FilterInputStream(input) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            if (available() == 0) {
              KeptSessions.current().closeAll();
            }
            return super.read(bytes, offset, length);
          }
        };
    return new BufferedReader(new InputStreamReader(watched, StandardCharsets.UTF_8));
  }

  private int run(BufferedReader lines) throws IOException {
    StringBuilder text = new StringBuilder();
    int number = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      number++;
      text.append(number == 1 && line.startsWith(MARK) ? line.substring(1) : line);
      List<String> words = words(text.toString(), number);
      if (words == null) {
        text.append('\n');
        continue;
      }
      text.setLength(0);
      int code = run(words);
      if (code != ExitCode.DONE) {
        terminal.complain("starling: stopped because line " + number + " failed");
        return code;
      }
    }
    if (!text.isEmpty()) {
      throw new CommandFailure("starling: the last line has an unclosed quote");
    }
    return ExitCode.DONE;
  }

  private static @Nullable List<String> words(String text, int number) {
    try {
      return ShellWords.of(text);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure("starling: line " + number + " " + e.getMessage());
    }
  }

  private int run(List<String> words) {
    if (words.isEmpty()) {
      return ExitCode.DONE;
    }
    List<String> line = new ArrayList<>(words);
    if (line.getFirst().equals("starling")) { // Allows lines copied from a shell script.
      line.removeFirst();
    }
    boolean hasContext = !line.isEmpty() && line.getFirst().startsWith("--context");
    if (!hasContext && spec.root().findOption("--context").getValue() instanceof String context) {
      line.addAll(0, List.of("--context", context));
    }
    return CommandLines.run(commands, parsers, line.toArray(String[]::new));
  }
}
