package app;

import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.verify;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.testkit.StarlingProcess;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest("database.url=postgresql://localhost/unused")
@Import(TestNode.class)
@DirtiesContext // The next test class gets an empty node.
class MessagesTest {
  @Autowired StarlingProcess node;
  @MockitoBean JdbcTemplate database; // `npm test` uses a real database.

  @Test
  void aMessageIsPostedInItsCallersName() {
    WampClient ada = node.connect("app", Authentication.password("ada", "open sesame"));
    Api.PostArguments hello = Api.PostArguments.builder().id("1").text("Hello").build();

    Api.post().call(ada, hello).join();

    verify(database).update(startsWith("INSERT"), eq("1"), eq("ada"), eq("Hello"));
  }
}
