package io.starling.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The log line after which operators revoke old credentials appears only when that is safe. */
@FullTier
class RotationLogTest {

  private static final String IN_USE = "rotated credentials are in use";

  private final Logger logger = (Logger) LoggerFactory.getLogger(CredentialWatch.class);
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getMessage());
        }
      };

  @AfterEach
  void stopListening() {
    logger.detachAppender(appender);
    logger.setLevel(null);
  }

  @Test
  void aPartlyRejectedRotationIsNotReportedAsInUse(@TempDir Path directory) throws IOException {
    Path user = Files.writeString(directory.resolve("user"), "first-user");
    Path password = Files.writeString(directory.resolve("password"), "first-password");
    String configuration =
        """
        realms: [{uri: shop}]
        secrets:
          user: {file: "%s", realms: [shop]}
          password: {file: "%s", realms: [shop]}
        """
            .formatted(user, password);
    try (TestNode _ = TestNode.start(directory, configuration)) {
      appender.start();
      logger.setLevel(Level.INFO);
      logger.addAppender(appender);

      Files.writeString(password, "");
      Files.writeString(user, "second-user");
      await().until(() -> !lines.isEmpty());
      assertThat(lines)
          .containsOnly("credentials were rotated, but some earlier values stay in use");

      Files.writeString(password, "second-password");
      await().until(() -> lines.contains(IN_USE));
    }
  }
}
