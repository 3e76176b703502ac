package io.starling.security.authorization;

import static io.starling.wamp.uri.MatchPolicy.FILTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.memory.TopicMatch;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Permission;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Routing, permissions and histories against one model of topic filters: a regular expression. */
@FullTier
class FilterModelTest {

  private static final List<Uri> URIS =
      uris(List.of("a", "ab", "+", "$s", "$sz", "wamp", "wampz"), 4);
  private static final List<Uri> FILTERS =
      uris(List.of("a", "$s", "wamp", "+", "#"), 3).stream()
          .filter(filter -> filter.isValid(FILTER.rule(false)))
          .toList();
  private static final List<BitSet> MATCHED = FILTERS.stream().map(FilterModelTest::model).toList();

  private static BitSet model(Uri filter) {
    String text = filter.text();
    String noSystem = text.matches("[+#].*") ? "(?!\\$|wamp(\\.|$))" : "";
    String body =
        text.equals("#")
            ? ".*"
            : text.replace("$", "\\$")
                .replace(".", "\\.")
                .replace("+", "[^.]+")
                .replace("\\.#", "(\\..*)?");
    Predicate<String> regex = Pattern.compile(noSystem + body).asMatchPredicate();
    return where(uri -> regex.test(uri.text()));
  }

  @Test
  void routingTableFindsEachMatchingFilterOnce() {
    PatternTable<Integer> table = PatternTable.empty();
    for (int f = 0; f < FILTERS.size(); f++) {
      table = table.put(FILTER, FILTERS.get(f), f);
    }
    for (int u = 0; u < URIS.size(); u++) {
      Matches<Integer> matches = new Matches<>();
      table.matchAll(URIS.get(u), matches);
      List<Integer> found = new ArrayList<>();
      for (int i = 0; i < matches.size(); i++) {
        found.add(matches.get(i));
      }
      List<Integer> expected = new ArrayList<>();
      for (int f = 0; f < FILTERS.size(); f++) {
        if (MATCHED.get(f).get(u)) {
          expected.add(f);
        }
      }
      assertThat(found.stream().sorted().toList()).as("%s", URIS.get(u)).isEqualTo(expected);
    }
  }

  @Test
  void storedEventsAreMatchedLikeLiveOnes() {
    for (int f = 0; f < FILTERS.size(); f++) {
      Uri filter = FILTERS.get(f);
      assertThat(where(uri -> TopicMatch.matches(FILTER, filter, uri)))
          .as("%s", filter)
          .isEqualTo(MATCHED.get(f));
    }
  }

  @Test
  void grantsAndHistoriesCoverAndDenialsTouchExactlyWhatTheModelSays() {
    for (Resource resource : resources()) {
      BitSet named = where(uri -> TopicMatch.matches(resource.match(), resource.uri(), uri));
      Policy.Subject granted = subject(grant(resource, Effect.ALLOW));
      Policy.Subject denied =
          subject(grant(Resource.ANY, Effect.ALLOW), grant(resource, Effect.DENY));
      for (int f = 0; f < FILTERS.size(); f++) {
        Uri filter = FILTERS.get(f);
        BitSet outside = (BitSet) MATCHED.get(f).clone();
        outside.andNot(named);
        List<Boolean> found =
            List.of(
                granted.allows(Permission.SUBSCRIBE, filter, FILTER),
                granted.explain(Permission.SUBSCRIBE, filter, FILTER).isAllowed(),
                TopicMatch.covers(resource.match(), resource.uri(), FILTER, filter),
                denied.allows(Permission.SUBSCRIBE, filter, FILTER));
        boolean covers = outside.isEmpty();
        if (!found.equals(List.of(covers, covers, covers, !named.intersects(MATCHED.get(f))))) {
          throw new AssertionError(resource + " and " + filter + ": " + found);
        }
      }
    }
  }

