package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.starling.distribution.cache.ClassCaches;
import io.starling.distribution.cache.ClassCaches.Kind;
import io.starling.distribution.cache.ClassCaches.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Failures of the training, with a script as the launcher. The build runs the real training. */
class ClassCachesTest {

  @TempDir Path home;

  @BeforeEach
  void installWithCache() throws IOException {
    Files.createDirectory(home.resolve("bin"));
    Files.createDirectory(home.resolve("lib"));
    Files.writeString(home.resolve("lib/node.aot"), "the old cache");
  }

  @Test
  void aNodeThatFailsIsReportedWithItsOutput() throws IOException {
    launcher("echo 'out of memory'; exit 3");

    assertFailsWith("the training node exited with code 3:\nout of memory");
  }

  @Test
  void aClientThatFailsLeavesNoNodeAndNoFiles() throws IOException {
    launcher(
        """
        [ "$1" = start ] || { cat >/dev/null; echo refused; exit 1; }
        echo $$ >"$home/pid"
        pwd >"$home/workspace"
        echo '{"listeners": {"http": "127.0.0.1:0", "raw-tcp": "127.0.0.1:0"}}' >draft
        mv draft ready.json
        exec tail -f /dev/null
        """);

    assertFailsWith("the training client exited with code 1:\nrefused");

    assertThat(ProcessHandle.of(Long.parseLong(written("pid")))).isEmpty();
    assertThat(Path.of(written("workspace"))).doesNotExist();
  }

  private void launcher(String script) throws IOException {
    Path launcher = home.resolve("bin/starling");
    Files.writeString(launcher, "#!/bin/sh\nhome=$(dirname \"$0\")/..\n" + script);
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
  }

  private String written(String file) throws IOException {
    return Files.readString(home.resolve(file)).strip();
  }

  private void assertFailsWith(String message) {
    assertThatIOException()
        .isThrownBy(
            () -> new ClassCaches(home).create(EnumSet.allOf(Kind.class), Training.QUICK, ""))
        .withMessage(message);
    assertThat(home.resolve("lib/node.aot")).hasContent("the old cache");
    assertThat(home.resolve("lib").toFile().list()).containsExactly("node.aot");
  }
}
