package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir private Path parent;

  @Test
  void isMadeForItsOwnerOnly() throws IOException {
    Path path = parent.resolve("a/data");

    try (DataDirectory data = DataDirectory.open(path)) {
      assertThat(data.path()).isEqualTo(path);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
          .isEqualTo("rwx------");
    }
  }

  @Test
  void belongsToOneNode() {
    Path path = parent.resolve("data");

    try (DataDirectory first = DataDirectory.open(path)) {
      assertThatThrownBy(() -> DataDirectory.open(path))
          .isInstanceOf(NodeException.class)
          .hasMessage(
              "data directory "
                  + first.path()
                  + " is in use by another node, process "
                  + ProcessHandle.current().pid());
    }
    DataDirectory.open(path).close();
  }

  @Test
  void fileInItsPlaceIsReported() throws IOException {
    Path file = Files.writeString(parent.resolve("file"), "");

    assertThatThrownBy(() -> DataDirectory.open(file))
        .isInstanceOf(NodeException.class)
        .hasMessage(
            "data directory "
                + file
                + " cannot be used: "
                + file
                + ": another file with this name exists");
  }

  @Test
  void whoseItHasToBeIsTold() throws IOException {
    Path lock = Path.of("/data/lock");
    Object thisUser = Files.getAttribute(Files.createFile(parent.resolve("mine")), "unix:uid");

    assertThat(DataDirectory.unusable(Path.of("/data"), new AccessDeniedException(lock.toString())))
        .hasMessage(
            "data directory /data cannot be used: /data/lock: permission denied; it and all of its"
                + " contents must belong to the user "
                + thisUser);
  }
}
