package app;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.testkit.StarlingProcess;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@Import(TestNode.class)
@DirtiesContext // The next test class gets an empty node.
class MessagesTest {
  @Autowired StarlingProcess node;

  @Test
  void aMessageIsPostedInItsCallersName() {
    WampClient ada = node.connect("app", Authentication.password("ada", "open sesame"));
    Api.PostArguments hello = Api.PostArguments.builder().id("1").text("Hello").build();

    Api.Message message = Api.post().call(ada, hello).join();

    assertThat(message.author()).isEqualTo("ada");
  }
}
