package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.client.auth.Authentication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeygenCommandTest {
  @TempDir private Path directory;

  @Test
  void thePublicKeyIsThatOfThePrivateOneWhichOnlyItsOwnerReads() throws IOException {
    Path file = directory.resolve("key");

    CommandRun run = CommandRun.of("keygen", file.toString());

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    String secret = Files.readString(file).strip();
    assertThat(Authentication.cryptosign(secret).authExtra().get("pubkey"))
        .isEqualTo(run.out().strip());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void aKeyThatIsThereStays() throws IOException {
    Path file = Files.writeString(directory.resolve("key"), "mine");

    CommandRun run = CommandRun.of("keygen", file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("already exists");
    assertThat(file).hasContent("mine");
  }
}
