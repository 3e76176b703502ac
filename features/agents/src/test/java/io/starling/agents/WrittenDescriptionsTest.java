package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WrittenDescriptionsTest {

  private static final Uri REALM = Uri.of("com.shop");

  private final WrittenDescriptions written =
      new WrittenDescriptions(
          new DocumentContext(
              new MemorySecrets(new SecurityDirectory()),
              Uri.of("master"),
              _ -> true,
              NamedSecrets.NONE),
          TestLimits.of(1, 1 << 20).settings());

  @Test
  void manyDocumentsAreTakenAtOnce() {
    int number = 1_000;
    List<Map<String, String>> documents =
        IntStream.range(0, number)
            .mapToObj(i -> Map.of(i % 2 == 0 ? "procedure" : "topic", "com.shop.x" + i))
            .toList();

    written.documents().editor().load(documents, new Request(null, REALM, false, false));

    assertThat(written.of(REALM)).hasSize(number / 2).containsKey(Uri.of("com.shop.x0"));
    assertThat(written.topics(REALM)).hasSize(number / 2).containsKey(Uri.of("com.shop.x1"));
  }
}
