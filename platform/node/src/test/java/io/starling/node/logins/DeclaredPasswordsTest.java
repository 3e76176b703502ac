package io.starling.node.logins;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.node.testing.TestNode;
import io.starling.settings.ConfigException;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class DeclaredPasswordsTest {

  @Test
  void aPasswordThatIsTooShortIsAFaultOfTheConfiguration(@TempDir Path directory) {
    String realms = "realms: [{uri: shop, users: [{username: ann, password: x}]}]";

    assertThatThrownBy(() -> TestNode.start(directory, realms).close())
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("realms[0].users[0].password");
  }
}
