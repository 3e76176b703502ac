package io.starling.bridge.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import io.starling.kit.document.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults of documents, which are told before anything crosses. */
class BridgeReaderTest {

  private static final String SOUND =
      """
      {"name": "plant", "urls": ["wss://hub.example/ws"], "proxy": "http://proxy.example:3128",
       "tls": {"ca": "ca.pem", "certificate": "plant.pem", "key": "plant.key"},
       "realms": [{"uri": "com.shop", "authid": "plant", "password": "secret",
         "topics": [{"uri": "com.", "match": "prefix", "direction": "both", "as": "org."}],
         "procedures": [{"uri": "com..get", "match": "wildcard", "direction": "in"}]}]}
      """;

  @Test
  void aSoundDocumentHasNoWarnings() {
    assertThat(new BridgeKind().check(SOUND)).isEmpty();
  }

  @Test
  void aRenamedPrefixWithoutADotShowsTheResultingUri() {
    assertThat(new BridgeKind().check(SOUND.replace("org.", "org.plant7")))
        .singleElement()
        .asString()
        .contains("com.x would be renamed to org.plant7x");
  }

  @Test
  void choicesMayBeUpperCaseAndAreStoredInLowerCase() {
    String upper = SOUND.replace("both", "BOTH").replace("prefix", "Prefix");

    assertThat(read(upper).document()).isEqualTo(read(SOUND).document());
  }

  @Test
  void secretsCanBeNamedInYaml() {
    String yaml =
        """
        name: plant
        urls: [wss://hub.example/ws]
        proxy: {secret: proxy}
        realms:
          - {uri: shop, authid: plant, cryptosign: {privkey: {secret: key}}, topics: [{uri: com.t}]}
        """;

    assertThat(new BridgeKind().check(yaml)).isEmpty();
  }

  private static BridgeDocument read(String text) {
    return Reading.offline().parse(new BridgeKind(), Json.read(text)).bridge();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "name": "plant", | `` | name is missing
          wss://hub.example/ws | http://hub.example | must start with ws://
          "password": "secret" | "cryptosign": {"privkey_env_var": "KEY"} | is not supported
          "password": "secret" | "cryptosign": {"privkey": "12"} | expected 64
          "password" | "pasword" | password
          "authid": "plant", | `` | authid is missing
          , "key": "plant.key" | `` | set both certificate and key
          "direction": "both" | "direction": "up" | 'up' is not allowed
          "direction": "both" | "direction": "both", "retain": true | needs direction 'in' or 'out'
          "direction": "in" | "as": "org.x.get" | cannot be used with match: wildcard
          "proxy": "http://proxy.example:3128" | "proxy": "proxy.example" | http://host:port
          hub.example/ws | hub example/ws | not a valid URL
          "realms": [ | "realms": [{"uri": "com.shop", "topics": [{"uri": "com.t"}]}, | a realm twice
          "topics" | "topic" | topics
          "uri": "com.", "match": "prefix" | "uri": "com.heat.*" | write 'com.heat.' with match: prefix
          "uri": "com.", "match": "prefix" | "uri": "com.heat." | add match: prefix
          "as": "org." | "as": "org.*" | /as (line 4)
          "password": "secret" | "password": {"file": "plant.password"} | {"secret": "NAME"}
          "direction": "both" | "durable": false, "dead_letter": "org.dead" | no effect without
          "direction": "both" | "durable": true, "dead_letter": "com.dead" | matches this entry's own uri
          """)
  void faultsAreTold(String written, String wrong, String told) {
    assertThat(SOUND).contains(written);
    String faulty = SOUND.replace(written, wrong == null ? "" : wrong);

    assertThatThrownBy(() -> new BridgeKind().check(faulty))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(told);
  }
}
