package app;

import io.starling.testkit.StarlingProcess;
import java.nio.file.Path;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** Starts a node with the project's realm and contract, and points the service at it. */
@TestConfiguration
class TestNode {
  @Bean
  StarlingProcess node() {
    StarlingProcess node =
        StarlingProcess.builder()
            .realmFile(Path.of("../dev/passwords.yaml"))
            .realmFile(Path.of("../realm.yaml"))
            .start();
    node.run("contract", "load", "app", "../contract.yaml");
    return node;
  }

  @Bean
  DynamicPropertyRegistrar login(StarlingProcess node) {
    return properties -> {
      properties.add("app.url", () -> node.url().toString());
      // As in passwords.yaml.
      properties.add("app.password", () -> "sds_UoCSmE4llBLsKtAs863hMgWKkXI0");
    };
  }
}
