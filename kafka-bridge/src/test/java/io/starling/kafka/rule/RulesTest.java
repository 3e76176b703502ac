package io.starling.kafka.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kafka.feature.RuleKind;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RulesTest {

  private static final Uri MASTER = Uri.of("starling.master");

  private final DocumentStore<RuleDocument> rules =
      new DocumentStore<>(
          new RuleKind<>(
              (document, reading) ->
                  RuleReader.parse(document, reading, Set.of("default"), Map.of())),
          new DocumentContext(
              new MemorySecrets(new SecurityDirectory()), MASTER, _ -> true, NamedSecrets.NONE),
          _ -> {});

  @BeforeEach
  void open() {
    rules.open();
  }

  @Test
  void aFileOfTheConfigurationMayLackItsIdAsInEarlierVersions() {
    String file =
        """
        {"id": null, "consumers": [{"topics": ["a"],
          "action": {"realm": "com.shop", "topic": "com.a"}}]}
        """;

    assertThat(rules.editor().loadFile(file, "file").warnings())
        .containsExactly("/ (line 1): id is missing");
    assertThat(rules.all()).hasSize(1);
    assertThatThrownBy(() -> rules.editor().load(file, new Request(null, MASTER, false, false)))
        .hasMessage("/ (line 1): id is missing");
  }

  @Test
  void aTypingErrorInAFileOfTheConfigurationOpensNothing() {
    String file =
        """
        {"id": "a", "consumers": [{"topics": ["a"], "action": {"realm": "com.shop",
          "topic": "com.a", "options": {"eligible_authids": ["ann"]}}}]}
        """;

    assertThatThrownBy(() -> rules.editor().loadFile(file, "file"))
        .hasMessageContaining("did you mean 'eligible_authid'?");
  }
}
