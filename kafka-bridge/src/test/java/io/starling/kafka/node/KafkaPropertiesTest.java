package io.starling.kafka.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kafka.feature.KafkaProvider;
import io.starling.kafka.feature.KafkaSettings;
import io.starling.node.config.Configurations;
import io.starling.settings.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each of a connection's {@code properties} has its effect, or is reported. */
class KafkaPropertiesTest {

  private static final String BROKERS = "brokers: ['127.0.0.1:1']\n";
  private static final String LOGIN = "login: {username: ann, password: s3cret}\n";
  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

  private static KafkaSettings read(String settings, String properties) {
    String client = settings + "properties:\n" + properties.indent(2);
    return Configurations.parse(
            "starling.yaml", "kafka:\n clients:\n  default:\n" + client.indent(4))
        .configuration()
        .features()
        .of(KafkaSettings.class);
  }

  private static Map<String, String> library(KafkaSettings settings) {
    return settings.connections().get("default").properties();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SASL_SSL", "sasl_ssl", "SSL", "SASL_TLS"})
  void aProtocolThatAsksForEncryptionGetsIt(String protocol) {
    assertThat(library(read(BROKERS + LOGIN, "security.protocol: " + protocol)))
        .containsEntry("security.protocol", "SASL_SSL");
  }

  @Test
  void aPropertyNeverTurnsEncryptionOff() {
    assertThat(library(read(BROKERS + "tls: {}\n", "security.protocol: PLAINTEXT")))
        .containsEntry("security.protocol", "SSL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sasl.mechanism: PLAIN\nsasl.jaas.config: "
            + PLAIN
            + " required username='$Key' password='sb://a/;k=\"s3cret=';",
        "sasl.mechanism: PLAIN\nsasl.jaas.config: "
            + PLAIN
            + " required\n  password = \"sb://a/;k=\\\"s3cret=\" username=$Key;",
        "sasl.mechanisms: PLAIN\nsasl.username: $Key\nsasl.password: sb://a/;k=\"s3cret="
      })
  void aProvidersBlockWorksAndShowsNoSecret(String login) {
    KafkaSettings settings =
        read(
            "",
            """
            bootstrap.servers: 127.0.0.1:1, 127.0.0.1:2
            security.protocol: SASL_SSL
            client.dns.lookup: use_all_dns_ips
            session.timeout.ms: 45000
            acks: all
            basic.auth.user.info: key:s3cret
            """
                + login);

    assertThat(library(settings))
        .containsEntry("bootstrap.servers", "127.0.0.1:1,127.0.0.1:2")
        .containsEntry("security.protocol", "SASL_SSL")
        .containsEntry("session.timeout.ms", "45000")
        .containsEntry("sasl.mechanism", "PLAIN")
        .containsEntry(
            "sasl.jaas.config",
            PLAIN + " required username=\"$Key\" password=\"sb://a/;k=\\\"s3cret=\";");
    assertThat(settings.toString()).doesNotContain("s3cret");
    assertThat(new KafkaProvider().check(settings))
        .singleElement()
        .asString()
        .contains("Schema Registry");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          group.id: shop                 | set group in the rule
          auto.offset.reset: earliest    | set start in the rule
          enable.auto.commit: true       | always false
          acks: 1                        | always all
          value.deserializer: a.B        | set encoding in the rule
          ssl.ca.location: ca.pem        | set tls.ca
          lingr.ms: 5                    | plugins; did you mean 'linger.ms'?
          bootstrap.servers: 127.0.0.1:2 | brokers
          security.protocol: SASL_SSL    | login
          """)
  void aPropertyWithoutEffectIsAWarning(String property, String advice) {
    assertThat(new KafkaProvider().check(read(BROKERS, property)))
        .singleElement()
        .asString()
        .contains("kafka.clients.default.properties", property.split(":", -1)[0], advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sasl.mechanism: AWS_MSK_IAM     | IAM
          sasl.mechanism: OAUTHBEARER     | login.token-url
          sasl.mechanism: PLAIN           | login.password
          sasl.jaas.config: s3cret        | sasl.mechanism
          sasl.login.class: a.B           | login
          ssl.keystore.password: s3cret   | tls.certificate
          ssl.truststore.password: s3cret | tls.ca
          {sasl.mechanism: PLAIN, sasl.jaas.config: "M required username=a password=s3cret tokenauth=true;"} | only
          """)
  void aLoginThatCannotWorkIsRefused(String property, String advice) {
    assertThatThrownBy(() -> read(BROKERS, property))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(advice)
        .hasMessageNotContaining("s3cret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "linger.ms: x",
        "max.poll.records: 0",
        "compression.type: zip",
        "partitioner.class: a.B"
      })
  void aValueThatKafkaRefusesFailsTheCheck(String property) {
    KafkaSettings settings = read(BROKERS, property);

    assertThatThrownBy(() -> new KafkaProvider().check(settings))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("kafka.clients.default.properties", property.split(":", -1)[0]);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "linger.ms: 20",
        "linger.ms: '${env:LINGER}'",
        "acks: ALL",
        "group.protocol: consumer",
        "partitioner.class: org.apache.kafka.clients.producer.RoundRobinPartitioner"
      })
  void aValidValuePassesTheCheck(String property) {
    assertThat(new KafkaProvider().check(read(BROKERS, property))).isEmpty();
  }

  @Test
  void propertiesCannotContradictTheLoginSection() {
    assertThat(library(read(BROKERS + LOGIN, "sasl.mechanism: SCRAM-SHA-512")))
        .containsKey("sasl.jaas.config");
    assertThatThrownBy(() -> read(BROKERS + LOGIN, "sasl.mechanism: PLAIN"))
        .hasMessageContaining("login.mechanism");
    assertThatThrownBy(() -> read(BROKERS + LOGIN, "sasl.username: bob"))
        .hasMessageContaining("remove one");
  }
}
