package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Histories that administrators of a realm change one by one, beside a router that answers. */
class HistoryProceduresTest {

  private static final String MASTER = "starling.master";
  private static final String SHOP = "com.shop";
  private static final String OTHER = "com.other";

  private final SecurityDirectory directory = new SecurityDirectory();
  private final List<AdminAct> acts = new ArrayList<>();
  private final List<List<Object>> asked = new ArrayList<>();
  private CallOutcome outcome = new CallOutcome.Result(List.of(List.of()), Map.of());
  private final AdminProcedures procedures =
      new AdminProcedures(
              new AdminContext(
                  directory,
                  new MemoryChanges(directory),
                  (password, methods) -> List.of(),
                  (user, password) -> false,
                  RealmSettings::lenient,
                  acts::add,
                  new Uploads(1 << 20)),
              Uri.of(MASTER),
              Runnable::run)
          .with(
              (realm, procedure, args, kwargs) -> {
                asked.add(List.of(realm.text(), procedure.text(), args));
                return outcome;
              });

  @BeforeEach
  void addRealms() {
    for (String realm : List.of(MASTER, SHOP, OTHER)) {
      directory.merge(
          new RealmContent(
              RealmDefinition.of(Uri.of(realm)),
              List.of(User.of("admin").withGroups(Set.of("administrators")), User.of("ada")),
              List.of(new Group("administrators", Set.of(), Map.of())),
              List.of(),
              List.of(
                  grant(new Role.OfGroup("administrators"), "starling."), grant(Role.ALL, ""))));
    }
  }

  private static Grant grant(Role role, String prefix) {
    return new Grant(
        role,
        new Resource(Uri.of(prefix), MatchPolicy.PREFIX),
        Grant.Effect.ALLOW,
        Set.of("wamp.call"));
  }

  private TestCall calling(String realm, String authid, String procedure, Object... args) {
    TestCall call = new TestCall(realm, authid, "starling." + procedure, Map.of(), args);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call;
  }

  private Object call(String procedure, Object... args) {
    return calling(SHOP, "admin", procedure, args).answer();
  }

  private List<HistorySettings> histories() {
    return Objects.requireNonNull(directory.realm(Uri.of(SHOP))).definition().histories();
  }

  private static Map<String, @Nullable Object> dict(@Nullable Object... namesAndValues) {
    Map<String, @Nullable Object> dict = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      dict.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return dict;
  }

  private static HistorySettings history(MatchPolicy match, String uri, int events, Duration time) {
    return new HistorySettings(match, Uri.of(uri), events, 16 << 20, time);
  }

  @Test
  void eachIsSetForItself() {
    call("history.set", dict("uri", "com.a", "events", 5L));
    call("history.set", dict("uri", "com.a", "match", "prefix", "time", "7d"));

    assertThat(call("history.set", SHOP, dict("uri", "com.a", "time", "90m")).toString())
        .contains("uri=com.a", "match=exact", "events=5", "size=16MiB", "time=90m");

    assertThat(histories())
        .containsExactly(
            history(MatchPolicy.EXACT, "com.a", 5, Duration.ofMinutes(90)),
            history(MatchPolicy.PREFIX, "com.a", 10_000, Duration.ofDays(7)));

    call("history.set", dict("uri", "com.a", "events", null));
    assertThat(histories().getFirst().events()).as("Use null to reset a key").isEqualTo(10_000);

    call("history.delete", "com.a");
    assertThat(histories()).extracting(HistorySettings::match).containsExactly(MatchPolicy.PREFIX);
  }

  @Test
  void whatIsWrongIsRefusedWhole() {
    call("history.set", dict("uri", "com.a", "events", 5L));
    List<HistorySettings> before = histories();

    refused("uri: missing", "events", 6L);
    refused("uri: ", "uri", "not a topic");
    refused("uri: ", "uri", "wamp.session.on_join");
    refused("uri: expected a string", "uri", 5L);
    refused("match: ", "uri", "com.a", "match", "best");
    refused("size: 1000 is not allowed", "uri", "com.a", "size", 1000L);
    refused("size: 'much' is not a size", "uri", "com.a", "size", "much");
    refused("events: 'many' is not a whole number", "uri", "com.a", "events", "many");
    refused("events: -1 is not allowed", "uri", "com.a", "events", -1L);
    refused(
        "events: expected a single value (integer), found a list",
        "uri",
        "com.a",
        "events",
        List.of(1L));
    refused("time: '60' is not a duration", "uri", "com.a", "time", 60L);
    refused("evnts: unknown key", "uri", "com.a", "evnts", 5L);
    refused("colour: unknown key", "uri", "com.a", "colour", "red");

    assertThat(histories()).isEqualTo(before);
  }

  private void refused(String text, Object... document) {
    assertThat(call("history.set", dict(document)).toString())
        .startsWith("wamp.error.invalid_argument: ")
        .contains(text);
  }

