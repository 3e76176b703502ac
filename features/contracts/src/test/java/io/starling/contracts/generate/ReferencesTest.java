package io.starling.contracts.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReferencesTest {
  @Test
  void aDefaultWithAFieldCalledRefDoesNotSplitAType() {
    String schema = "{title: %s, $defs: {A: {default: {$ref: '#'}}}}";
    SchemaNode first = SchemaNode.top(DocumentText.read(schema.formatted("first")));
    SchemaNode second = SchemaNode.top(DocumentText.read(schema.formatted("second")));
    References references = new References(Map.of());

    assertThat(references.identity(first, "#/$defs/A"))
        .isEqualTo(references.identity(second, "#/$defs/A"));
  }
}