  @Test
  void grantsAndDenialsOnFiltersDecideAsTheModelSays() {
    Map<Resource, BitSet> requests = new LinkedHashMap<>();
    resources()
        .forEach(
            it -> requests.put(it, where(uri -> TopicMatch.matches(it.match(), it.uri(), uri))));
    for (int f = 0; f < FILTERS.size(); f++) {
      requests.put(new Resource(FILTERS.get(f), FILTER), MATCHED.get(f));
    }
    for (int f = 0; f < FILTERS.size(); f++) {
      Resource filter = new Resource(FILTERS.get(f), FILTER);
      BitSet named = MATCHED.get(f);
      Policy.Subject granted = subject(grant(filter, Effect.ALLOW));
      Policy.Subject denied =
          subject(grant(Resource.ANY, Effect.ALLOW), grant(filter, Effect.DENY));
      requests.forEach(
          (request, wanted) -> {
            Uri uri = request.uri();
            MatchPolicy match = request.match();
            BitSet outside = (BitSet) wanted.clone();
            outside.andNot(named);
            // The prefix "a" needs a grant on more than "#", although no system URI starts so.
            boolean covers =
                outside.isEmpty() && (match != MatchPolicy.PREFIX || uri.text().contains("."));
            boolean touches = named.intersects(wanted);
            List<Boolean> found =
                List.of(
                    granted.allows(Permission.SUBSCRIBE, uri, match),
                    granted.explain(Permission.SUBSCRIBE, uri, match).isAllowed(),
                    granted.allowsSome(Permission.SUBSCRIBE, uri, match),
                    denied.allows(Permission.SUBSCRIBE, uri, match),
                    denied.explain(Permission.SUBSCRIBE, uri, match).isAllowed());
            if (!found.equals(List.of(covers, covers, touches, !touches, !touches))) {
              throw new AssertionError(filter + " and " + request + ": " + found);
            }
          });
    }
  }

  @Test
  void openFilterIsOnlyAsSpecificAsItsFixedStart() {
    List<Grant> grants =
        List.of(
            grant(new Resource(Uri.of("a.+.#"), FILTER), Effect.ALLOW),
            grant(new Resource(Uri.of("a.secret."), MatchPolicy.PREFIX), Effect.DENY),
            grant(new Resource(Uri.of("a.secret.+.open.#"), FILTER), Effect.ALLOW),
            grant(new Resource(Uri.of("a.secret.x.+.#"), FILTER), Effect.ALLOW));
    Policy.Subject subject =
        new Policy(List.of(), grants, GrantPrecedence.MOST_SPECIFIC).of(Set.of());

    assertThat(List.of("a.b", "a.secret.y", "a.secret.y.open", "a.secret.x.1"))
        .filteredOn(uri -> subject.allows(Permission.SUBSCRIBE, Uri.of(uri), MatchPolicy.EXACT))
        .containsExactly("a.b", "a.secret.x.1");
  }

  @Test
  void twoGrantsCanCoverTheParentAndWhatIsBelowIt() {
    Grant below = grant(new Resource(Uri.of("a."), MatchPolicy.PREFIX), Effect.ALLOW);
    Grant parent = grant(new Resource(Uri.of("a"), MatchPolicy.EXACT), Effect.ALLOW);

    assertThat(subject(below).allows(Permission.SUBSCRIBE, Uri.of("a.#"), FILTER)).isFalse();
    assertThat(subject(below, parent).allows(Permission.SUBSCRIBE, Uri.of("a.#"), FILTER)).isTrue();
  }

  private static List<Resource> resources() {
    List<Resource> all = new ArrayList<>();
    for (Uri uri : uris(List.of("a", "$s", "wamp", ""), 3)) {
      for (MatchPolicy match : MatchPolicy.choices()) {
        if (uri.isValid(match.rule(false))) {
          all.add(new Resource(uri, match));
        }
      }
    }
    return all;
  }

  private static Grant grant(Resource resource, Effect effect) {
    return new Grant(Role.ALL, resource, effect, Set.of(Permission.SUBSCRIBE));
  }

  private static Policy.Subject subject(Grant... grants) {
    return new Policy(List.of(), List.of(grants)).of(Set.of());
  }

  private static BitSet where(Predicate<Uri> test) {
    BitSet set = new BitSet();
    for (int i = 0; i < URIS.size(); i++) {
      set.set(i, test.test(URIS.get(i)));
    }
    return set;
  }

  private static List<Uri> uris(List<String> components, int depth) {
    List<String> all = new ArrayList<>(components);
    List<String> longest = components;
    for (int i = 1; i < depth; i++) {
      longest =
          longest.stream()
              .flatMap(text -> components.stream().map(next -> text + "." + next))
              .toList();
      all.addAll(longest);
    }
    return all.stream().map(Uri::of).toList();
  }
}
