package io.starling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class TerminalTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Terminal terminal =
      new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), true);

  /** U+009B begins such a sequence as well, and JSON may have it as it is. */
  @Test
  void whatClientsHaveChosenDoesNotSteerTheTerminal() {
    terminal.print("[\"a\u001b[2J\u009b2Jb\"]\tc\nd");
    terminal.complain("no user \u001b]0;x\u0007");
    terminal.showProgress("com.\u001b[2J");

    assertThat(out.toString(UTF_8)).isEqualTo("[\"a\\u001B[2J\\u009B2Jb\"]\tc\nd\n");
    assertThat(err.toString(UTF_8))
        .isEqualTo("no user \\u001B]0;x\\u0007\n\rcom.\\u001B[2J\u001b[K");
  }
}
