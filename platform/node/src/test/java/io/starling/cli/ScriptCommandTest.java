package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.node.cli.InstalledCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands from standard input. */
@FullTier
class ScriptCommandTest extends NodeCommands {

  private CommandRun script(String text) {
    return script(CommandRun.NO_CONTEXTS, text, "-");
  }

  private static CommandRun script(Contexts contexts, String text, String... line) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    try {
      return CommandRun.of(InstalledCommands.SET, contexts, line);
    } finally {
      System.setIn(before);
    }
  }

  private String place() {
    return " --url " + url() + " --data-dir " + directory.resolve("data");
  }

  @Test
  void eachLineIsACommand() {
    CommandRun run =
        script(
            """
            \uFEFF# A shop, as a shell script has it.\r
            starling realm create com.shop --auth wampcra %1$s\r

            group add com.shop staff --meta '{"note": "it''s open"}' \\
              %1$s
            group list com.shop --json %1$s
            """
                .replace("''", "")
                .formatted(place()));

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out()).contains("\"name\":\"staff\"");
  }

  @Test
  void itEndsWithTheFirstThatFails() {
    CommandRun run = script("version\nrealm get com.none" + place() + "\nversion\n");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out()).containsOnlyOnce("starling");
    assertThat(run.err()).contains("no realm com.none", "stopped because line 2 failed");
  }

  @Test
  void theScriptIsNoInputOfItsCommands() {
    CommandRun run = script("user password com.shop ann --password-file -\nversion\n");

    assertThat(run.err()).contains("there is no secret in the first line of -");
  }

  @Test
  void aLineMayNameItsOwnContext() {
    Contexts contexts = new Contexts(directory.resolve("home/contexts.json"));
    String data = directory.resolve("data").toString();
    CommandRun.of(InstalledCommands.SET, contexts, "context", "save", "prod", "--url", url());
    CommandRun.of(
        InstalledCommands.SET,
        contexts,
        "context",
        "save",
        "test",
        "--url",
        url(),
        "--authid=none",
        "--secret=none");
    String list = "realm list --json --data-dir " + data;

    assertThat(script(contexts, list, "--context", "prod", "-").err()).isEmpty();
    for (String line :
        List.of(
            "--context test " + list,
            "starling --context=test " + list,
            list + " --context test")) {
      assertThat(script(contexts, line, "--context", "prod", "-").err())
          .as(line)
          .contains("denied");
    }
  }

  @Test
  void aQuoteThatStaysOpenIsTold() {
    assertThat(script("call 'com.add\nversion\n").err()).contains("has an unclosed quote");
  }
}
