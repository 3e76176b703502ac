package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.Documents;
import io.starling.documents.DocumentText;
import io.starling.kit.RealmFormat;
import io.starling.kit.document.DocumentKind;
import io.starling.node.config.Configurations;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unquoted number keeps its digits where a document takes text, in every kind of file. */
class NumbersAsTextTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          contract  | {version: '1.10', procedures: {a.b: {title: '1.000', result: {maximum: 1.10}}}}
          policy    | {name: '12e3', max_waiting: 5, split: {routes: [{users: ['007'], to: '1.10'}]}}
          consumer  | {topic: '1.10', backoff: {factor: 1.50}}
          bridge    | {realms: [{authid: '42', password: '1.000'}]}
          connector | {headers: {<<: {v: '1.10'}}, procedures: [{query: {v: ['1.0']}, body: {v: 1.10}}]}
          api       | {name: '2.0', defaults: {headers: {v: '1.10'}, timeout: 5000}}
          kafka     | {subscriptions: [{action: {key: '1.10', value: 1.10}}]}
          rabbitmq  | {out: [{routing_key: '1.10', body: 1.10}]}
          openid    | {client_id: '1234.5670', token_parameters: {v: '1.10'}, required_claims: {v: 2}}
          """)
  void quotesAreOptional(String name, String quoted) throws IOException {
    DocumentKind<?> kind =
        RealmFormat.kinds().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
    String realm =
        "{users: [{username: '007', meta: {v: 1.10}}], " + kind.section() + ": [" + quoted + "]}";
    Path file = Files.writeString(directory.resolve("realm.yaml"), realm.replace("'", ""));

    assertThat(kind.read(quoted.replace("'", ""))).isEqualTo(DocumentText.read(quoted));
    assertThat(Documents.one(file)).isEqualTo(DocumentText.read(realm));
  }

  @Test
  @FullTier
  void theConfigurationKeepsLeadingZeros() {
    String yaml = "realms: [{uri: a, policies: [{name: 007}]}]";

    assertThat(
            Configurations.parse("c", yaml)
                .configuration()
                .realms()
                .getFirst()
                .documents("policies"))
        .containsExactly(Map.of("name", "007"));
  }
}
