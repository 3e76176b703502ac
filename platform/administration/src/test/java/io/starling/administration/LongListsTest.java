package io.starling.administration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.authentication.MemoryLogins;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.net.URLEncoder;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of a realm with many objects, which come in parts. */
class LongListsTest {

  private static final String MASTER = "starling.master";
  private static final int OBJECTS = 95;

  private final SecurityDirectory directory = new SecurityDirectory();
  private final AdminProcedures procedures =
      new AdminProcedures(
          new AdminContext(
              directory,
              new MemoryChanges(directory),
              (password, methods) -> List.of(),
              (user, password) -> false,
              RealmSettings::lenient,
              AdminAct.Witness.NONE,
              new Uploads(0)),
          Uri.of(MASTER),
          Runnable::run);

  @BeforeEach
  void addObjects() {
    List<User> users = new ArrayList<>();
    List<Group> groups = new ArrayList<>();
    List<Source> sources = new ArrayList<>();
    List<Grant> grants = new ArrayList<>(List.of(grant("administrators", "starling.")));
    users.add(User.of("admin").withGroups(Set.of("administrators")));
    groups.add(new Group("administrators", Set.of(), Map.of()));
    for (int i = 1; i < OBJECTS; i++) {
      users.add(User.of("user" + i));
      groups.add(new Group("group" + i, Set.of(), Map.of()));
      grants.add(grant("group" + i, "com.shop."));
      sources.add(new Source(new Role.OfUser("user" + i), null, AuthMethod.WAMPCRA, Map.of()));
    }
    sources.add(new Source(new Role.OfUser("admin"), null, AuthMethod.WAMPCRA, Map.of()));
    directory.merge(
        new RealmContent(RealmDefinition.of(Uri.of(MASTER)), users, groups, sources, grants));
  }

  private static Grant grant(String group, String prefix) {
    return new Grant(
        new Role.OfGroup(group),
        new Resource(Uri.of(prefix), MatchPolicy.PREFIX),
        Grant.Effect.ALLOW,
        Set.of("wamp.call"));
  }

  private Object answer(TestCall call) {
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call.answer();
  }

  private List<?> page(String procedure, int limit, @Nullable Object after) {
    Map<String, @Nullable Object> kwargs = new HashMap<>(Map.of("limit", (long) limit));
    kwargs.put("after", after);
    return (List<?>) answer(new TestCall(MASTER, "admin", "starling." + procedure, kwargs));
  }

  @ParameterizedTest
  @ValueSource(strings = {"user.list", "group.list", "grant.list", "source.list"})
  void pagesHaveEachObjectOnceAndInOrder(String procedure) {
    List<Object> all = new ArrayList<>();
    Object after = null;
    for (List<?> page = page(procedure, 10, null); !page.isEmpty(); ) {
      assertThat(page).hasSizeLessThanOrEqualTo(10);
      all.addAll(page);
      Map<?, ?> last = (Map<?, ?>) page.getLast();
      after =
          last.containsKey("username")
              ? last.get("username")
              : last.containsKey("name") ? last.get("name") : last;
      page = page(procedure, 10, after);
    }

    assertThat(all).hasSize(OBJECTS).doesNotHaveDuplicates();
    assertThat(all)
        .isEqualTo(answer(new TestCall(MASTER, "admin", "starling." + procedure, Map.of())));
  }

  @Test
  void whoIsThereAllTheTimeIsSeenOnceWhileOthersComeAndGo() {
    Set<Object> seen = new HashSet<>();
    String after = null;
    for (List<?> page = page("user.list", 7, null); !page.isEmpty(); ) {
      for (Object user : page) {
        after = String.valueOf(((Map<?, ?>) user).get("username"));
        assertThat(seen.add(after)).as(after).isTrue();
      }
      directory.removeUser(Uri.of(MASTER), Objects.requireNonNull(after));
      directory.putUser(Uri.of(MASTER), User.of("a" + seen.size()));
      page = page("user.list", 7, after);
    }

    assertThat(seen).containsAll(IntStream.range(1, OBJECTS).mapToObj(i -> "user" + i).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "user.list, R9, username, user9, 6",
    "group.list, ROUP9, name, group9, 6",
    "grant.list, GROUP9, roles, [group/group90], 6",
    "source.list, User9, usernames, [user90], 6",
  })
  void aSearchFindsATextWhateverItsCase(
      String procedure, String text, String key, String first, int number) {
    List<?> found =
        (List<?>)
            answer(new TestCall(MASTER, "admin", "starling." + procedure, Map.of("search", text)));

    assertThat(((Map<?, ?>) found.getFirst()).get(key)).hasToString(first);
    assertThat(found).hasSize(number);
  }

