package io.starling.kafka.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminAct;
import io.starling.administration.AdminContext;
import io.starling.administration.AdminProcedures;
import io.starling.administration.TestCall;
import io.starling.administration.Uploads;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.secret.NamedSecrets;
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
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may do what with the bridge to Kafka. */
class KafkaProceduresTest {

  private static final String MASTER = "starling.master";
  private static final String SHOP = "com.shop";

  private final Recording bridge = new Recording();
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
  void addRealms() {
    procedures.with(
        KafkaFeature.procedures(bridge, call -> bridge.rules().status(Request.of(call))));
    for (String realm : List.of(MASTER, SHOP)) {
      directory.merge(
          new RealmContent(
              RealmDefinition.of(Uri.of(realm)),
              List.of(
                  User.of("admin").withGroups(Set.of("administrators")),
                  User.of("ann"),
                  User.of("bob").withGroups(Set.of("everything"))),
              List.of(
                  new Group("administrators", Set.of(), Map.of()),
                  new Group("everything", Set.of(), Map.of())),
              List.of(),
              List.of(
                  grant(new Role.OfGroup("administrators"), "starling.", MatchPolicy.PREFIX),
                  grant(new Role.OfGroup("everything"), "", MatchPolicy.PREFIX),
                  grant(new Role.OfUser("ann"), "starling.kafka.produce", MatchPolicy.EXACT))));
    }
  }

  private static Grant grant(Role role, String pattern, MatchPolicy match) {
    return new Grant(
        role, new Resource(Uri.of(pattern), match), Grant.Effect.ALLOW, Set.of("wamp.call"));
  }

  private Object call(String realm, String authid, String procedure, @Nullable Object... args) {
    TestCall call = new TestCall(realm, authid, "starling.kafka." + procedure, Map.of(), args);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call.answer();
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "status", "get", "load", "delete", "pause", "resume", "test"})
  void onlyAdministratorsOfTheMasterRealmAdministerRules(String procedure) {
    Object[] args =
        switch (procedure) {
          case "list", "status" -> new Object[0];
          case "load", "test" -> new Object[] {Map.of("id", "a")};
          default -> new Object[] {"a"};
        };

    for (String authid : List.of("admin", "ann", "bob")) {
      assertThat(call(SHOP, authid, procedure, args))
          .as(authid)
          .asString()
          .startsWith("wamp.error.not_authorized");
    }
    assertThat(bridge.asked).isEmpty();
    assertThat(call(MASTER, "admin", procedure, args)).asString().doesNotContain("error.not_auth");
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "ann"})
  void whoeverHasTheGrantWritesRecordsForTheirOwnRealm(String authid) {
    assertThat(call(SHOP, authid, "produce", Map.of("topic", "audit")))
        .isEqualTo(Map.of("topic", "audit"));

    assertThat(bridge.asked).containsExactly("produce for com.shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bob", "anonymous"})
  void aGrantOnEverythingIsNoneToWriteRecords(String authid) {
    assertThat(call(SHOP, authid, "produce", Map.of("topic", "audit")))
        .asString()
        .startsWith("wamp.error.not_authorized");
  }

  /** The executor of this test is the calling thread. */
  @Test
  void aLargeRecordOccupiesNoThreadOfTheSharedDocumentPool() {
    TestCall call =
        new TestCall(SHOP, "ann", "starling.kafka.produce", Map.of(), Map.of("topic", "audit"));

    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call.large());

    assertThat(bridge.producingThread).isSameAs(Thread.currentThread());
  }

  /** Remembers what it was asked for. */
  private static final class Recording implements BrokerBridge {

    private final List<String> asked = new ArrayList<>();
    private volatile @Nullable Thread producingThread;

    private <T> T asked(String what, T answer) {
      asked.add(what);
      return answer;
    }

    @Override
    public Optional<Unsent> unsent() {
      return Optional.empty();
    }

    @Override
    public DocumentStore<?> rules() {
      return new AbsentBridge(
              new DocumentContext(
                  new MemorySecrets(new SecurityDirectory()),
                  Uri.of(MASTER),
                  _ -> true,
                  NamedSecrets.NONE))
          .rules();
    }

    @Override
    public List<Map<String, @Nullable Object>> test(Map<String, ?> event) {
      return asked("test", List.of());
    }

    @Override
    public Map<String, Object> produce(Uri realm, Map<String, ?> written) {
      producingThread = Thread.currentThread();
      return asked("produce for " + realm, Map.of("topic", String.valueOf(written.get("topic"))));
    }
  }
}
