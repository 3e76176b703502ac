package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.kit.document.ParsedDocuments;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PathTableTest {

  private static final SpecificationReader.Surroundings ANYWHERE =
      SpecificationReader.Surroundings.unknown("/ws"::equals);

  private static Specification api(String id, String realm, String host, String... paths) {
    StringBuilder text = new StringBuilder();
    for (String path : paths) {
      text.append(text.isEmpty() ? "" : ",")
          .append("\"")
          .append(path)
          .append("\": {\"get\": {\"action\": {\"type\": \"static\"}}}");
    }
    String document =
        """
        {"id": "%s", "realm_uri": "%s", "host": "%s",
         "versions": {"1": {"base_path": "/", "paths": {%s}}}}
        """
            .formatted(id, realm, host, text);
    return ParsedDocuments.offline(new ApiKind(ANYWHERE), document).contents().getFirst();
  }

  private static @Nullable String found(PathTable table, String host, String path) {
    PathTable.Match match =
        table.find(host, "http", Arrays.stream(path.split("/")).skip(1).toList());
    return match == null
        ? null
        : match.place().pattern() + " " + match.values() + " " + match.rest();
  }

  @Test
  void theMoreExactPathWins() {
    PathTable table =
        PathClaims.of(
                List.of(
                    api(
                        "a",
                        "r",
                        "_",
                        "/:x/c",
                        "/a/:y",
                        "/a/b",
                        "/files/[...]",
                        "/[v1.0]/optional")))
            .table();
    assertThat(found(table, "h", "/a/b")).isEqualTo("/a/b [] []");
    assertThat(found(table, "h", "/a/c")).isEqualTo("/a/:y [c] []");
    assertThat(found(table, "h", "/b/c")).isEqualTo("/:x/c [b] []");
    assertThat(found(table, "h", "/b/d")).isNull();
    assertThat(found(table, "h", "/files/x/y")).isEqualTo("/files/[...] [] [x, y]");
    assertThat(found(table, "h", "/files")).isEqualTo("/files/[...] [] []");
    assertThat(found(table, "h", "/optional")).isNotNull();
    assertThat(found(table, "h", "/v1.0/optional")).isNotNull();
  }

  @Test
  void hostsAreToldApart() {
    PathTable table =
        PathClaims.of(List.of(api("a", "r", "[www.]example.com", "/a"), api("b", "r", "_", "/b")))
            .table();
    assertThat(found(table, "www.example.com", "/a")).isNotNull();
    assertThat(found(table, "other.com", "/a")).isNull();
    assertThat(found(table, "example.com", "/b")).isNotNull();
  }

  @Test
  void nobodyTakesPathsOfAnotherRealm() {
    PathTable table =
        PathClaims.of(
                List.of(
                    api("mine", "r", "_", "/a/:x", "/open/[...]", "/a/b/c"),
                    api("x", "r", "h", "/h")))
            .table();
    assertThat(conflicts(table, "other", "_", "/a/b")).isTrue();
    assertThat(conflicts(table, "other", "some.host", "/:y/b")).isTrue();
    assertThat(conflicts(table, "other", "_", "/open/x/y")).isTrue();
    assertThat(conflicts(table, "other", "_", "/[...]")).isTrue();
    assertThat(conflicts(table, "other", "_", "/h")).isTrue();
    assertThat(conflicts(table, "other", "other.host", "/h")).isFalse();
    assertThat(conflicts(table, "other", "_", "/b")).isFalse();
    assertThat(conflicts(table, "r", "_", "/a/:other")).isTrue();
    assertThat(conflicts(table, "r", "_", "/a/b")).isFalse();
  }

  private static String[] many(int count, String form) {
    return IntStream.range(0, count).mapToObj(form::formatted).toArray(String[]::new);
  }

  @Test
  @LongTier
  void crossingPathsOfOneRealmAreNotCompared() {
    Specification named = api("named", "r", "_", many(20_000, "/x/:name/w%d"));
    Specification worded = api("worded", "r", "_", many(20_000, "/x/w%d/:name"));
    Specification beside = api("beside", "other", "_", "/y");
    PathClaims pathClaims = PathClaims.of(List.of(beside, named, worded));
    assertThat(pathClaims.refused(named.key())).isEmpty();
    assertThat(pathClaims.refused(worded.key())).isEmpty();
  }

  @Test
  @FullTier
  void pathsThatCrossTooManyOfOtherRealmsAreRefused() {
    Specification worded = api("worded", "r", "_", many(2_000, "/x/w%d/a"));
    Specification named = api("named", "other", "_", many(2_000, "/x/:name/b%d"));
    assertThat(PathClaims.of(List.of(worded)).add(named))
        .extracting(taken -> taken.told(Scope.NODE))
        .contains("the path /x/:name/b1999 overlaps too many paths of other realms");
  }

  private static boolean conflicts(PathTable table, String realm, String host, String path) {
    return api("new", realm, host, path).places().stream()
        .anyMatch(place -> table.conflict(host, place, new PathTable.Steps(100)) != null);
  }

  @Test
  void anApiForAllHostsIsNotComparedWithEachOfThem() {
    PathTable table = new PathTable();
    IntStream.range(0, 200)
        .forEach(
            i ->
                api("a" + i, "r" + i, "_", "/t/:x")
                    .places()
                    .forEach(place -> table.add("h" + i, place)));

    PathTable.Steps steps = new PathTable.Steps(10);
    assertThat(conflict(table, api("b", "b", "_", "/shop/:x"), steps)).isNull();
    assertThat(steps.areUsedUp()).isFalse();
    assertThat(conflict(table, api("b", "b", "_", "/t/x"), steps)).isNotNull();
  }

  private static @Nullable Endpoint conflict(
      PathTable table, Specification added, PathTable.Steps steps) {
    return table.conflict("_", added.places().getFirst(), steps);
  }

  @Test
  void anApiOutsideARegionConflictsWithNothingInIt() {
    Random random = new Random(1);
    List<Specification> apis = IntStream.range(0, 80).mapToObj(i -> randomApi(i, random)).toList();
    int outside = 0;
    for (int i = 0; i < apis.size(); i += 2) {
      List<Specification> added = apis.subList(i, i + 1 + random.nextInt(2));
      PathRegion region = PathRegion.around(added);
      for (Specification other : apis.stream().filter(it -> !region.touches(it)).toList()) {
        outside++;
        added.forEach(api -> assertThat(PathClaims.of(List.of(other)).add(api)).isEmpty());
      }
    }
    assertThat(outside).isGreaterThan(300);
  }

  private static Specification randomApi(int number, Random random) {
    String base =
        IntStream.range(0, 1 + random.nextInt(3))
            .mapToObj(i -> List.of("/a", "/b", "/c", "/:n" + i).get(random.nextInt(4)))
            .collect(Collectors.joining());
    return api(
        "api",
        "realm" + number,
        List.of("_", "one.test", "two.test").get(random.nextInt(3)),
        base + List.of("", "/[...]", "/a").get(random.nextInt(3)),
        base + "/b/c");
  }

  @Test
  void faultsOfPathsAreTold() {
    for (Map.Entry<String, String> wrong :
        Map.of(
                "/ws",
                "reserved for one of the listener's own endpoints",
                "/[a",
                "bracket",
                "/:/x",
                "a unique name")
            .entrySet()) {
      assertThatThrownBy(() -> api("a", "r", "_", wrong.getKey()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(wrong.getValue());
    }
  }
}
