package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFolderTest {
  @TempDir private Path home;

  @Test
  void nodesThatStartAtOnceGetOneSecretThatOthersCannotRead() throws Exception {
    Path folder = home.resolve(".starling");
    CountDownLatch together = new CountDownLatch(1);
    List<CompletableFuture<String>> secrets =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> secret(new UserFolder(folder), together),
                        task -> Thread.ofPlatform().start(task)))
            .limit(16)
            .toList();
    together.countDown();

    assertThat(secrets.stream().map(CompletableFuture::join).distinct())
        .singleElement()
        .asString()
        .matches("[0-9a-f]{64}\n");
    assertThat(permissions(folder)).isEqualTo("rwx------");
    assertThat(permissions(folder.resolve("cluster-secret"))).isEqualTo("rw-------");
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).containsExactly(folder.resolve("cluster-secret"));
    }
  }

  private static String secret(UserFolder folder, CountDownLatch together) {
    try {
      together.await();
      return Files.readString(folder.clusterSecret());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void aFolderThatCannotBeMadeIsNamed() throws IOException {
    Path file = Files.createFile(home.resolve("file"));

    assertThatThrownBy(() -> new UserFolder(file.resolve(".starling")).clusterSecret())
        .isInstanceOf(NodeException.class)
        .hasMessageContaining(file + "/.starling cannot be used");
  }

  @Test
  void eachNodeTakesABlockOfPortsThatIsFree() throws IOException {
    UserFolder folder = new UserFolder(home);
    try (PortBlock first = PortBlock.claim(folder, List.of());
        PortBlock second = PortBlock.claim(folder, List.of())) {
      int taken = 18083 + second.offset() + PortBlock.STEP;

      assertThat(second.offset()).isGreaterThan(first.offset());
      try (ServerSocket other = new ServerSocket(taken, 1, InetAddress.ofLiteral("127.0.0.1"));
          PortBlock third = PortBlock.claim(folder, List.of())) {
        assertThat(third.offset() + 18080).isGreaterThan(other.getLocalPort());
      }
    }
  }

  @Test
  void theNodeThatIsToBeJoinedFindsItsPortsFree() {
    UserFolder folder = new UserFolder(home);
    int free;
    try (PortBlock first = PortBlock.claim(folder, List.of())) {
      free = first.offset();
    }

    for (String place : List.of("localhost:%d", "127.0.0.1:%d", "[::1]:%d")) {
      String join = place.formatted(18086 + free);
      try (PortBlock joining = PortBlock.claim(folder, List.of("example.com", join))) {
        assertThat(joining.offset()).as(join).isGreaterThan(free);
      }
    }
    try (PortBlock joining = PortBlock.claim(folder, List.of("localhost"))) {
      assertThat(joining.offset()).isPositive();
    }
  }
}
