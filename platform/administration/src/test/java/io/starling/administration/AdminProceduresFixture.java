package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services.Service;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** Calls the administration procedures on a master realm and a shop, both in memory. */
abstract class AdminProceduresFixture {

  static final String MASTER = "starling.master";
  static final String SHOP = "com.shop";

  final List<AdminAct> acts = new ArrayList<>();
  final SecurityDirectory directory = new SecurityDirectory();
  final AdminProcedures procedures =
      new AdminProcedures(
          new AdminContext(
              directory,
              new MemoryChanges(directory),
              (password, methods) -> record(password),
              (user, password) -> user.passwords().equals(record(password)),
              RealmSettings::lenient,
              acts::add,
              new Uploads(0)),
          Uri.of(MASTER),
          Runnable::run);

  static List<PasswordRecord> record(String password) {
    byte[] salted = Arrays.copyOf(password.getBytes(StandardCharsets.UTF_8), 32);
    return List.of(
        new PasswordRecord.Cra(
            new Kdf.Pbkdf2(1), 32, "salt", Base64.getEncoder().encodeToString(salted)));
  }

  @BeforeEach
  void addRealms() {
    for (String realm : List.of(MASTER, SHOP)) {
      directory.merge(
          new RealmContent(
              RealmDefinition.of(Uri.of(realm)),
              List.of(
                  User.of("admin").withGroups(Set.of("administrators")),
                  User.of("ada").withGroups(Set.of("everything"))),
              List.of(
                  new Group("administrators", Set.of(), Map.of()),
                  new Group("everything", Set.of(), Map.of())),
              List.of(),
              List.of(
                  grant("administrators", "starling."),
                  grant("administrators", "bondy."),
                  grant("everything", ""))));
    }
  }

  static Grant grant(String group, String prefix) {
    return new Grant(
        new Role.OfGroup(group),
        new Resource(Uri.of(prefix), MatchPolicy.PREFIX),
        Grant.Effect.ALLOW,
        Set.of("wamp.call"));
  }

  static Map<String, Object> grantOf(String permission, String uri) {
    return Map.of("permissions", permission, "roles", "ada", "uri", uri, "match", "exact");
  }

  Realm shop() {
    return Objects.requireNonNull(directory.realm(Uri.of(SHOP)));
  }

  Object call(
      String realm,
      String authid,
      String procedure,
      Map<String, @Nullable Object> kwargs,
      @Nullable Object... args) {
    return call(new TestCall(realm, authid, procedure, kwargs, args));
  }

  Object call(TestCall call) {
    Service service = procedures.find(call.realm(), call.procedure());
    assertThat(service).as(call.procedure().text()).isNotNull();
    service.handle(call);
    return call.answer();
  }

  Object admin(String procedure, @Nullable Object... args) {
    return call(SHOP, "admin", "starling." + procedure, Map.of(), args);
  }

  Object master(String procedure, @Nullable Object... args) {
    return call(MASTER, "admin", "starling." + procedure, Map.of(), args);
  }

  @SuppressWarnings("unchecked")
  static Map<String, Object> map(Object answer) {
    assertThat(answer).isInstanceOf(Map.class);
    return (Map<String, Object>) answer;
  }

  static List<Object> names(Object answer, String key) {
    assertThat(answer).isInstanceOf(List.class);
    List<Object> names = new ArrayList<>();
    ((List<?>) answer).forEach(item -> names.add(map(item).get(key)));
    return names;
  }
}
