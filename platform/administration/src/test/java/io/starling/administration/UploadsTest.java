package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Documents of realms that come in parts, and answers that do. */
class UploadsTest {

  private static final String MASTER = "starling.master";
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Map<String, Object> LAST = Map.of("uri", "com.shop");

  private final SecurityDirectory directory = new SecurityDirectory();
  private final Uploads uploads = new Uploads(1000);
  private final AdminProcedures procedures =
      new AdminProcedures(
          new AdminContext(
              directory,
              new MemoryChanges(directory),
              (password, methods) -> List.of(),
              (user, password) -> false,
              RealmSettings::lenient,
              AdminAct.Witness.NONE,
              uploads),
          Uri.of(MASTER),
          Runnable::run);

  @BeforeEach
  void addAdministrator() {
    directory.merge(
        new RealmContent(
            RealmDefinition.of(Uri.of(MASTER)),
            List.of(User.of("admin").withGroups(Set.of("administrators"))),
            List.of(new Group("administrators", Set.of(), Map.of())),
            List.of(),
            List.of(
                new Grant(
                    new Role.OfGroup("administrators"),
                    new Resource(Uri.of("starling."), MatchPolicy.PREFIX),
                    Grant.Effect.ALLOW,
                    Set.of("wamp.call")))));
  }

  private Object call(
      long session, String procedure, Map<String, @Nullable Object> kwargs, Object... args) {
    TestCall call =
        new TestCall(MASTER, "admin", "starling." + procedure, kwargs, args).in(session);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call.answer();
  }

  private Object upload(long session, long number, String... users) {
    List<Object> list = new ArrayList<>();
    for (String user : users) {
      list.add(Map.of("username", user, "groups", List.of("staff")));
    }
    return call(session, "realm.upload", Map.of("number", number), Map.of("users", list));
  }

  private List<String> users() {
    return Objects.requireNonNull(directory.realm(SHOP)).users().stream()
        .map(User::username)
        .toList();
  }

  @Test
  void onlyTheLastPartChangesTheRealm() {
    upload(1, 1, "ann", "bob");
    upload(1, 2, "cid");
    assertThat(directory.realm(SHOP)).isNull();

    call(
        1,
        "realm.apply",
        Map.of("uploaded", 2L),
        Map.of("uri", "com.shop", "groups", List.of(Map.of("name", "staff"))));

    assertThat(users()).containsExactly("ann", "bob", "cid");
    assertThat(uploads.bytes()).isZero();
  }

  @Test
  void aMistakeInOnePartLeavesTheRealmAsItWas() {
    upload(1, 1, "ann");

    assertThat(call(1, "realm.apply", Map.of("uploaded", 1L), LAST))
        .asString()
        .contains("users[0].groups[0]: no group 'staff'");

    assertThat(directory.realm(SHOP)).isNull();
    assertThat(uploads.bytes()).isZero();
  }

  @Test
  void partsBelongToTheSessionThatUploadsThem() {
    upload(1, 1, "ann");
    assertThat(call(2, "realm.apply", Map.of("uploaded", 1L), LAST))
        .asString()
        .contains("expected 0, the number of parts that this session has uploaded, found 1");
    assertThat(uploads.bytes()).isPositive();

    procedures.ended(1);

    assertThat(uploads.bytes()).isZero();
    assertThat(upload(1, 2, "bob"))
        .asString()
        .contains("part 2 is out of order; parts received so far: 0");
  }

  @Test
  void aPartThatIsMissingIsNoticedAndTheFirstBeginsAnew() {
    upload(1, 1, "ann");
    assertThat(upload(1, 3, "bob"))
        .asString()
        .contains("part 3 is out of order; parts received so far: 1");
    upload(1, 1, "cid");

    assertThat(call(1, "realm.diff", Map.of("uploaded", 2L), LAST))
        .asString()
        .contains("expected 1, the number of parts that this session has uploaded, found 2");
  }

  @Test
  void whatAllSessionsUploadIsBounded() {
    String[] many = IntStream.range(0, 12).mapToObj(i -> "user" + i).toArray(String[]::new);
    upload(1, 1, many);
    upload(2, 1, many);

    assertThat(upload(3, 1, many))
        .isEqualTo(
            "starling.error.limit_exceeded: uploads in progress are limited to 1000"
                + " bytes in total: limits.upload-size [code]");

    assertThat(uploads.refusals()).isOne();
    procedures.ended(1);
    assertThat(upload(3, 1, many)).asString().doesNotContain("error");
  }

  @Test
  void anAnswerComesInPartsToo() {
    List<Object> groups = new ArrayList<>();
    IntStream.range(0, 25).forEach(i -> groups.add(Map.of("name", "group" + i)));

    List<Object> told =
        new ArrayList<>(
            (List<?>)
                call(
                    1,
                    "realm.apply",
                    Map.of("limit", 10L),
                    Map.of("uri", "com.shop", "groups", groups)));
    assertThat(told).hasSize(10);
    for (List<?> more = rest(); !more.isEmpty(); more = rest()) {
      told.addAll(more);
    }

    assertThat(told).hasSize(26).doesNotHaveDuplicates();
  }

  private List<?> rest() {
    return (List<?>) call(1, "realm.differences", Map.of("limit", 10L));
  }

  @Test
  void anExportInPartsIsThatOfTheWhole() {
    List<Object> groups = new ArrayList<>();
    IntStream.range(0, 25).forEach(i -> groups.add(Map.of("name", "group" + i)));
    call(1, "realm.apply", Map.of(), Map.of("uri", "com.shop", "groups", groups));
    Map<?, ?> whole = (Map<?, ?>) call(1, "realm.export", Map.of(), "com.shop");

    List<Object> parts = new ArrayList<>();
    String after = "";
    for (int i = 0; i < 3; i++) {
      List<?> part =
          (List<?>)
              call(
                  1,
                  "realm.export",
                  Map.of("part", "groups", "limit", 10L, "after", after),
                  "com.shop");
      parts.addAll(part);
      after = String.valueOf(((Map<?, ?>) part.getLast()).get("name"));
    }

    assertThat(parts).containsExactlyInAnyOrderElementsOf((List<?>) whole.get("groups"));
    assertThat(call(1, "realm.export", Map.of("part", "definition"), "com.shop"))
        .isEqualTo(Map.of("uri", "com.shop"));
    assertThat(call(1, "realm.export", Map.of("limit", 10L), "com.shop"))
        .asString()
        .contains("apply only to lists");
  }
}
