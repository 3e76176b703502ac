package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginSecretFileTest {

  @TempDir Path directory;

  private final MemorySecrets secrets = new MemorySecrets(new SecurityDirectory());

  private String kept() {
    return secrets.all(LoginSecret.KIND).stream()
        .map(SecretStore.Entry::value)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theSecretOfAnEarlierVersionStays() throws IOException {
    byte[] secret =
        "the thirty-two bytes of the file".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    Files.write(directory.resolve("login-secret"), secret);

    LoginSecretFile.moveTo(secrets, directory);

    assertThat(kept()).contains(Base64.getEncoder().encodeToString(secret));
    assertThat(directory).isEmptyDirectory();
    String first = kept();
    LoginSecretFile.moveTo(secrets, directory);
    assertThat(kept()).isEqualTo(first);
  }

  @Test
  void withoutAFileOneIsMade() throws IOException {
    Files.createFile(directory.resolve("login-secret")); // As a power cut could leave it.

    LoginSecretFile.moveTo(secrets, directory);

    assertThat(kept()).hasSizeGreaterThan(32);
  }

  @Test
  void theFolderThatLocksOutOlderVersionsStays() throws IOException {
    Path note = Files.createDirectory(directory.resolve("login-secret")).resolve("README");
    Files.createFile(note);

    LoginSecretFile.moveTo(secrets, directory);

    assertThat(kept()).hasSizeGreaterThan(32);
    assertThat(note).exists();
  }

  @Test
  void aSecretThatIsCutOffIsRefused() throws IOException {
    Files.write(directory.resolve("login-secret"), new byte[31]);

    assertThatThrownBy(() -> LoginSecretFile.moveTo(secrets, directory))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("31 bytes instead of 32");
    assertThat(directory.resolve("login-secret")).exists();
  }
}