  @ParameterizedTest
  @CsvSource({"user.list, username", "group.list, name", "grant.list, roles"})
  void aSortedListComesInPagesToo(String procedure, String key) {
    List<Object> all = new ArrayList<>();
    for (Object last = null; last != null || all.isEmpty(); ) {
      Map<String, @Nullable Object> kwargs = new HashMap<>(Map.of("limit", 10L, "sort", "-" + key));
      kwargs.put("after", last);
      List<?> page =
          (List<?>) answer(new TestCall(MASTER, "admin", "starling." + procedure, kwargs));
      all.addAll(page);
      last = page.isEmpty() ? null : page.getLast();
    }

    assertThat(all).hasSize(OBJECTS).doesNotHaveDuplicates();
    assertThat(all.stream().map(each -> String.valueOf(((Map<?, ?>) each).get(key))).toList())
        .isSortedAccordingTo(Comparator.reverseOrder());
  }

  @ParameterizedTest
  @CsvSource({"administrators, 1", "administrator, 0", "group1, 0"})
  void theUsersOfAGroupAreThoseThatAreInIt(String group, int number) {
    TestCall call = new TestCall(MASTER, "admin", "starling.user.list", Map.of("group", group));

    assertThat((List<?>) answer(call)).hasSize(number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"meta.note", "-meta"})
  void theCursorOfALongValueFitsInAUrl(String sort) {
    for (int i = 0; i < 3; i++) {
      directory.putGroup(
          Uri.of(MASTER), new Group("long" + i, Set.of(), Map.of("note", "€".repeat(5_000) + i)));
    }
    List<Object> all = new ArrayList<>();
    Map<String, @Nullable Object> kwargs =
        new HashMap<>(Map.of("limit", 1L, "sort", sort, "search", "long", "paged", true));
    do {
      TestCall call = new TestCall(MASTER, "admin", "starling.group.list", kwargs);
      all.addAll((List<?>) answer(call));
      kwargs.put("after", call.remarks().get("next"));
      assertThat(URLEncoder.encode(kwargs.toString(), UTF_8).length()).isLessThan(6_500);
    } while (kwargs.get("after") != null);

    assertThat(all).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void aListThatDoesNotFitTellsHowToAskForParts() {
    Object answer =
        answer(new TestCall(MASTER, "admin", "starling.user.list", Map.of()).taking(4000));

    assertThat(answer)
        .isEqualTo(
            "wamp.error.payload_size_exceeded: the result exceeds your limit of 4000"
                + " bytes: request it in pages, with the keywords 'limit' and 'after'");
  }

  @Test
  void listsThatAreShortComeInPartsToo() {
    procedures.with(MemoryLogins.tickets(directory, Clock.systemUTC()));
    for (int i = 0; i < 3; i++) {
      answer(new TestCall(MASTER, "admin", "starling.key.rotate", Map.of()));
    }
    List<String> all = ids(page("key.list", 10, null));

    assertThat(all).hasSize(3);
    assertThat(ids(page("key.list", 2, null))).isEqualTo(all.subList(0, 2));
    assertThat(ids(page("key.list", 2, all.get(1)))).isEqualTo(all.subList(2, 3));
  }

  private static List<String> ids(List<?> keys) {
    return keys.stream().map(key -> String.valueOf(((Map<?, ?>) key).get("id"))).toList();
  }
}
