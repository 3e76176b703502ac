package io.starling.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.Terminal;
import io.starling.cli.testing.CommandRun;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Which lines of a script share a parser. */
class ParserCacheTest {
  private final ParserCache parsers = new ParserCache();
  private final CommandTree commands =
      new CommandTree(CommandSet.standard(), Terminal.ofProcess(), CommandRun.NO_CONTEXTS);

  private CommandLine parser(String line) {
    return parsers.of(line.split(" ", -1), commands::of);
  }

  @Test
  void eachCommandHasOneParser() {
    assertThat(parser("call a")).isSameAs(parser("--context=test call b"));
    assertThat(parser("user add a"))
        .isSameAs(parser("--context test user add b"))
        .isNotSameAs(parser("user list a"));
  }

  @Test
  void aParserWithAGroupOfOptionsIsNotReused() {
    assertThat(parser("register a --echo")).isNotSameAs(parser("register a --exec cat"));
  }
}
