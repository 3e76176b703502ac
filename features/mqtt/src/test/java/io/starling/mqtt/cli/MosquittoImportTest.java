package io.starling.mqtt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MosquittoImportTest {

  private final MosquittoImport converted = new MosquittoImport();

  @Test
  void aclBecomesGrants() {
    converted.readAcl(
        "acl",
        """
        # anonymous clients
        topic read public/#

        user ann
        topic hall.a/+
        topic deny hall.a/door 1
        pattern write dev/%u/%c
        """);

    assertThat(converted.errors()).isEmpty();
    assertThat(converted.warnings())
        .containsExactly("the user ann is in the ACL file, but has no password");
    assertThat((List<?>) converted.realm("r", false).get("grants"))
        .map(Object::toString)
        .containsExactly(
            "{roles=[anonymous], permissions=[wamp.subscribe], resources=[{uri=public,"
                + " match=exact}, {uri=public., match=prefix}]}",
            "{roles=[ann], permissions=[wamp.subscribe, wamp.publish], resources=[{uri=hall%2Ea.,"
                + " match=wildcard}]}",
            "{roles=[ann], permissions=[wamp.subscribe, wamp.publish], effect=deny,"
                + " resources=[{uri=hall%2Ea.door%201, match=exact}]}",
            "{roles=[all], permissions=[wamp.publish], resources=[{uri=dev.{authid}.{client_id},"
                + " match=exact}]}");
  }

  @Test
  void leadingWildcardGivesNoAccessToDollarTopics() {
    converted.readAcl(
        "acl",
        """
        topic read #
        topic write +/status
        topic write $vendor/log
        topic read $SYS/broker/uptime
        """);

    assertThat((List<?>) converted.realm("r", false).get("grants"))
        .map(grant -> String.valueOf(((Map<?, ?>) grant).get("resources")))
        .containsExactly(
            "[{uri=#, match=mqtt}]",
            "[{uri=+.status, match=mqtt}]",
            "[{uri=$vendor.log, match=exact}]",
            "[{uri=$SYS.broker.uptime, match=exact}]");
    assertThat(converted.errors()).isEmpty();
    assertThat(converted.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topic reed a",
        "topic a#",
        "topics a",
        "user all",
        "pattern x-%u",
        "topic any",
        "topic {authid}",
        "user"
      })
  void lineThatWouldChangeItsMeaningIsAnError(String line) {
    converted.readAcl("acl", "\r\n" + line + "\r\n");

    assertThat(converted.errors()).singleElement().asString().startsWith("acl:2: ");
  }

  @Test
  void ruleWithBothWildcardsStaysATopicFilter() {
    converted.readAcl("acl", "pattern read +/v1.0/%u/#");

    assertThat(converted.errors()).isEmpty();
    assertThat((List<?>) converted.realm("r", false).get("grants"))
        .map(Object::toString)
        .containsExactly(
            "{roles=[all], permissions=[wamp.subscribe], resources=[{uri=+.v1%2E0.{authid}.#,"
                + " match=mqtt}]}");
  }
}
