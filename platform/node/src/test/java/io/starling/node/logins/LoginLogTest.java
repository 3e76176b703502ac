package io.starling.node.logins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The operator is told why a login was refused; who tries it is not. */
@Timeout(60)
@FullTier
class LoginLogTest {

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.example
          authmethods: [ticket]
          users: [{username: ann, password: of the ann}]
          sources: [{usernames: all, authmethod: ticket}]
        - uri: com.example.many
          authmethods: [cryptosign, wamp-scram, wampcra, ticket, password, oauth2, tls]
      """;

  /** A ticket that another router may have issued, of a key that nobody knows here. */
  private static final String FOREIGN =
      "eyJhbGciOiJFUzI1NiIsInR5cCI6InRpY2tldCtqd3QiLCJraWQiOiJ4In0.eyJzdWIiOiJhbm4ifQ."
          + "A".repeat(86);

  private final Logger logger = (Logger) LoggerFactory.getLogger(RealmAuthenticator.class);
  private final Level level = logger.getLevel();
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
    told.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(told);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(told);
    logger.setLevel(level);
    node.close();
  }

  @Test
  void tokensAreRefusedForWhatIsWrongWithThem() {
    for (String user : List.of("ann", "nobody")) {
      refused(user, FOREIGN);
      assertThat(lastLine()).startsWith("login refused: the ticket is refused: ");
    }
  }

  @Test
  void whoIsNobodyIsToldApartFromAWrongPassword() {
    refused("nobody", "guess");
    assertThat(lastLine()).isEqualTo("login refused: no such user");
    refused("ann", "guess");
    assertThat(lastLine()).startsWith("login refused: ").doesNotContain("no such user");
  }

  @Test
  void whatIsMissingIsToldToItsEnd() {
    assertThatThrownBy(() -> node.join("com.example.many", Authentication.anonymous()))
        .hasMessageContaining("anonymous");
    assertThat(lastLine())
        .isEqualTo(
            "login refused: anonymous is not among the realm's authmethods"
                + " [cryptosign, wamp-scram, wampcra, ticket, password, oauth2, tls]");
  }

  private void refused(String user, String ticket) {
    assertThatThrownBy(() -> node.join("com.example", Authentication.ticket(user, ticket)))
        .hasMessageContaining("denied");
  }

  private String lastLine() {
    return told.list.getLast().getFormattedMessage();
  }
}