  @Test
  void administratorsOfTheRealmMay() {
    Map<String, ?> history = dict("uri", "com.a");
    String no = "wamp.error.not_authorized";
    assertThat(calling(SHOP, "ada", "history.set", history).answer().toString()).startsWith(no);
    assertThat(calling(OTHER, "admin", "history.set", SHOP, history).answer().toString())
        .startsWith(no);
    for (String procedure : List.of("get", "delete", "clear")) {
      assertThat(calling(SHOP, "ada", "history." + procedure, "com.a").answer().toString())
          .startsWith(no);
      assertThat(
              calling(OTHER, "admin", "history." + procedure, SHOP, "com.a", "exact")
                  .answer()
                  .toString())
          .startsWith(no);
    }
    assertThat(calling(SHOP, "ada", "history.list").answer().toString()).startsWith(no);
    assertThat(histories()).isEmpty();
    assertThat(asked).isEmpty();

    calling(MASTER, "admin", "history.set", SHOP, history);
    assertThat(histories()).hasSize(1);
  }

  @Test
  void whatIsStoredIsToldWithTheSettings() {
    call("history.set", dict("uri", "com.b"));
    call("history.set", dict("uri", "com.a", "match", "prefix"));
    outcome =
        new CallOutcome.Result(
            List.of(
                List.of(
                    List.of(
                        "prefix com.a",
                        Map.of("stored_events", 3L, "stored_bytes", 99L, "latest_at", 5L)))),
            Map.of("unreachable", List.of("b")));

    TestCall list = calling(SHOP, "admin", "history.list");

    assertThat((List<?>) list.answer())
        .extracting(Object::toString)
        .satisfiesExactly(
            one -> assertThat(one).contains("uri=com.a", "stored_events=3", "latest_at=5"),
            one -> assertThat(one).contains("uri=com.b", "stored_events=0", "latest_at=null"));
    assertThat(list.remarks().toString()).contains("b does not answer");
    assertThat(call("history.get", "com.a", "prefix").toString()).contains("stored_bytes=99");
  }

  @Test
  void clearingKeepsTheHistory() {
    call("history.set", dict("uri", "com.a"));
    asked.clear();
    outcome = new CallOutcome.Result(Arrays.asList(7L), Map.of());

    assertThat(call("history.clear", "com.a")).isEqualTo(7L);

    assertThat(asked)
        .containsExactly(List.of(SHOP, "starling.nodes.clear_history", List.of("com.a", "exact")));
    assertThat(histories()).hasSize(1);
  }

  @Test
  void whatIsNotThereIsToldSo() {
    for (String procedure : List.of("get", "delete", "clear")) {
      assertThat(call("history." + procedure, "com.a").toString())
          .startsWith("starling.error.no_such_history");
      assertThat(call("history." + procedure, "com.a", "best").toString())
          .startsWith("wamp.error.invalid_argument: match");
    }
  }

  @Test
  void actsAreOnRecordWithTheStateBeforeAndAfter() {
    call("history.set", dict("uri", "com.a", "events", 5L));
    call("history.delete", "com.a");

    assertThat(acts).hasSize(2);
    assertThat(acts.getFirst().before()).isNull();
    assertThat(String.valueOf(acts.getFirst().after())).contains("events=5");
    assertThat(acts.getLast().topic()).isEqualTo("history.deleted");
    assertThat(String.valueOf(acts.getLast().before())).contains("events=5");
    assertThat(acts.getLast().after()).isNull();
  }

  @Test
  void documentsOfTheRealmHaveThem() {
    call("history.set", dict("uri", "com.a", "events", 5L));
    Map<?, ?> exported = (Map<?, ?>) call("realm.export");
    assertThat(String.valueOf(exported.get("event_history"))).contains("uri=com.a", "events=5");

    assertThat(master("realm.diff", exported).toString()).isEqualTo("[]");
    Map<String, @Nullable Object> other = dict("uri", SHOP);
    assertThat(master("realm.diff", other).toString()).isEqualTo("[]");
    other.put("event_history", List.of(dict("uri", "com.b")));
    assertThat(master("realm.apply", other).toString()).contains("kind=history", "exact com.b");
    assertThat(histories()).extracting(it -> it.uri().text()).containsExactly("com.a", "com.b");

    other.put("event_history", List.of(dict("uri", "com.b"), dict("uri", "com.c", "size", 1L)));
    assertThat(master("realm.apply", other).toString())
        .startsWith("wamp.error.invalid_argument")
        .contains("event_history[1].size");
    other.put("event_history", null);
    master("realm.update", SHOP, other);
    assertThat(histories()).hasSize(2);
  }

  private Object master(String procedure, Object... args) {
    return calling(MASTER, "admin", procedure, args).answer();
  }
}
