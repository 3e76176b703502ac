package io.starling.mqtt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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

  private List<String> denials() {
    return ((List<?>) converted.realm("r", false).get("grants"))
        .stream().map(Object::toString).filter(grant -> grant.contains("deny")).toList();
  }

  @Test
  void leadingWildcardGivesNoAccessToDollarTopics() {
    converted.readAcl(
        "acl",
        """
        topic read #
        user ann
        topic +/status
        user monitor
        topic read #
        topic read $SYS/#
        """);

    assertThat(converted.errors()).isEmpty();
    assertThat(denials())
        .containsExactly(
            "{roles=[anonymous, ann], permissions=[wamp.subscribe], effect=deny,"
                + " resources=[{uri=$, match=prefix}]}",
            "{roles=[ann], permissions=[wamp.publish], effect=deny,"
                + " resources=[{uri=$, match=prefix}]}");
    assertThat(converted.warnings()).anyMatch(text -> text.startsWith("monitor "));
  }

  @Test
  void patternWithALeadingWildcardSparesTheUsersWithDollarTopics() {
    converted.readAcl("acl", "pattern read #\nuser ann\nuser monitor\ntopic read $SYS/#\n");

    assertThat(denials()).singleElement().asString().startsWith("{roles=[anonymous, ann],");
  }

  @Test
  void wildcardWithOnlySomeSystemTopicsIsAnError() {
    converted.readAcl("acl", "user ann\ntopic read #\ntopic read $SYS/broker/uptime\n");

    assertThat(converted.errors()).singleElement().asString().startsWith("acl: ann ");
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
        "topic +",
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
