package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node starts with what the first version stored, and users log in as before. */
@Timeout(60)
@FullTier
class OlderDataTest {

  /** Written by the first version, for the tests of the store's forms. */
  private static final Path STORED = Path.of("../security/src/test/resources/stored/clear/store");

  @TempDir Path directory;

  @Test
  void usersOfTheFirstVersionLogInWithTheirLastPassword() throws IOException {
    Path store = Files.createDirectories(directory.resolve("data/store"));
    try (Stream<Path> files = Files.list(STORED)) {
      for (Path file : files.toList()) {
        Files.copy(file, store.resolve(file.getFileName()));
      }
    }

    for (int starts = 0; starts < 2; starts++) {
      try (TestNode node = TestNode.start(directory, "");
          WampClient ada = node.join("com.shop", Authentication.wampCra("ada", "ada-later"))) {
        assertThat(ada.session()).isPresent();
        assertThat(
                List.of(
                    node.login("com.shop", Authentication.wampCra("ada", "ada-secret")),
                    node.login("com.shop", Authentication.wampCra("bob", "bob-secret"))))
            .allMatch(outcome -> outcome.startsWith("wamp.error.authentication_denied"));
      }
    }
  }
}
