package io.starling.crossbar.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import io.starling.security.authorization.Policy;
import io.starling.security.model.Grant;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the router's decisions on converted permissions with a model of Crossbar.io's matching.
 * Replay a failure with {@code -Dseed=N}.
 */
@FullTier
class PermissionsModelTest {

  private static final int ROLES = 1500;
  private static final int URIS_PER_ROLE = 40;

  /** Few components, some of which start with others, so that permissions often overlap. */
  private static final List<String> COMPONENTS = List.of("a", "a", "a", "ab", "ab", "b", "b", "B");

  private static final List<String> MATCHES = List.of("exact", "prefix", "prefix", "wildcard");

  /** One permission of the original. All its flags are independent. */
  private record Entry(
      String uri, String match, boolean call, boolean subscribe, boolean disclose) {

    static final Entry NONE = new Entry("", "none", false, false, false);

    boolean gives(String permission) {
      return switch (permission) {
        case Rule.CALL -> call;
        case Rule.SUBSCRIBE -> subscribe;
        default -> disclose;
      };
    }

    Map<String, Object> toJson() {
      return Map.of(
          "uri",
          uri,
          "match",
          match,
          "allow",
          Map.of("call", call, "subscribe", subscribe),
          "disclose",
          Map.of("caller", disclose));
    }
  }

  @Test
  void aConvertedRoleAllowsTheSameOrElseLessWithAReport() {
    Long only = Long.getLong("seed");
    int allowed = 0;
    for (long seed = 0; seed < ROLES; seed++) {
      allowed += compare(only == null ? seed : only);
    }
    assertThat(allowed).as("allowed requests").isGreaterThan(ROLES * URIS_PER_ROLE / 4);
  }

  /** Returns the number of allowed requests. */
  private static int compare(long seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    List<Entry> entries =
        Stream.generate(() -> entry(random)).limit(1 + random.nextInt(7)).toList();
    Conversion conversion = convert(entries);
    Policy.Subject converted = subject(conversion);
    // These two forms cannot be converted exactly, and are reported or as good as never written.
    boolean isExact =
        conversion.omissions().stream().allMatch(it -> it.contains("matches no procedure"))
            && entries.stream()
                .noneMatch(it -> it.match.equals("wildcard") && !it.uri.contains(".."));
    int allowed = 0;
    for (int i = 0; i < URIS_PER_ROLE; i++) {
      String uri = uri(random, 0);
      for (String permission : List.of(Rule.CALL, Rule.SUBSCRIBE, Rule.DISCLOSE_CALLER)) {
        boolean expected = decide(entries, uri).gives(permission);
        boolean actual = converted.allows(permission, Uri.of(uri), MatchPolicy.EXACT);
        if (actual || isExact) {
          assertThat(actual)
              .as(
                  () ->
                      "seed %d: %s %s by %s%n%s"
                          .formatted(seed, permission, uri, entries, conversion.yaml()))
              .isEqualTo(expected);
        }
        allowed += actual ? 1 : 0;
      }
      if (converted.allows(Rule.SUBSCRIBE, Uri.of(uri), MatchPolicy.PREFIX)) {
        assertThat(decide(entries, uri).subscribe).as("seed %d: prefix %s", seed, uri).isTrue();
      }
    }
    return allowed;
  }

  /** The model: the entry by which Crossbar.io decides about a URI. */
  private static Entry decide(List<Entry> entries, String uri) {
    Entry plain = longest(entries, uri, it -> it.uri.contains("..") ? null : it.uri);
    if (!plain.match.equals("prefix") && !plain.uri.equals(uri)) {
      plain = Entry.NONE;
    }
    if (plain.match.equals("exact")) {
      return plain;
    }
    Entry wildcard =
        longest(
            entries,
            uri,
            it -> it.uri.contains("..") ? it.uri.substring(0, it.uri.indexOf("..")) : null);
    String regex =
        Stream.of(wildcard.uri.split("\\.", -1))
            .map(part -> part.isEmpty() ? "[^.]+" : part.matches("[a-z]+") ? part : "(?!)")
            .collect(Collectors.joining("\\."));
    return !wildcard.equals(Entry.NONE) && uri.matches(regex) ? wildcard : plain;
  }

  private static Entry longest(List<Entry> entries, String uri, Function<Entry, String> keyOf) {
    Entry best = Entry.NONE;
    int length = 0;
    for (Entry entry : entries) {
      String key = keyOf.apply(entry);
      if (key != null && uri.startsWith(key) && key.length() >= length) {
        best = entry;
        length = key.length();
      }
    }
    return best;
  }

  private static Entry entry(Random random) {
    String match = MATCHES.get(random.nextInt(MATCHES.size()));
    String uri = uri(random, match.equals("wildcard") ? 0.4 : 0.05);
    if (match.equals("prefix")) {
      uri = uri.substring(0, random.nextInt(uri.length() + 1));
    }
    if (random.nextInt(40) == 0) {
      uri += "*";
    }
    return new Entry(
        uri, match, random.nextInt(3) > 0, random.nextInt(3) > 0, random.nextBoolean());
  }

  private static String uri(Random random, double emptyShare) {
    return Stream.generate(
            () ->
                random.nextDouble() < emptyShare
                    ? ""
                    : COMPONENTS.get(random.nextInt(COMPONENTS.size())))
        .limit(1 + random.nextInt(4))
        .collect(Collectors.joining("."));
  }

  private static Conversion convert(List<Entry> entries) {
    String file =
        """
        {"version": 2, "workers": [{"type": "router", "realms": [
          {"name": "r", "roles": [{"name": "anonymous", "permissions": %s}]}]}]}\
        """
            .formatted(Json.write(entries.stream().map(Entry::toJson).toList()));
    return Importer.convert(Path.of("config.json"), file, Map.of());
  }

  private static Policy.Subject subject(Conversion conversion) {
    Map<?, ?> file = (Map<?, ?>) DocumentText.read(conversion.yaml());
    Map<?, ?> realm = (Map<?, ?>) ((List<?>) file.get("realms")).getFirst();
    List<Grant> grants = new ArrayList<>();
    for (Object item : realm.get("grants") instanceof List<?> list ? list : List.of()) {
      Map<?, ?> grant = (Map<?, ?>) item;
      MatchPolicy match =
          MatchPolicy.valueOf(grant.get("match").toString().toUpperCase(Locale.ROOT));
      grants.add(
          new Grant(
              Role.ANONYMOUS,
              new Resource(Uri.of(grant.get("uri").toString()), match),
              grant.containsKey("effect") ? Grant.Effect.DENY : Grant.Effect.ALLOW,
              ((List<?>) grant.get("permissions"))
                  .stream().map(String::valueOf).collect(Collectors.toSet())));
    }
    return new Policy(List.of(), grants, GrantPrecedence.MOST_SPECIFIC).of(Set.of(Role.ANONYMOUS));
  }
}
