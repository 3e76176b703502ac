package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.client.CallRequest;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@FullTier
class IgnoredBondyOptionsTest {

  @Test
  void aRealmLogsAnIgnoredOptionOnce(@TempDir Path directory) throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger("io.starling.router.dealer.BondyOptions");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    try (TestNode node = TestNode.start(directory, "realms: [{uri: a, security_enabled: false}]")) {
      log.start();
      logger.addAppender(log);
      node.join("a", Authentication.anonymous()).register("com.p", _ -> 1).join();

      for (int i = 0; i < 3; i++) {
        node.join("a", Authentication.anonymous())
            .call(CallRequest.to("com.p").withAttributes(Map.of("_retries", 2)))
            .join();
      }

      assertThat(log.list)
          .map(line -> line.getKeyValuePairs().toString())
          .singleElement()
          .asString()
          .contains("_retries");
    } finally {
      logger.detachAppender(log);
    }
  }
}
