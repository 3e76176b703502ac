package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.FirstUser;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BannerTest {
  @Test
  void aWaitingNodeClaimsNothingAboutRealmsOrAdministrators() {
    EffectiveConfiguration effective = Configurations.load(ConfigurationSources.none());

    assertThat(Banner.whileWaiting(effective, Map.of(), Path.of("/d"), true, "1.0"))
        .endsWith(
            "",
            "WAITING: this empty node refuses applications until it has joined its cluster.",
            "Inspect it as the user bootstrap of the realm starling.master; the password is in",
            "  /d/bootstrap-token",
            "Ready. Stop with Ctrl-C.");
  }

  @Test
  void developmentModeTellsWhereToConnectAndWhoMay() {
    Map<String, List<String>> listeners = new LinkedHashMap<>();
    listeners.put("http", List.of("127.0.0.1:18080"));
    listeners.put("admin-http", List.of("127.0.0.1:18081"));
    listeners.put("raw-tcp", List.of("127.0.0.1:18082", "[::1]:18082"));

    assertThat(
            Banner.lines(
                Configurations.load(ConfigurationSources.none()),
                listeners,
                Path.of("/srv/data"),
                Map.of("realm1", true),
                null,
                "1.0"))
        .filteredOn(line -> !line.startsWith("The console"))
        .containsExactly(
            "Starling 1.0 in development mode",
            "",
            "  http        ws://127.0.0.1:18080/ws",
            "  admin-http  http://127.0.0.1:18081",
            "  raw-tcp     rs://127.0.0.1:18082",
            "  raw-tcp     rs://[::1]:18082",
            "  data        /srv/data",
            "",
            "Any client that can connect may join the realm realm1 without restrictions.",
            "Ready. Stop with Ctrl-C.");
  }

  @Test
  void configuredNodeTellsItsNameAndItsRealms() {
    EffectiveConfiguration configuration =
        Configurations.parse(
            "a.yaml",
            "{node: {name: n1},"
                + " realms: [{uri: one}, {uri: two, security_enabled: false}, {uri: three}]}");

    assertThat(
            Banner.lines(
                configuration,
                Map.of(),
                Path.of("/srv/data"),
                new TreeMap<>(Map.of("one", false, "two", true, "three", false)),
                null,
                "1.0"))
        .contains(
            "Starling 1.0, node n1",
            "Any client that can connect may join the realm two without restrictions.",
            "Clients must authenticate in the realms one, three.");
  }

  @Test
  void containerTellsWhoCanConnectFromOutside() {
    EffectiveConfiguration container =
        Configurations.load(
            ConfigurationSources.none()
                .withEnvironment(Map.of("STARLING_PROFILE", "container"))
                .withFirstUser(new FirstUser("s3cret-Word")));

    assertThat(
            Banner.lines(
                container,
                Map.of("http", List.of("[0:0:0:0:0:0:0:0]:18080")),
                Path.of("/data"),
                Map.of(),
                null,
                "1.0"))
        .contains(
            "  http  ws://localhost:18080/ws",
            "No realm is defined, so the node created realm1 for the user app, whose first password"
                + " is",
            "  s3cret-Word",
            "The password is also in /data/first-password.");
  }

  @Test
  void aRealmThatWasSecuredLaterIsNotCalledOpen() {
    EffectiveConfiguration development = Configurations.load(ConfigurationSources.none());

    assertThat(
            Banner.lines(
                development, Map.of(), Path.of("/d"), Map.of("realm1", false), null, "1.0"))
        .contains("Clients must authenticate in the realm realm1.")
        .noneMatch(line -> line.contains("without restrictions"));
  }

  @Test
  void theConsoleIsNamedIfTheBuildIncludesIt() {
    List<String> lines =
        Banner.lines(
            Configurations.load(ConfigurationSources.none()),
            Map.of("admin-http", List.of("127.0.0.1:18081")),
            Path.of("/d"),
            Map.of(),
            null,
            "1.0");

    assertThat(lines.contains("The console is at http://127.0.0.1:18081/console/"))
        .isEqualTo(ConsoleFiles.areThere());
  }

  @Test
  void manyRealmsAreCounted() {
    Map<String, Boolean> realms = new LinkedHashMap<>();
    IntStream.range(0, 1000).forEach(i -> realms.put("r" + i, false));
    EffectiveConfiguration configuration = Configurations.parse("a.yaml", "{}");

    assertThat(Banner.lines(configuration, Map.of(), Path.of("/srv/data"), realms, null, "1.0"))
        .contains(
            "Clients must authenticate in the realms r0, r1, r2, r3, r4, r5, r6, r7,"
                + " r8, r9 and 990 more.");
  }

  @Test
  void storedRealmsAreNamedAlthoughNoneIsConfigured() {
    EffectiveConfiguration empty = Configurations.parse("a.yaml", "{}");

    assertThat(empty.warningsAtStart()).isEmpty();
    assertThat(Banner.lines(empty, Map.of(), Path.of("/d"), Map.of("shop", false), null, "1.0"))
        .contains("Clients must authenticate in the realm shop.")
        .noneMatch(line -> line.contains("No realm"));
  }

  @Test
  void nodeWithoutRealmsSaysSo() {
    assertThat(
            Banner.lines(
                Configurations.parse("a.yaml", "{}"),
                Map.of(),
                Path.of("/d"),
                Map.of(),
                null,
                "1.0"))
        .contains("No realm accepts clients yet.");
  }

  @Test
  void theTokenOfTheFirstAdministratorIsShownWhereItMatters() {
    assertThat(
            Banner.lines(
                Configurations.parse("a.yaml", "{}"),
                Map.of(),
                Path.of("/d"),
                Map.of(),
                "t0ken",
                "1.0"))
        .contains("  t0ken", "The password is also in /d/bootstrap-token.");
    assertThat(
            Banner.lines(
                Configurations.load(ConfigurationSources.none()),
                Map.of(),
                Path.of("/d"),
                Map.of(),
                "t0ken",
                "1.0"))
        .contains("  /d/bootstrap-token")
        .noneMatch(line -> line.contains("t0ken"));
  }
}
