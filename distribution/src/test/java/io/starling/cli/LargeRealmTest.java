package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.distribution.Starling;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commands at a realm whose document is longer than a message may be. */
@Timeout(600)
@LongTier
class LargeRealmTest extends NodeCommands {

  /** Enough for documents and changes that no single message or record holds. */
  private static final int USERS = Integer.getInteger("users", 25_000);

  /** Fewer than the file has, and 64 for a million users. */
  private static final int MEGABYTES = Integer.getInteger("heap", 24);

  @Override
  protected CommandSet commands() {
    return AllCommands.SET;
  }

  /** Runs a command in a process of its own, with as much memory as {@link #MEGABYTES}. */
  private String doneInLittleMemory(String command, String file) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + MEGABYTES + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                Starling.class.getName(),
                command,
                file,
                "--url",
                url(),
                "--data-dir",
                directory.resolve("data").toString())
            .redirectError(directory.resolve("errors").toFile())
            .start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor())
        .as(Files.readString(directory.resolve("errors")))
        .isEqualTo(ExitCode.DONE);
    return out;
  }

  /** Writes a realm, whose last user is in a group. */
  private String document(String name, String lastGroup) throws IOException {
    StringBuilder text = new StringBuilder("uri: com.many\ngroups:\n- name: staff\nusers:\n");
    for (int i = 0; i < USERS; i++) {
      text.append("- username: user").append(100_000 + i).append("\n  meta: {note: \"");
      text.append("of the first floor, ".repeat(6)).append("\"}\n  groups: [");
      text.append(i == USERS - 1 ? lastGroup : "staff").append("]\n");
    }
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void aRealmThatNoMessageHoldsIsAppliedComparedExportedAndRestored() throws Exception {
    String file = document("many.yaml", "staff");
    String wrong = document("wrong.yaml", "none");

    CommandRun refused = run("apply", wrong);
    assertThat(refused.err())
        .contains(
            wrong
                + ":"
                + (4 + 3 * USERS)
                + ":12: users["
                + (USERS - 1)
                + "].groups[0]: no group 'none'");
    assertThat(done("realm", "list")).as("nothing is changed").doesNotContain("com.many");

    assertThat(doneInLittleMemory("apply", file).lines().count()).isEqualTo(1 + 2 + USERS);
    assertThat(doneInLittleMemory("diff", file)).isEqualTo("nothing differs\n");
    assertThat(done("user", "list", "com.many").lines()).hasSize(1 + USERS);

    Path exported = directory.resolve("exported.yaml");
    Files.writeString(exported, done("export", "com.many"));
    assertThat(done("diff", "--prune", exported.toString())).isEqualTo("nothing differs\n");
    Files.writeString(exported, done("export", "com.many", "--json"));
    assertThat(done("diff", "--prune", exported.toString())).isEqualTo("nothing differs\n");

    done("backup", "create", "many.backup", "--no-events");
    done("realm", "delete", "com.many", "--force");
    assertThat(done("backup", "restore", "many.backup").lines()).hasSize(1 + 2 + USERS);
    assertThat(done("diff", "--prune", file)).isEqualTo("nothing differs\n");
  }
}
